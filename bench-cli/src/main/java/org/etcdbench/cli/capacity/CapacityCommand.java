package org.etcdbench.cli.capacity;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.etcdbench.cli.console.CommandOutput;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.ResultPlaces;
import org.etcdbench.cli.console.SideFiles;
import org.etcdbench.cli.console.SummaryOutput;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cli.help.Usage.Exit;
import org.etcdbench.cli.options.Detail;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.cli.options.JsonOption;
import org.etcdbench.cli.options.ShippedProfiles;
import org.etcdbench.cli.options.SloOption;
import org.etcdbench.cli.run.ChosenProfile;
import org.etcdbench.cli.run.ClusterOptions;
import org.etcdbench.cli.run.CommandListener;
import org.etcdbench.cli.run.LiveStatus;
import org.etcdbench.cli.run.ProfileOptions;
import org.etcdbench.cli.run.RunSession;
import org.etcdbench.cli.run.SizesOption;
import org.etcdbench.cli.run.TestNames;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.disturb.DisturbListener;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultKind;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.export.OutputKind;
import org.etcdbench.report.format.CapacityPresenter;
import org.etcdbench.report.format.Presenter;
import org.etcdbench.report.summary.ResultCommand;
import org.etcdbench.report.write.MarkdownWriter;
import org.etcdbench.runner.Experiment;
import org.etcdbench.runner.RunOutcome;
import org.etcdbench.runner.RunPreview;
import org.etcdbench.runner.Runner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Finds the highest rate that meets a latency target. */
@Command(
    name = "capacity",
    description =
        "Find the highest request rate that meets a latency target, or the cluster sizes that sustain your rate. Each test and size in the profile gets its own search, which also names the bottleneck.")
@Usage(
    examples = {
      "etcd-bench capacity quick --slo 'put.p99<20ms' --quick",
      "etcd-bench capacity quick --slo 'put.p99<20ms' --slo 'errors<0.1%'",
      "etcd-bench capacity writes --members 3,5,7 --at-least 2000 --slo 'p99<50ms'"
    },
    commonOptions = {
      "--slo",
      "--at-least",
      "--members",
      "--quick",
      "-p",
      "--endpoints",
      "--cacert",
      "--cert",
      "--key",
      "--max-rate",
      "--dry-run",
      "-o"
    },
    exitCodes = {
      @Exit(
          code = ExitCode.OK,
          meaning = "A capacity was found, or the --at-least rate meets the targets"),
      @Exit(code = ExitCode.FAILED, meaning = "The search failed"),
      @Exit(code = ExitCode.USAGE, meaning = "Usage error"),
      @Exit(
          code = ExitCode.REGRESSION,
          meaning = "No rate meets the targets, or the --at-least rate misses them at any size"),
      @Exit(code = ExitCode.INCONCLUSIVE, meaning = "Inconclusive"),
      @Exit(code = ExitCode.INVALID, meaning = "The load generator was the bottleneck"),
      @Exit(code = ExitCode.INTERRUPTED, meaning = "Interrupted")
    })
public final class CapacityCommand implements Callable<Integer> {
  private static final String JUNIT = "--junit";
  private static final String MARKDOWN = "--markdown";

  private final Surroundings surroundings;

  @Spec private CommandSpec spec;
  @Mixin private ProfileOptions options;
  @Mixin private SizesOption sizes;
  @Mixin private ClusterOptions cluster;
  @Mixin private CapacityOptions capacity;

  @Parameters(
      paramLabel = "PROFILE",
      completionCandidates = ShippedProfiles.Names.class,
      description =
          "Profile to run: a YAML file or the name of a built-in profile. Only the connection counts of its load settings are used.")
  private Path profile;

  @Option(
      names = SloOption.NAME,
      paramLabel = SloOption.LABEL,
      description =
          "Target to meet, such as 'put.p99<20ms' or 'errors<0.1%%'. Supported metrics: p50, p90, p99, p99.9 and errors. May be repeated; all targets must be met.")
  private List<String> slo = new ArrayList<>();

  @Option(
      names = "--dry-run",
      description = "Print the searches and their duration without running them.")
  private boolean dryRun;

