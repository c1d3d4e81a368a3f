package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.quorum.Explanation;
import org.etcdbench.report.quorum.LatencySplit;

/** The summary's sentences about slow members and the leader. */
record MemberRemarks(List<BenchResult> results, Comparison comparison, Explanation explanation) {

  /**
   * Names slow members as the cause of a difference between two sizes; empty unless they explain
   * most of it.
   */
  Optional<String> mainCause() {
    return explanation.sizes().stream()
        .filter(size -> comparison.values().size() == 2)
        .flatMap(size -> size.split().stream())
        .flatMap(split -> mainCause(split).stream())
        .findFirst();
  }

  private Optional<String> mainCause(LatencySplit split) {
    double sign = Math.signum(split.toMs() - split.fromMs());
    // the size that has the split is the slower one if the latency rose
    boolean delayed =
        explanation.sizes().stream()
            .anyMatch(size -> size.split().isPresent() == (sign > 0) && size.cause().isPresent());
    double halfMs = Math.abs(split.toMs() - split.fromMs()) / 2;
    double disksMs = sign * split.disksMs();
    double networkMs = sign * split.networkMs().orElse(0);
    return Optional.of(
            (disksMs > networkMs ? "Slow disks" : "Distant members")
                + " cause most of the difference in write latency.")
        .filter(any -> delayed && Math.max(disksMs, networkMs) > halfMs);
  }

  /**
   * Results from before and after a scale-out get estimated causes even if no member is slow.
   *
   * @param withCauses false if the change may be noise, or have a cause besides the members
   */
  List<String> sentences(boolean withCauses) {
    List<String> sentences = new ArrayList<>(slowMembers(withCauses));
    boolean explained =
        !sentences.isEmpty() || new ClientRemarks(comparison).sentence().isPresent();
    if (withCauses && !explained && results.size() > 1) {
      explanation.sizes().stream()
          .flatMap(size -> size.change().stream())
          .reduce((smaller, larger) -> larger)
          .ifPresent(sentences::add);
    }
    // the explanation of results with equal sizes names the leaders if slow members mattered
    if (!(comparison.key() instanceof ComparedKey.OfResult) || explanation.doubts().isEmpty()) {
      leaderChange().ifPresent(sentences::add);
    }
    explanation.risk().ifPresent(sentences::add);
    return sentences;
  }

  /** The explanation needs valid tests, and would ask for the evidence that a stopped run has. */
  private List<String> slowMembers(boolean withCauses) {
    boolean named = explanation.sizes().stream().anyMatch(size -> !size.test().slow().isEmpty());
    return StoppedRuns.slowMembers(comparison)
        .filter(any -> !named)
        .map(List::of)
        .orElseGet(() -> explanation.answer(withCauses));
  }

  /** Managed members elect a new leader in every run, so only existing clusters are compared. */
  private Optional<String> leaderChange() {
    List<String> leaders =
        results.stream()
            .filter(result -> result.environment().existingCluster())
            .flatMap(
                result ->
                    result.scenarios().stream()
                        .flatMap(row -> row.measuredRuns().stream())
                        .flatMap(run -> run.before().answered().stream())
                        .filter(MemberStatus::leader)
                        .map(MemberStatus::name)
                        .limit(1))
            .toList();
    return leaders.size() == results.size() && Set.copyOf(leaders).size() > 1
        ? Optional.of("The leader differs: " + String.join(", then ", leaders) + ".")
        : Optional.empty();
  }
}
