package org.etcdbench.core.verdict;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;

/**
 * Checks whether members with equal CPU shares could use them. A share is a cap, not a reservation:
 * all followers receive a write at once, so they queue if there are fewer CPUs than followers, even
 * on a mostly idle machine.
 */
final class MemberCpuChecks {
  /** A smaller share of time spent waiting for a CPU has little effect. */
  static final double LIMIT_PCT = 5;

  private MemberCpuChecks() {}

  private record Waited(int run, String member, double pct) {}

  /** Reports CPU contention between members; empty if it was low or not measured. */
  static Optional<Finding> of(ScenarioResult row) {
    return row.measuredRuns().stream()
        .flatMap(
            run ->
                run.observations().stream()
                    .flatMap(observed -> observed.members().stream())
                    .flatMap(member -> waited(run, member).stream()))
        .max(Comparator.comparingDouble(Waited::pct))
        .filter(worst -> worst.pct() > LIMIT_PCT)
        .map(
            worst ->
                new Finding(
                    Code.MEMBERS_SHARED_CPU,
                    String.format(
                        Locale.ROOT,
                        "members competed for CPU: %s waited the longest, %.0f%% of the time in run %d (limit %.0f%%); dedicated machines would avoid this",
                        worst.member(),
                        worst.pct(),
                        worst.run(),
                        LIMIT_PCT)));
  }

  private static Optional<Waited> waited(RunResult run, MemberMetrics member) {
    OptionalDouble pct = member.waitedForOthersPct();
    return pct.isEmpty()
        ? Optional.empty()
        : Optional.of(new Waited(run.run(), member.member(), pct.getAsDouble()));
  }
}
