package org.etcdbench.cli.results;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.etcdbench.cli.console.CommandOutput;
import org.etcdbench.cli.console.DocumentPrinter;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.SideFiles;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cli.help.Usage.Exit;
import org.etcdbench.cli.options.Detail;
import org.etcdbench.cli.options.JsonOption;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.compare.RowPattern;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.gate.GateAnswer;
import org.etcdbench.report.gate.GateJson;
import org.etcdbench.report.gate.GateRefusal;
import org.etcdbench.report.gate.GateRules;
import org.etcdbench.report.gate.GateView;
import org.etcdbench.report.gate.StartSpreads;
import org.etcdbench.report.summary.Targets;
import org.etcdbench.report.write.TerminalWriter;
import org.etcdbench.runner.GateRunner;
import org.etcdbench.runner.ResultFiles;
import org.etcdbench.runner.RunRefusedException;
import org.etcdbench.runner.StaleLatest;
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
    description = "Compare a result with a baseline. Exit with 10 on a regression.")
@Usage(
    examples = {
      "etcd-bench gate --baseline results results/latest",
      "etcd-bench gate --accept results/latest",
      "etcd-bench gate --pin release results/latest"
    },
    commonOptions = {
      "--baseline",
      "--accept",
      "--pin",
      "--tolerance",
      "--metrics",
      "--fail-on-inconclusive",
      "--junit",
      "--markdown",
      "--full",
      "-o"
    },
    exitCodes = {
      @Exit(
          code = ExitCode.OK,
          meaning =
              "The result passes, or is an ordinary one among earlier results that vary by more than the tolerance"),
      @Exit(code = ExitCode.USAGE, meaning = "Usage error"),
      @Exit(code = ExitCode.REGRESSION, meaning = "Regression, too many errors or a missed target"),
      @Exit(
          code = ExitCode.INCONCLUSIVE,
          meaning =
              "An inconclusive pair, a suspicious result, too little data, or a test, metric or target that could not be checked"),
      @Exit(code = ExitCode.NOT_COMPARABLE, meaning = "Not comparable, or no baseline"),
      @Exit(code = ExitCode.INVALID, meaning = "Invalid result")
    })
public final class GateCommand implements Callable<Integer> {
  private final Surroundings surroundings;

  @Spec private CommandSpec spec;
  @Mixin private GateRuleOptions rules;
  @Mixin private StartSpreadOptions starts;
  @Mixin private GateFiles files;
  @Mixin private RowFilterOption rows;
  @Mixin private Detail detail;

  @Parameters(
      paramLabel = "DIR",
      arity = "1..*",
      description = "Result directory or its run.json. Only --pin accepts several results.")
  private List<Path> paths = new ArrayList<>();

  @Option(
      names = "--baseline",
      paramLabel = "BASELINE",
      description =
          "Baseline to compare with: a result directory, a name created with --pin, or a directory of results. In a directory of results, the baseline is the first comparable ones since the last improvement or accepted loss (see --last), or the reference of a pair, if the directory has it.")
  private @Nullable String baseline;

  @Option(
      names = "--accept",
      description =
          "Accept the loss of the specified result, so that the results at its level become the baseline. This is saved in baselines.json next to the result. With --baseline, it is saved in that directory, which also gets the result if it lacks it.")
  private boolean accept;

  @Option(
      names = "--pin",
      paramLabel = "NAME",
      description =
          "Save the specified results as baseline NAME, in baselines.json next to them. They must be valid and in the same directory.")
  private @Nullable String pin;

  @Option(
      names = "--fail-on-inconclusive",
      description =
          "Exit with 11 instead of 0 for an ordinary result too, if the earlier results vary too much to rule out a loss beyond the tolerance. Every other inconclusive comparison exits with 11 anyway.")
  private boolean failOnInconclusive;

  @Option(
      names = "--ignore-fingerprint",
      description =
          "Compare, with a warning, even if the cluster, its settings, the machine, the workload or the measuring method differs.")
  private boolean ignoreFingerprint;

