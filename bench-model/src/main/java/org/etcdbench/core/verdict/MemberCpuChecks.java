package org.etcdbench.core.verdict;

import static org.etcdbench.core.util.Units.PERCENT;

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

  /** The waiting time is summed over the member's threads, so it can exceed 100%. */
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
                        "members competed for CPU: on average, %.2f threads of %s were waiting for a CPU in run %d (limit %.2f); dedicated machines would avoid this",
                        worst.pct() / PERCENT,
                        worst.member(),
                        worst.run(),
                        LIMIT_PCT / PERCENT)));
  }

  private static Optional<Waited> waited(RunResult run, MemberMetrics member) {
    OptionalDouble pct = member.waitedForOthersPct();
    return pct.isEmpty()
        ? Optional.empty()
        : Optional.of(new Waited(run.run(), member.member(), pct.getAsDouble()));
  }
}
