package org.etcdbench.report.doc;

import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.report.summary.Change;
import org.etcdbench.report.util.ChangeFormat;

/** Puts changes into tables. */
public final class ChangeCells {
  private ChangeCells() {}

  public static Table.Cell of(Change change) {
    return new Table.Cell(change.text(), "", Tone.of(change));
  }

  /** A cell with the interval on a second line. */
  public static Table.Cell withInterval(Change change) {
    return new Table.Cell(change.text(), change.interval(), Tone.of(change));
  }

  /** Explains the mark; empty if none of the changes has it. */
  public static Optional<String> legend(Stream<Change> changes) {
    return changes.filter(Change::mayBeNoise).findAny().map(any -> ChangeFormat.LEGEND);
  }
}
