package org.etcdbench.report.scaleout;

import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.report.quorum.MeasuredClients;
import org.etcdbench.report.quorum.MeasuredWrites;
import org.etcdbench.report.quorum.SameTests;

/** Finds the tests in which a result with several sizes measured a predicted cluster itself. */
record MeasuredSizes(BenchResult result) {
  /** Members are alike if their times differ by less than this factor, or than the margin. */
  private static final double FACTOR = 1.25;

  private static final double SYNC_MARGIN_MS = 1;
  private static final double ROUND_TRIP_MARGIN_MS = 2;

  /** The valid tests with the load of this one: to the leader first, and then over all members. */
  List<ScenarioResult> sameCluster(ScenarioResult toLeader, Outcome outcome) {
    if (outcome.members() == toLeader.voters() || !hasMembersOf(outcome, toLeader.voters())) {
      return List.of();
    }
    return SameTests.valid(toLeader, outcome.members(), result)
        .map(
            same ->
                Stream.concat(
                        Stream.of(same),
                        MeasuredClients.spreading(toLeader, outcome.members(), result).stream()
                            .map(MeasuredClients::row)
                            .filter(row -> row.verdict().valid()))
                    .toList())
        .orElse(List.of());
  }

  private boolean hasMembersOf(Outcome outcome, int current) {
    Optional<MeasuredWrites> before = timed(current);
    Optional<MeasuredWrites> after = timed(outcome.members());
    boolean allEqual =
        !outcome.describesNewMembers()
            && result.environment().whatIf() == null
            && Stream.of(before, after)
                .flatMap(Optional::stream)
                .allMatch(one -> one.slow().isEmpty());
    return allEqual
        || (before.isPresent()
            && after.isPresent()
            && alike(
                outcome.of(before.get().typicalRun().quorum()), after.get().typicalRun().quorum()));
  }

  private Optional<MeasuredWrites> timed(int members) {
    return MeasuredWrites.mostRepresentative(
        result.scenarios().stream().filter(row -> row.voters() == members));
  }

  private static boolean alike(Quorum one, Quorum other) {
    return one.voters() == other.voters()
        && alike(one.leader().syncMs(), other.leader().syncMs(), SYNC_MARGIN_MS)
        && alike(one, other, MemberTiming::syncMs, SYNC_MARGIN_MS)
        && alike(one, other, MemberTiming::roundTripMs, ROUND_TRIP_MARGIN_MS);
  }

  private static boolean alike(
      Quorum one, Quorum other, ToDoubleFunction<MemberTiming> ms, double marginMs) {
    double[] first = one.followers().stream().mapToDouble(ms).sorted().toArray();
    double[] second = other.followers().stream().mapToDouble(ms).sorted().toArray();
    return IntStream.range(0, first.length).allMatch(i -> alike(first[i], second[i], marginMs));
  }

  private static boolean alike(double oneMs, double otherMs, double marginMs) {
    double shorterMs = Math.min(oneMs, otherMs);
    return Math.max(oneMs, otherMs) <= Math.max(FACTOR * shorterMs, shorterMs + marginMs);
  }
}
