package org.etcdbench.cli.results;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.etcdbench.cli.console.CommandOutput;
import org.etcdbench.cli.console.DocumentPrinter;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.InputFiles;
import org.etcdbench.cli.console.SideFiles;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cli.help.Usage.Exit;
import org.etcdbench.cli.options.Detail;
import org.etcdbench.cli.options.JsonOption;
import org.etcdbench.cli.options.Options;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.result.SetupDifferences;
import org.etcdbench.core.result.store.Summaries;
import org.etcdbench.core.util.ShellWords;
import org.etcdbench.report.compare.RowPattern;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.export.OutputKind;
import org.etcdbench.report.trend.LatestDecision;
import org.etcdbench.report.trend.OtavaFiles;
import org.etcdbench.report.trend.Pairs;
import org.etcdbench.report.trend.Skipped;
import org.etcdbench.report.trend.Trend;
import org.etcdbench.report.trend.TrendJson;
import org.etcdbench.report.trend.TrendMetric;
import org.etcdbench.report.trend.TrendSettings;
import org.etcdbench.report.trend.TrendView;
import org.etcdbench.report.write.TerminalWriter;
import org.etcdbench.runner.Acceptance;
import org.etcdbench.runner.RunRefusedException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Detects performance changes in a series of results. */
@Command(
    name = "trend",
    description = "Find lasting performance changes in a directory of results.")
@Usage(
    examples = {
      "etcd-bench trend results --html trend.html",
      "etcd-bench trend results --fail-on-regression"
    },
    commonOptions = {"--last", "--rows", "--html", "--fail-on-regression", "--full", "-o"},
    exitCodes = {
      @Exit(code = ExitCode.OK, meaning = "Done; with --fail-on-regression, no loss remains"),
      @Exit(code = ExitCode.USAGE, meaning = "Usage error, or no usable result"),
      @Exit(code = ExitCode.REGRESSION, meaning = "With --fail-on-regression, a loss remains"),
      @Exit(
          code = ExitCode.INVALID,
          meaning = "With --fail-on-regression, the newest result is unreadable or incomplete")
    })
public final class TrendCommand implements Callable<Integer> {
  private static final String OTAVA = "--otava";
  private static final String HTML = "--html";

  private final Surroundings surroundings;

  @Spec private CommandSpec spec;
  @Mixin private RowFilterOption rows;
  @Mixin private Detail detail;

  @Parameters(paramLabel = "DIR", description = "Directory that contains the result directories.")
  private Path directory;

