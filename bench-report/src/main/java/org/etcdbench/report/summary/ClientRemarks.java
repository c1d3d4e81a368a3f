package org.etcdbench.report.summary;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.EarlierResults;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.quorum.MemberClients;

/** Names the members through which requests took much longer than through the others. */
record ClientRemarks(Comparison comparison) {
  /**
   * A sentence on the test with the slowest such members, preferably of the latest result; empty if
   * no test has any.
   */
  Optional<String> sentence() {
    return slowest().map(this::sentence);
  }

  /** Whether there is such a test, and it does not belong to the baseline. */
  boolean followChange() {
    return slowest()
        .filter(test -> !test.row().value().equals(comparison.values().get(0)))
        .isPresent();
  }

  private Optional<MemberClients> slowest() {
    Predicate<Comparison.Row> earlier = EarlierResults.in(comparison);
    return MemberClients.of(comparison).stream()
        .filter(test -> !test.slowMembers().isEmpty())
        .max(
            Comparator.comparing((MemberClients test) -> !earlier.test(test.row()))
                .thenComparingDouble(test -> test.writes().slowestMs()));
  }

  private String sentence(MemberClients test) {
    List<String> slow = test.slowMembers();
    return (comparison.values().size() == 1 ? "Writes" : side(test) + ", writes")
        + " through "
        + Words.list(slow)
        + " took "
        + QuorumText.ms(test.writes().meanMs(slow::contains))
        + ", against "
        + QuorumText.ms(test.writes().meanMs(name -> !slow.contains(name)))
        + " through the other members.";
  }

  private String side(MemberClients test) {
    return RowWords.capitalized(Title.side(comparison.key(), test.row().value()));
  }
}
