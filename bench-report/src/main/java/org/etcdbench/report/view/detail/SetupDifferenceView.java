package org.etcdbench.report.view.detail;

import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Fingerprint.Mismatch;
import org.etcdbench.core.result.SetupDifferences;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Tone;

/** Says that compared results measured different things, which can explain any change. */
public final class SetupDifferenceView {
  private SetupDifferenceView() {}

  /** A note for each difference from the first result; may be empty. */
  public static Block.Notes of(List<BenchResult> results) {
    return new Block.Notes(
        results.stream()
            .skip(1)
            .flatMap(
                other ->
                    SetupDifferences.between(results.get(0), other).stream()
                        .map(difference -> note(difference, results.size() > 2 ? other.id() : "")))
            .toList());
  }

  private static Block.Note note(Mismatch difference, String scope) {
    String what =
        switch (difference.name()) {
          case SetupDifferences.MEMBER_IDS -> "Two clusters that share no member";
          case SetupDifferences.SETTINGS -> "The members' flags or variables";
          default -> "Two builds of the same etcd version";
        };
    String values = difference.value() + " against " + difference.other() + ".";
    return new Block.Note(Tone.WARN, "DIFFERENT", what, values, scope);
  }
}
