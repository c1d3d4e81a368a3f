package org.etcdbench.report.view;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.summary.TargetLine;
import org.etcdbench.report.summary.Targets;

/** Shows the outcome of each target, in the same way in a summary and in a gate's decision. */
public final class TargetNotes {
  private TargetNotes() {}

  public static Block.Notes of(Targets targets) {
    List<Block.Note> notes =
        new ArrayList<>(targets.lines().stream().map(TargetNotes::note).toList());
    targets
        .skippedTests()
        .ifPresent(text -> notes.add(new Block.Note(Tone.WARN, "SKIPPED", "", text, "")));
    return new Block.Notes(notes);
  }

  /** The same notes as plain text. */
  public static List<String> text(Targets targets) {
    return of(targets).notes().stream().map(note -> note.word() + " " + note.sentence()).toList();
  }

  private static Block.Note note(TargetLine line) {
    String text = line.name() + ": " + line.figure();
    return switch (line.verdict()) {
      case MET -> new Block.Note(Tone.GOOD, "PASS", "", text, line.test());
      case MISSED -> new Block.Note(Tone.BAD, "FAIL", "", text, line.test());
      case UNKNOWN -> new Block.Note(Tone.WARN, "UNKNOWN", "", text, line.test());
    };
  }
}
