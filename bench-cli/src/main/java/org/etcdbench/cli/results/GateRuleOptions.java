package org.etcdbench.cli.results;

import static org.etcdbench.core.util.Units.PERCENT;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.cli.options.Options;
import org.etcdbench.report.gate.GateRules;
import org.etcdbench.report.gate.Tolerances;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import picocli.CommandLine.Option;

/** Options for the gated metrics and their tolerances. */
final class GateRuleOptions {
  private static final Pattern SHARE = Pattern.compile("(\\d{1,3}(?:\\.\\d{1,6})?)\\s?%");

  @Option(
      names = "--metrics",
      paramLabel = "NAME",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Metrics to compare in each test. Managed members also have cpu, memory.heap, memory.resident, bytes.disk, bytes.wal and bytes.peer. Default: qps,latency.p99,cpu,memory.resident. A test at a fixed rate adds latency.p50, and latency.p90 if it has too few requests for p99. Builds that ran side by side use latency.p50,cpu,memory.resident.")
  private List<String> metrics = new ArrayList<>();

  @Option(
      names = "--tolerance",
      paramLabel = "SHARE",
      description =
          "How much worse a metric may be than the baseline: 5%% allows 1.05 times the latency, or the throughput divided by 1.05. Use the form latency.p99=10%% for a single metric. May be repeated. Default: 5%%, and 10%% for memory; builds that ran side by side have a default for each test.")
  private List<String> tolerances = new ArrayList<>();

  @Option(
      names = "--max-error-rate",
      paramLabel = "SHARE",
      defaultValue = "0.1%",
      description = "Maximum percentage of failed requests (0%%..100%%). Default: 0.1%%.")
  private String maxErrorRate = "0.1%";

  /**
   * Parses the options.
   *
   * @throws UsageException naming the invalid option
   */
  GateRules rules() {
    List<Metric> chosen =
        metrics.isEmpty()
            ? GateRules.DEFAULT_METRICS
            : Options.read("--metrics", () -> metrics.stream().map(Metrics::byName).toList());
    Tolerances tolerated =
        Options.read("--tolerance", () -> Tolerances.parse(tolerances).requireGated(chosen));
    double errors = Options.read("--max-error-rate", () -> share(maxErrorRate));
    return Options.read("--metrics", () -> new GateRules(chosen, tolerated, errors));
  }

  private static double share(String text) {
    Matcher matcher = SHARE.matcher(text.strip());
    double share = matcher.matches() ? Double.parseDouble(matcher.group(1)) / PERCENT : -1;
    if (!(share >= 0 && share <= 1)) {
      throw new IllegalArgumentException(
          "must be a percentage from 0% to 100%, got: '" + text + "'");
    }
    return share;
  }
}