  @Option(
      names = "--metrics",
      paramLabel = "NAME",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Metrics to analyze: qps; latency.mean, latency.p50, latency.p90, latency.p99, latency.p99.9, latency.max; service.mean, service.p50, service.p99; cpu, memory.heap, memory.resident, bytes.disk, bytes.wal, bytes.peer. Default: qps,latency.p50,latency.p99, and cpu,memory.resident where results have them.")
  private List<String> metrics = new ArrayList<>();

  @Option(
      names = "--last",
      paramLabel = "N",
      description = "Analyze only the last N results. A pair counts as one. Default: all results.")
  private @Nullable Integer last;

  @Option(
      names = "--p-value",
      paramLabel = "P",
      description = "Significance level for detecting a change. Default: 0.001.")
  private double pValue = TrendSettings.DEFAULT_P_VALUE;

  @Option(
      names = "--min-change",
      paramLabel = "PCT",
      description =
          "Smallest change to report, in percent. Default: 0.2, the resolution of the histograms.")
  private double minChangePct = TrendSettings.DEFAULT_MIN_CHANGE_PCT;

  @Mixin private JsonOption json;

  @Option(
      names = OTAVA,
      paramLabel = "FILE.csv",
      description =
          "Also write a CSV file for Apache Otava, and its configuration as FILE.yaml next to it. The name must end in .csv.")
  private @Nullable Path otava;

  @Option(
      names = HTML,
      paramLabel = "FILE",
      description = "Also write an HTML report with a chart for each test.")
  private @Nullable Path html;

  @Option(
      names = "--fail-on-regression",
      description =
          "Exit with 10 if any metric has a confirmed loss that has neither ended nor been accepted. Otherwise, exit with 13 if the newest result is unreadable or incomplete. Only tests that are in the newest result for their profile, machine and cluster count.")
  private boolean failOnRegression;

  public TrendCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws IOException {
    TrendSettings settings = settings();
    if (last != null && last < 1) {
      throw new UsageException("--last must be >= 1, got: " + last);
    }
    checkOutputs();
    boolean service =
        settings.metrics().stream().anyMatch(metric -> metric.name().startsWith("service."));
    ResultsDirectory read =
        ResultsDirectory.read(directory, service ? new Summaries() : Summaries.ofResponseTimes());
    PrintWriter err = spec.commandLine().getErr();
    Pairs pairs = new Pairs(read.results());
    Skipped skipped = reportSkipped(read, pairs);
    List<ResultSummary> results = pairs.last(last == null ? read.results().size() : last);
    if (results.stream().allMatch(result -> result.scenarios().isEmpty())) {
      throw new UsageException(
          directory
              + ": contains no tests measured by etcd-bench; imported results cannot be used for a trend");
    }
    Set<String> accepted = Acceptance.stored(directory);
    SetupDifferences differences = SetupDifferences.among(read.results());
    Trend trend =
        Options.read(
            RowFilterOption.ROWS, () -> Trend.of(results, settings, differences, accepted));
    print(trend, skipped);
    if (failOnRegression && !json.asked()) {
      printHowToAccept(trend, read);
    }
    spec.commandLine().getOut().flush();
    SideFiles side = new SideFiles(err);
    if (otava != null) {
      writeOtava(trend, otava, side);
    }
    if (html != null) {
      Document page =
          TrendView.of(trend, skipped, decision(read, pairs)).titled(TrendView.pageTitle(trend));
      side.replace(
          HTML,
          html,
          OutputKind.TREND_PAGE,
          CommandOutput.page(page, out -> TrendJson.write(trend, skipped, out)));
    }
    return side.code(failOnRegression ? code(trend, skipped) : ExitCode.OK);
  }

  private static int code(Trend trend, Skipped skipped) {
    if (!trend.failing().isEmpty()) {
      return ExitCode.REGRESSION;
    }
    return skipped.newest().isPresent() ? ExitCode.INVALID : ExitCode.OK;
  }

  /** Not on the page, which users forward, because a path can name its user. */
  private void printHowToAccept(Trend trend, ResultsDirectory read) {
    PrintWriter out = spec.commandLine().getOut();
    List<ResultSummary> results = trend.toAccept();
    if (!results.isEmpty()) {
      out.println();
      out.println("If the loss is intended, accept it:");
    }
    for (ResultSummary result : results) {
      out.println(
          "  "
              + surroundings.screen().program()
              + " gate --accept "
              + ShellWords.quoted(
                  read.directoryOf(result).toAbsolutePath().normalize().toString()));
    }
  }

  /**
   * Empty for a selection of tests or metrics, because the gate's decision covers the others too.
   */
  private Optional<LatestDecision> decision(ResultsDirectory read, Pairs pairs) {
    if (!metrics.isEmpty() || !rows.patterns().isEmpty()) {
      return Optional.empty();
    }
    try {
      return LatestGate.of(directory, read, pairs);
    } catch (RunRefusedException e) {
      spec.commandLine()
          .getErr()
          .println("WARNING the page has no decision on the newest result: " + e.getMessage());
      return Optional.empty();
    }
  }

  private void checkOutputs() throws IOException {
    if (otava != null) {
      if (!String.valueOf(otava.getFileName()).endsWith(".csv")) {
        throw new UsageException("--otava must name a file that ends in .csv, got: " + otava);
      }
      Path yaml = configurationOf(otava);
      new InputFiles(List.of()).checkExisting(otava, yaml, html);
      SideFiles.checkFile(OTAVA, otava, OutputKind.TREND_OTAVA);
      SideFiles.checkFile(
          OTAVA + " also writes " + yaml.getFileName(), yaml, OutputKind.OTAVA_CONFIGURATION);
    }
    SideFiles.checkFile(HTML, html, OutputKind.TREND_PAGE);
  }

  private static Path configurationOf(Path csv) {
    String name = String.valueOf(csv.getFileName());
    return csv.resolveSibling(name.substring(0, name.length() - ".csv".length()) + ".yaml");
  }

  private TrendSettings settings() {
    List<RowPattern> patterns = rows.patterns();
    try {
      List<TrendMetric> chosen =
          metrics.isEmpty()
              ? TrendMetric.defaults()
              : metrics.stream().distinct().map(TrendMetric::byName).toList();
      return new TrendSettings(chosen, patterns, pValue, minChangePct);
    } catch (IllegalArgumentException e) {
      throw new UsageException("trend: " + e.getMessage());
    }
  }

  /** Prints why each result is left out, and returns them. */
  private Skipped reportSkipped(ResultsDirectory read, Pairs pairs) {
    PrintWriter err = spec.commandLine().getErr();
    read.problems().forEach(err::println);
    List<String> names = new ArrayList<>(read.unusable());
    for (ResultSummary side : pairs.withoutPartner()) {
      err.println(side.id() + ": skipped, because the other side of its pair is missing");
      names.add(side.id());
    }
    names.sort(null);
    return new Skipped(names, ResultsDirectory.newest(directory, names, pairs.followed()));
  }

  private void print(Trend trend, Skipped skipped) {
    if (json.asked()) {
      CommandOutput.print(spec, out -> TrendJson.write(trend, skipped, out));
    } else {
      DocumentPrinter.plain(detail.full(), TerminalWriter.USUAL_WIDTH)
          .print(TrendView.of(trend, skipped), spec.commandLine().getOut());
    }
  }

  private void writeOtava(Trend trend, Path csv, SideFiles side) {
    OtavaFiles files = new OtavaFiles(trend);
    side.replace(OTAVA, csv, OutputKind.TREND_OTAVA, files::writeCsv);
    side.replace(
        OTAVA,
        configurationOf(csv),
        OutputKind.OTAVA_CONFIGURATION,
        out -> files.writeConfiguration(csv.toString(), out));
    if (files.leftOut() > 0) {
      spec.commandLine()
          .getErr()
          .println(
              csv
                  + ": omitted "
                  + files.leftOut()
                  + " results with a missing value in at least one column");
    }
  }
}