  @Mixin private JsonOption json;

  public GateCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() {
    GateRules asked = rules.rules();
    List<RowPattern> patterns = rows.patterns();
    if ((pin != null) == (baseline != null || accept)) {
      throw new UsageException("specify either --baseline BASELINE, --accept or --pin NAME");
    }
    StartSpreads spreads = starts.spreads();
    int last = starts.last();
    files.check();
    if (pin != null) {
      return new BaselinePin(pin, paths, Messages.of(spec)).pin();
    }
    if (paths.size() > 1) {
      throw new UsageException(
          "specify exactly one result (only --pin accepts several), got: " + paths.size());
    }
    Path path = paths.get(0);
    if (accept) {
      return new AcceptedLoss(path, baseline).accept(Messages.of(spec));
    }
    SideFiles side = new SideFiles(spec.commandLine().getErr());
    try {
      return judge(path, new GateRunner(asked, spreads, patterns, last, ignoreFingerprint), side);
    } catch (RunRefusedException e) {
      GateRefusal refusal =
          new GateRefusal(
              path.toString(),
              "gate",
              GateRefusal.Kind.INVALID,
              "unusable input",
              List.of(String.valueOf(e.getMessage())));
      files.write(refusal, surroundings.time().now(), side);
      throw e;
    }
  }

  private int judge(Path path, GateRunner runner, SideFiles side) {
    BenchResult result = ResultFiles.load(path);
    Optional<GateRefusal> stale = StaleLatest.refusal(path, result);
    if (stale.isPresent()) {
      return side.code(refuse(stale.get(), result, side));
    }
    GateRunner.Answer answer =
        runner.judge(
            result,
            String.valueOf(baseline),
            ResultLocation.of(path).folder(),
            line -> Messages.of(spec).progress("excluded from the baseline: " + line));
    if (answer instanceof GateRunner.Answer.Decided decided) {
      decided.warnings().forEach(this::warn);
      return side.code(decide(decided, path, result, side));
    }
    return side.code(refuse(((GateRunner.Answer.Refused) answer).refusal(), result, side));
  }

  private int refuse(GateRefusal refusal, BenchResult result, SideFiles side) {
    err(refusal.what() + ":");
    refusal.reasons().forEach(reason -> err("  " + reason));
    files.write(refusal, result.startedAt(), side);
    return switch (refusal.kind()) {
      case NOT_COMPARABLE -> ExitCode.NOT_COMPARABLE;
      case TARGET_MISSED -> ExitCode.REGRESSION;
      case INVALID -> ExitCode.INVALID;
    };
  }

  private int decide(
      GateRunner.Answer.Decided decided, Path path, BenchResult result, SideFiles side) {
    GateAnswer answer = new GateAnswer(decided.report(), Targets.of(result), failOnInconclusive);
    Document document =
        GateView.of(
            answer,
            decided.results(),
            () ->
                new AcceptedLoss(path, baseline).command(surroundings.screen().program(), result));
    print(answer, document);
    spec.commandLine().getOut().flush();
    files.write(answer, document, result, side);
    return code(answer);
  }

  /** Maps a gate's answer to its exit code. */
  public static int code(GateAnswer answer) {
    return switch (answer.outcome()) {
      case PASSED -> ExitCode.OK;
      case UNDECIDED -> ExitCode.INCONCLUSIVE;
      case FAILED -> ExitCode.REGRESSION;
    };
  }

  private void print(GateAnswer answer, Document document) {
    if (json.asked()) {
      CommandOutput.print(spec, out -> GateJson.write(answer, out));
    } else {
      DocumentPrinter.plain(detail.full(), TerminalWriter.USUAL_WIDTH)
          .print(document, spec.commandLine().getOut());
    }
  }

  private void warn(String text) {
    err("WARNING " + text);
  }

  private void err(String line) {
    spec.commandLine().getErr().println(line);
  }
}
