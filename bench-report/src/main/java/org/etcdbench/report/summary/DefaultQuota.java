package org.etcdbench.report.summary;

import java.util.regex.Pattern;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.ScenarioResult;

/** The CPU quota that etcd-bench applies by default to make cluster sizes comparable. */
public final class DefaultQuota {
  private static final Pattern NUMBER_OF_CPUS = Pattern.compile("member-cpus=[0-9.]+");

  private DefaultQuota() {}

  /**
   * Whether the default quota throttled the row. Returns false for a limit that the user requested
   * or that was set outside etcd-bench.
   */
  public static boolean throttled(BenchResult result, ScenarioResult row) {
    return row.throttled()
        && result
            .environment()
            .sharesOfMembers()
            .filter(cpus -> cpus.throttles() && cpus.appliesTo(row.scenario()))
            .filter(cpus -> !requested(cpus, result))
            .isPresent();
  }

  /** Falls back to the command line's overrides if the result does not record the method. */
  private static boolean requested(MemberCpus cpus, BenchResult result) {
    return cpus.method() == null
        ? result.profile().overrides().stream().anyMatch(NUMBER_OF_CPUS.asMatchPredicate())
        : cpus.method() == MemberCpus.Method.REQUESTED_QUOTA;
  }
}