  @Mixin private JsonOption json;
  @Mixin private Detail detail;

  @Heading(Heading.Group.OUTPUT)
  @Option(
      names = JUNIT,
      paramLabel = "FILE",
      description = "Write the result as JUnit XML, with one test case per test and cluster size.")
  private @Nullable Path junit;

  @Heading(Heading.Group.OUTPUT)
  @Option(
      names = MARKDOWN,
      paramLabel = "FILE",
      description = "Append the result as Markdown to a file, such as $GITHUB_STEP_SUMMARY.")
  private @Nullable Path markdown;

  public CapacityCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws ClusterException, InterruptedException {
    cluster.check(List.of());
    Experiment.Capacity search = capacity.experiment();
    SideFiles.checkFile(JUNIT, junit, OutputKind.RESULT_JUNIT);
    SideFiles.checkAppendable(MARKDOWN, markdown);
    ChosenProfile chosen =
        new ChosenProfile(
            new ShippedProfiles(surroundings.home()).find(profile), options.overrides());
    chosen.set(Settings.SLO, SloOption.NAME, slo);
    chosen.set(cluster);
    sizes.applyTo(chosen, cluster);
    RunSession session = new RunSession(surroundings, cluster, spec, options.out());
    Runner runner = session.prepare(chosen.read(), search, cluster.etcd(), false);
    session.announce(runner);
    int searches = runner.preview().plan().scenarios().size() * search.effort().repetitions();
    String total =
        searches
            + (searches == 1 ? " search" : " searches")
            + (search.atLeastPerSec() != null ? ", about " : ", at most ")
            + Units.clock(runner.preview().expected())
            + " in total";
    if (dryRun) {
      CapacityDryRun.print(
          runner.preview().plan(),
          search,
          total,
          new SummaryOutput(surroundings.screen(), spec.commandLine().getOut()));
      return ExitCode.OK;
    }
    session.say(total);
    session.confirm(runner);
    List<RunOutcome> outcomes = session.run(runner, listener(session, runner.preview()));
    return outcomes.isEmpty() ? ExitCode.OK : finish(session, outcomes.get(0));
  }

  private CommandListener listener(RunSession session, RunPreview preview) {
    CapacityProgress log = new CapacityProgress(session.messages());
    Optional<LiveStatus> status = session.liveStatus();
    if (status.isEmpty()) {
      return new CommandListener(session, status, List.of(log), log, new DisturbListener() {});
    }
    LiveSearches live =
        new LiveSearches(
            status.get(),
            log,
            new TestNames(preview.plan(), ScenarioKey.RATE, ScenarioKey.ARRIVAL),
            preview.expected(),
            surroundings.time());
    return new CommandListener(session, status, List.of(live), live, new DisturbListener() {});
  }

  private int finish(RunSession session, RunOutcome outcome) {
    BenchResult result = outcome.result();
    // a search that stopped before it was recorded prints nothing, but still gets its files
    Presenter presenter = new CapacityPresenter(result);
    if (result.kind() == ResultKind.CAPACITY) {
      print(presenter, outcome.directory());
    }
    SideFiles side = new SideFiles(session.err());
    if (junit != null) {
      side.replace(JUNIT, junit, OutputKind.RESULT_JUNIT, presenter::writeJUnit);
    }
    if (markdown != null) {
      side.append(
          MARKDOWN,
          markdown,
          to -> MarkdownWriter.write(presenter.answer(ResultCommand::text), to));
    }
    outcome.directory().ifPresent(directory -> session.say("Result: " + directory));
    return session.end(outcome, side.code(ExitCode.of(presenter.outcome())));
  }

  private void print(Presenter presenter, Optional<Path> directory) {
    PrintWriter to = spec.commandLine().getOut();
    if (json.asked()) {
      CommandOutput.print(spec, sink -> presenter.writeJson(directory, sink));
    } else {
      new SummaryOutput(surroundings.screen(), to)
          .print(presenter.result(), directory, detail.full());
      if (!detail.full()) {
        directory.ifPresent(saved -> new ResultPlaces(surroundings.screen(), to).print(saved, 0));
      }
    }
    to.flush();
  }
}
