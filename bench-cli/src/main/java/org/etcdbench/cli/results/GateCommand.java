package org.etcdbench.cli.results;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.etcdbench.api.runner.GateRunner;
import org.etcdbench.api.runner.ResultFiles;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.FailedException;
import org.etcdbench.cli.console.SideFiles;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.console.Version;
import org.etcdbench.cli.options.Detail;
import org.etcdbench.cli.options.JsonOption;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.compare.RowPattern;
import org.etcdbench.report.format.GateJson;
import org.etcdbench.report.format.GateText;
import org.etcdbench.report.gate.GateRefusal;
import org.etcdbench.report.gate.GateReport;
import org.etcdbench.report.gate.GateRules;
import org.etcdbench.report.gate.StartSpreads;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Decides whether a result is worse than a baseline; the decision is the exit code. */
@Command(
    name = "gate",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    description = "Compare a result with a baseline; exits with 10 on a regression.",
    footer = {
      "",
      "Examples:",
      "  etcd-bench gate --baseline results results/latest",
      "  etcd-bench gate --pin release results/latest",
      "",
      "Exit codes: 0 nothing got worse, or it is inconclusive: see the first line, or use"
          + " --fail-on-inconclusive; 10 regression, or too many errors; 11 inconclusive: with"
          + " --fail-on-inconclusive, and always with too few runs for any difference to be"
          + " significant; 12 not comparable, or no baseline; 13 invalid result."
    })
public final class GateCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private GateRuleOptions rules;
  @Mixin private StartSpreadOptions starts;
  @Mixin private GateFiles files;
  @Mixin private RowChoice rows;
  @Mixin private Detail detail;

  @Parameters(
      paramLabel = "DIR",
      arity = "1..*",
      description = "The result's directory, or its run.json; several with --pin.")
  private List<Path> paths = new ArrayList<>();

  @Option(
      names = "--baseline",
      paramLabel = "WHAT",
      description =
          "What to compare with: a folder of results, for the last good ones before this; a name"
              + " that --pin gave; or a result's directory.")
  private @Nullable String baseline;

  @Option(
      names = "--pin",
      paramLabel = "NAME",
      description = "Save these results as baseline NAME.")
  private @Nullable String pin;

  @Option(
      names = "--fail-on-inconclusive",
      description =
          "Exit with 11 if the comparison is inconclusive. With too few results to tell how much they"
              + " differ anyway it always does so.")
  private boolean failOnInconclusive;

  @Option(
      names = "--ignore-fingerprint",
      description = "Compare although cluster, machine or workload differ.")
  private boolean ignoreFingerprint;

  @Mixin private JsonOption json;

  @Override
  public Integer call() {
    GateRules asked = rules.rules();
    List<RowPattern> patterns = rows.patterns();
    if ((pin == null) == (baseline == null)) {
      throw new UsageException("give either --baseline WHAT or --pin NAME");
    }
    StartSpreads spreads = starts.spreads();
    int last = starts.last();
    files.check();
    if (pin != null) {
      return new Pinning(pin, paths, this::err).pin();
    }
    if (paths.size() > 1) {
      throw new UsageException("give one result; several only with --pin, got: " + paths.size());
    }
    Path path = paths.get(0);
    BenchResult result = ResultFiles.load(path);
    GateRunner.Answer answer =
        new GateRunner(asked, spreads, patterns, last, ignoreFingerprint)
            .judge(
                result,
                String.valueOf(baseline),
                ResultPlace.of(path).folder(),
                line -> err("# not the baseline: " + line));
    SideFiles side = new SideFiles(spec.commandLine().getErr());
    if (answer instanceof GateRunner.Answer.Decided decided) {
      decided.warnings().forEach(this::warn);
      return side.code(decide(decided.report(), result, side));
    }
    return side.code(refuse(((GateRunner.Answer.Refused) answer).refusal(), result, side));
  }

  private int refuse(GateRefusal refusal, BenchResult result, SideFiles side) {
    err(refusal.what() + ":");
    refusal.reasons().forEach(reason -> err("  " + reason));
    files.write(refusal, result, side);
    return switch (refusal.kind()) {
      case NOT_COMPARABLE -> ExitCode.NOT_COMPARABLE;
      case INVALID -> ExitCode.INVALID;
    };
  }

  private int decide(GateReport report, BenchResult result, SideFiles side) {
    print(report);
    files.write(report, result, side);
    return code(report, failOnInconclusive);
  }

  /** What a decision comes to. */
  public static int code(GateReport report, boolean failOnInconclusive) {
    return switch (report.verdict()) {
      case PASS, IMPROVEMENT -> ExitCode.OK;
      case REGRESSION -> ExitCode.REGRESSION;
      case INCONCLUSIVE ->
          failOnInconclusive || report.blind() ? ExitCode.INCONCLUSIVE : ExitCode.OK;
    };
  }

  /**
   * Of two decisions the code that matters more: that something is worse, then that nobody knows.
   */
  public static int worse(int one, int other) {
    return one == ExitCode.REGRESSION || other == ExitCode.OK ? one : other;
  }

  private void print(GateReport report) {
    try {
      if (json.asked()) {
        GateJson.write(report, spec.commandLine().getOut());
      } else if (detail.full()) {
        GateText.write(report, spec.commandLine().getOut());
      } else {
        GateText.writeSummary(report, spec.commandLine().getOut());
      }
    } catch (IOException e) {
      throw new FailedException("cannot print: " + e.getMessage(), e);
    }
  }

  private void warn(String text) {
    err("WARNING " + text);
  }

  private void err(String line) {
    spec.commandLine().getErr().println(line);
  }
}
