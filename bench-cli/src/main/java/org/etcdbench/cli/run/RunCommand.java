package org.etcdbench.cli.run;

import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.etcdbench.cli.console.CommandOutput;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.ResultPlaces;
import org.etcdbench.cli.console.SummaryOutput;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cli.console.Verbosity;
import org.etcdbench.cli.help.Usage;
import org.etcdbench.cli.help.Usage.Exit;
import org.etcdbench.cli.options.Detail;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.cli.options.JsonOption;
import org.etcdbench.cli.options.Options;
import org.etcdbench.cli.options.ShippedProfiles;
import org.etcdbench.cli.options.SloOption;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.disturb.ScriptKind;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.util.ShellWords;
import org.etcdbench.report.format.Outcome;
import org.etcdbench.report.format.Presenter;
import org.etcdbench.runner.Experiment;
import org.etcdbench.runner.Fork;
import org.etcdbench.runner.ResultFiles;
import org.etcdbench.runner.Resumption;
import org.etcdbench.runner.RunOutcome;
import org.etcdbench.runner.RunProfile;
import org.etcdbench.runner.Runner;
import org.etcdbench.runner.SweepQuota;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs a profile. */
@Command(name = "run", description = "Run a profile, print a summary and save the result.")
@Usage(
    examples = {
      "etcd-bench run quick",
      "etcd-bench run cluster-size --members 3,5,7",
      "etcd-bench run cluster-size --precision 5% --max-time 20m",
      "etcd-bench run quick --endpoints http://10.0.0.1:2379 --slo 'put.p99<50ms'"
    },
    commonOptions = {
      "-p",
      "--members",
      "--endpoints",
      "--cacert",
      "--cert",
      "--key",
      "--hosts",
      "--etcd-version",
      "--against",
      "--runs",
      "--slo",
      "--dry-run",
      "--out",
      "--full",
      "-o"
    },
    exitCodes = {
      @Exit(code = ExitCode.OK, meaning = "Completed with a valid result"),
      @Exit(code = ExitCode.FAILED, meaning = "The run failed"),
      @Exit(code = ExitCode.USAGE, meaning = "Usage error"),
      @Exit(
          code = ExitCode.REGRESSION,
          meaning = "An --slo target was missed, or a compared build or setting is a regression"),
      @Exit(
          code = ExitCode.INCONCLUSIVE,
          meaning =
              "An --slo target could not be checked, or a comparison of builds or settings is inconclusive"),
      @Exit(code = ExitCode.INVALID, meaning = "Invalid result"),
      @Exit(code = ExitCode.INTERRUPTED, meaning = "Interrupted")
    })
public final class RunCommand implements Callable<Integer> {
  static final String PPROF = "--pprof";

  private final Surroundings surroundings;

  @Spec private CommandSpec spec;
  @Mixin private ProfileOptions options;
  @Mixin private SizesOption sizes;
  @Mixin private ClusterOptions cluster;
  @Mixin private VariantOptions variantOptions;
  @Mixin private RepeatOptions repeat;
  @Mixin private Detail detail;

  @Parameters(
      paramLabel = "PROFILE",
      arity = "0..1",
      completionCandidates = ShippedProfiles.Names.class,
      description =
          "Profile to run: a YAML file or the name of a built-in profile, such as quick. 'etcd-bench profiles' lists the built-in profiles. Required unless --resume is given.")
  private @Nullable Path profile;

  @Option(names = SloOption.NAME, paramLabel = SloOption.LABEL, description = SloOption.DESCRIPTION)
  private List<String> slo = new ArrayList<>();

  @Option(
      names = "--runs",
      paramLabel = "N",
      description =
          "Number of repetitions of each test. Same as -p runs=N. Default: from the profile; with a built-in one, at least 5 when comparing builds or settings.")
  private @Nullable Integer runs;

  @Option(
      names = "--forks",
      paramLabel = "N",
      description =
          "Like --runs, but run each repetition in a separate process with its own warm-up. Cannot be used with --endpoints.")
  private @Nullable Integer forks;

