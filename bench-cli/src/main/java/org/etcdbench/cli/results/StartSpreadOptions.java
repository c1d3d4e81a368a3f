package org.etcdbench.cli.results;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.Options;
import org.etcdbench.report.gate.StartSpreads;
import org.etcdbench.report.stats.StartSpread;
import org.etcdbench.runner.GateRunner;
import picocli.CommandLine.Option;

/** Options that set or estimate the normal variation between results. */
final class StartSpreadOptions {
  static final String SPREAD = "--start-spread";
  private static final String LAST = "--last";

  @Option(
      names = SPREAD,
      paramLabel = "SHARE",
      description =
          "Expected variation between separate invocations of etcd-bench, as a standard deviation in percent. Used when there are fewer than 5 earlier results to estimate it from. Use the form latency.p99=15%% for a single metric. May be repeated.")
  private List<String> spreads = new ArrayList<>();

  @Option(
      names = LAST,
      paramLabel = "N",
      description =
          "Maximum number of results from a directory to use as the baseline (at least 5). Default: ${DEFAULT-VALUE}.")
  private int last = GateRunner.DEFAULT_LAST;

  /**
   * Parses {@code --start-spread}.
   *
   * @throws UsageException if a value is not a percentage
   */
  StartSpreads spreads() {
    return Options.read(SPREAD, () -> StartSpreads.parse(spreads));
  }

  /**
   * Returns the maximum number of baseline results.
   *
   * @throws UsageException if that is too few to estimate the variation
   */
  int last() {
    if (last < StartSpread.LEAST_RESULTS) {
      throw new UsageException(
          LAST + ": must be at least " + StartSpread.LEAST_RESULTS + ", got: " + last);
    }
    return last;
  }
}
