package org.etcdbench.diagnose.report;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.Invocation;
import org.etcdbench.core.result.derived.StopLimits;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.summary.ResultCommand;

/**
 * A command to run next.
 *
 * @param label its purpose and its risk, ending with a colon
 */
public record NextStep(String label, String command) {
  /**
   * The {@code predict} command for a cluster with slow members.
   *
   * @param cluster the options that reach it; empty if the user must supply them
   * @param slowestMs the longest sync or write to expect
   */
  public static NextStep predict(
      String program, Optional<List<Invocation.Argument>> cluster, double slowestMs) {
    double readNs = StopLimits.READ_FACTOR * slowestMs * Units.NS_PER_MS;
    Duration limit = StopLimits.forPredicted(readNs);
    List<Invocation.Argument> options =
        cluster.orElse(List.of(new Invocation.Argument("--endpoints", "URL")));
    String label =
        "To decide what to change, measure a light load of writes"
            + (cluster.isPresent() ? ". " : " on your cluster, with its URL and TLS options. ")
            + (StopLimits.canAllow(readNs)
                ? ""
                : "Slow reads may stop it, and " + StopLimits.NO_HIGHER + ". ")
            + "Other clients may wait "
            + Units.time((double) limit.toMillis())
            + " meanwhile, so choose a quiet period:";
    return new NextStep(
        label,
        ResultCommand.stored(new Invocation("predict", options, List.of()))
            .with("--stop-if", StopLimits.rule(limit))
            .text(program));
  }
}
