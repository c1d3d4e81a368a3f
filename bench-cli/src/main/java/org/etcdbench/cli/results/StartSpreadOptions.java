package org.etcdbench.cli.results;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.api.runner.GateRunner;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.options.Options;
import org.etcdbench.report.gate.StartSpreads;
import org.etcdbench.report.stats.StartSpread;
import picocli.CommandLine.Option;

/** How much results differ although nothing has changed, and how many of them tell that. */
final class StartSpreadOptions {
  private static final String SPREAD = "--start-spread";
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
   * What is said of them.
   *
   * @throws UsageException if it is no share
   */
  StartSpreads spreads() {
    return Options.read(SPREAD, () -> StartSpreads.parse(spreads));
  }

  /**
   * How many results of a folder are taken.
   *
   * @throws UsageException if that were too few to tell anything
   */
  int last() {
    if (last < StartSpread.LEAST_RESULTS) {
      throw new UsageException(
          LAST + ": must be at least " + StartSpread.LEAST_RESULTS + ", got: " + last);
    }
    return last;
  }
}
