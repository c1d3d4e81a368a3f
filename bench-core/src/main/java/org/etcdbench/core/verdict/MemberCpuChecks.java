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
 * Asks whether members that were each to have the same share of the CPUs could use it. A share is a
 * cap, no reservation: followers get each write at the same moment, and where there are fewer CPUs
 * than followers they wait for each other, however idle the machine is in between. More of them
 * wait longer.
 */
final class MemberCpuChecks {
  /** Less than this hardly shows in what a member can do. */
  static final double LIMIT_PCT = 5;

  private MemberCpuChecks() {}

  /** A member that waited, in a run. */
  private record Waited(int run, String member, double pct) {}

  /** That members waited for each other; empty if none did for long, or nobody looked. */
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