  @Option(
      names = "--driver",
      paramLabel = "NAME",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Client that sends the requests: lean (uses the least CPU), jetcd (used by Java applications) or loopback (sends nothing, to measure the generator's own limit). Several drivers alternate and are compared; each repetition then runs in a separate process unless --runs is set. Default: from the profile, otherwise lean.")
  private List<String> drivers = new ArrayList<>();

  @Heading(Heading.Group.METRICS)
  @Option(
      names = "--no-metrics",
      description = "Do not read the members' metrics. Bottlenecks are then reported as unknown.")
  private boolean noMetrics;

  @Heading(Heading.Group.METRICS)
  @Option(
      names = LiveMetrics.OPTION,
      paramLabel = "[HOST]:PORT",
      description =
          "Expose request rate, latency, errors and phase to Prometheus during the run, at an address such as :9464.")
  private @Nullable String prometheus;

  @Heading(Heading.Group.METRICS)
  @Option(
      names = PPROF,
      description =
          "Collect CPU and heap profiles from managed members in an extra run that is not scored. Comparisons then print the go tool pprof commands that show the differences.")
  @SuppressWarnings("UnusedVariable") // RunSession reads it from the parse result
  private boolean pprof;

  @Option(
      names = "--dry-run",
      description = "Print the tests and their estimated duration without running them.")
  private boolean dryRun;

  @Mixin private JsonOption json;

  private List<String> overrides = List.of();
  private Experiment.Run experiment = new Experiment.Run();

  public RunCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws ClusterException, InterruptedException {
    overrides = options.overrides();
    experiment = repeat.experiment();
    cluster.check(given());
    if (experiment.resumed().isEmpty()) {
      takeVersionsOfProfile();
    }
    Map<String, List<String>> lists =
        experiment.resumed().isEmpty() ? profile(overrides).settingsInTurn() : Map.of();
    List<Variant> variants = variantOptions.variants(overrides, lists, cluster.etcd());
    Optional<InetSocketAddress> served = Optional.ofNullable(prometheus).map(LiveMetrics::address);
    RunSession session = new RunSession(surroundings, cluster, spec, resultsFolder());
    if (variants.size() > 1) {
      if (experiment.resumed().isPresent()
          || experiment.goal().flatMap(RunGoal::targetPct).isPresent()) {
        throw new UsageException(
            "--precision and --resume cannot be used when comparing etcd versions or settings; use --runs or --max-time");
      }
      if (served.isPresent() || cluster.workers().given()) {
        throw new UsageException(
            LiveMetrics.OPTION
                + " and --worker cannot be used when comparing etcd versions or settings");
      }
      return new InterleavedRun(session, json.asked(), detail.full())
          .run(variants, this::profileOfVariant, dryRun);
    }
    Runner runner = prepare(session);
    if (comparesDrivers(runner.preview().plan())) {
      forks = runner.preview().plan().runs();
      runner = prepare(session);
    }
    session.announce(runner);
    Optional<ScriptKind> script = ScriptKind.ofRun(runner.preview().plan());
    if (script.isPresent()) {
      if (served.isPresent()) {
        throw new UsageException(
            LiveMetrics.OPTION + " cannot be used with a profile that has events");
      }
      return new DisturbRun(session, json.asked(), detail.full())
          .runOrPrint(runner, script.get(), List.of(""), dryRun);
    }
    if (dryRun) {
      if (!cluster.existing() && !cluster.onHosts()) {
        SweepQuota.possible(runner.preview().plan()).ifPresent(session.messages()::warning);
      }
      DryRun.print(
          runner.preview(),
          cluster,
          experiment.goal().isPresent(),
          surroundings.time(),
          spec.commandLine().getOut());
      return ExitCode.OK;
    }
    session.confirm(runner);
    return run(session, runner, served);
  }

  /** A resumed result is saved beside the original, unless {@code --out} is given. */
  private Path resultsFolder() {
    return experiment
        .resumed()
        .filter(resumed -> !spec.commandLine().getParseResult().hasMatchedOption("--out"))
        .map(Resumption::folder)
        .orElse(options.out());
  }

  private Runner prepare(RunSession session) throws ClusterException, InterruptedException {
    boolean gentle =
        cluster.existing()
            && experiment.resumed().isEmpty()
            && !cluster.safety().saturate()
            && shipped().isUnchanged(file());
    return session.prepare(profile(overrides), experiment, cluster.etcd(), gentle);
  }

  /** Treats a list of etcd versions in the profile as a {@code -p} override, to compare them. */
  private void takeVersionsOfProfile() {
    List<String> versions = Profiles.versionsInTurn(file());
    if (versions.isEmpty() || !NestedSettings.ETCD_VERSION.textsIn(overrides).isEmpty()) {
      return;
    }
    boolean others = cluster.etcd().binaryGiven();
    String chosen = others ? versions.get(0) : String.join(",", versions);
    overrides =
        Stream.concat(overrides.stream(), Stream.of(VariantOptions.VERSION + chosen)).toList();
  }

  /**
   * Whether drivers are compared by their cost per request. JIT compilation makes that cost vary
   * between processes, so each repetition gets its own process unless the user set runs.
   */
  private boolean comparesDrivers(Plan plan) {
    return given().size() > 1
        && experiment.fixed()
        && !cluster.existing()
        && plan.runs() > 1
        && runs == null
        && !plan.forked()
        && Settings.RUNS.textsIn(overrides).isEmpty();
  }

  /** The drivers given with {@code --driver} or {@code -p}. */
  private List<DriverKind> given() {
    Stream<String> names =
        Stream.concat(
            drivers.stream(),
            Settings.DRIVER.textsIn(overrides).stream()
                .flatMap(text -> Stream.of(text.split(","))));
    List<DriverKind> kinds = Options.read("--driver", () -> names.map(DriverKind::parse).toList());
    if (kinds.size() > 1 && kinds.contains(DriverKind.LOOPBACK)) {
      throw new UsageException(
          "--driver: loopback sends no requests to etcd, so it cannot be combined with other drivers");
    }
    return kinds;
  }

  private RunProfile profile(List<String> changes) {
    return chosen(changes).read();
  }

  /** A comparison reads its time limit from the profile. */
  private RunProfile profileOfVariant(List<String> changes) {
    ChosenProfile chosen = chosen(changes);
    chosen.set(
        Settings.MAX_TIME,
        "--max-time",
        experiment.goal().map(goal -> Durations.format(goal.maxTime())).stream().toList());
    return chosen.read();
  }

  private ChosenProfile chosen(List<String> changes) {
    ChosenProfile chosen =
        experiment
            .resumed()
            .filter(resumed -> profile == null)
            .map(resumed -> new ChosenProfile(resumed, changes))
            .orElseGet(() -> new ChosenProfile(file(), changes));
    chosen.set(Settings.RUNS, "--runs", Optional.ofNullable(runs).stream().toList());
    chosen.set(Settings.FORKS, "--forks", Optional.ofNullable(forks).stream().toList());
    chosen.set(Settings.SLO, SloOption.NAME, slo);
    chosen.set(Settings.DRIVER, "--driver", drivers);
    chosen.set(
        NestedSettings.OBSERVE_METRICS, "--no-metrics", noMetrics ? List.of("off") : List.of());
    chosen.set(cluster);
    sizes.applyTo(chosen, cluster);
    return chosen;
  }

  private Path file() {
    if (profile == null) {
      throw new ParameterException(spec.commandLine(), "Missing required parameter: 'PROFILE'");
    }
    return shipped().find(profile);
  }

  private ShippedProfiles shipped() {
    return new ShippedProfiles(surroundings.home());
  }

  private int run(RunSession session, Runner runner, Optional<InetSocketAddress> served)
      throws ClusterException, InterruptedException {
    Plan plan = runner.preview().plan();
    Optional<Fork> fork = Fork.of(surroundings.environment());
    RunProgress progress = session.progress(runner);
    if (detail.full() || Verbosity.verbose(spec)) {
      progress.printSteps();
    }
    boolean measuresHere =
        plan.forked()
            ? fork.isPresent()
            : !cluster.workers().isSecondary(surroundings.environment());
    List<RunOutcome> outcomes;
    if (served.isPresent() && measuresHere) {
      try (LiveMetrics live = new LiveMetrics(served.get(), surroundings.time(), session::say)) {
        outcomes = session.run(runner, CommandListener.of(session, progress, live));
        if (outcomes.get(0).result().status() == BenchResult.Status.COMPLETE) {
          live.awaitLastScrape();
        }
      }
    } else {
      outcomes = session.run(runner, CommandListener.of(session, progress));
    }
    if (outcomes.isEmpty()) {
      return ExitCode.OK;
    }
    RunOutcome outcome = outcomes.get(0);
    if (fork.isPresent() || !outcome.measured()) {
      return session.end(outcome, ExitCode.of(Outcome.ofMeasurement(outcome.result())));
    }
    Presenter presenter = Presenter.of(outcome.result());
    print(outcome, presenter, session.messages());
    return session.end(outcome, ExitCode.of(presenter.outcome()));
  }

  private void print(RunOutcome outcome, Presenter presenter, Messages messages) {
    PrintWriter out = spec.commandLine().getOut();
    Optional<Path> directory = outcome.directory();
    PrecisionText precision = new PrecisionText(outcome, surroundings.screen());
    SummaryOutput output = new SummaryOutput(surroundings.screen(), out);
    if (json.asked()) {
      CommandOutput.print(spec, to -> presenter.writeJson(directory, to));
      precision.print(messages.err());
    } else if (detail.full()) {
      messages.err().println();
      output.print(presenter.document(), true);
      precision.print(out);
    } else if (directory.isPresent()) {
      output.print(outcome.result(), directory, false);
      precision.print(out);
      new ResultPlaces(surroundings.screen(), out).print(directory.get(), presenter.notes());
    } else {
      // the error for an unsaved result says how to continue
      output.print(presenter.answer(command -> ""));
      precision.print(out);
    }
    boolean terminal = surroundings.screen().live() != null;
    if (directory.isPresent() && (detail.full() || !terminal)) {
      messages.progress("Result: " + directory.get());
      messages.progress("Report: " + directory.get().resolve(ResultFiles.PAGE));
    }
    // with the longer label, the usual command wraps in a window of 80 columns
    String label = terminal ? "JMH:   " : "JMH table: ";
    directory.ifPresent(
        saved ->
            messages.progress(
                label
                    + ShellWords.quoted(surroundings.screen().program())
                    + " report --format jmh-table "
                    + ShellWords.quoted(saved.toString())));
  }
}
