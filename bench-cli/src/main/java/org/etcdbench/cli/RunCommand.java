package org.etcdbench.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.run.Benchmark;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.report.format.KeptResultJson;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.report.summary.Summary;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs a profile. */
@Command(
    name = "run",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    description = "Runs a profile, prints what came of it and keeps its result.",
    footer = {
      "",
      "Examples:",
      "  etcd-bench run quick",
      "  etcd-bench run cluster-size -p members=3,5,7",
      "  etcd-bench run quick --endpoints http://10.0.0.1:2379 --slo 'put.p99<50ms'",
      "",
      "Exit codes: 0 done and valid, 1 the run failed, 2 usage, 10 a target of --slo was missed, 11 it"
          + " cannot be told whether one was met, 13 invalid result, 130 interrupted."
    })
final class RunCommand implements Callable<Integer> {
  private final Surroundings surroundings;

  @Spec private CommandSpec spec;
  @Mixin private ProfileOptions options;
  @Mixin private ClusterOptions cluster;
  @Mixin private TurnOptions turns;
  @Mixin private Detail detail;

  @Parameters(
      paramLabel = "PROFILE",
      completionCandidates = ShippedProfiles.Names.class,
      description =
          "A YAML file, or a built-in profile such as quick; the command profiles lists them.")
  private Path profile;

  @Option(names = SloOption.NAME, paramLabel = SloOption.LABEL, description = SloOption.DESCRIPTION)
  private List<String> slo = new ArrayList<>();

  @Option(names = "--runs", paramLabel = "N", description = "Repetitions of each scenario.")
  private @Nullable Integer runs;

  @Option(
      names = "--forks",
      paramLabel = "N",
      description = "Repetitions of each scenario, each in a process of its own, warmed up anew.")
  private @Nullable Integer forks;

  @Option(
      names = "--driver",
      paramLabel = "NAME",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "What sends the requests, instead of the profile's: lean, jetcd, loopback; several take"
              + " turns, and unless --runs is given each repetition has a process of its own.")
  private List<String> drivers = new ArrayList<>();

  @Heading(Heading.Group.METRICS)
  @Option(
      names = "--metrics-urls",
      paramLabel = "URL",
      split = Options.COMMA,
      splitSynopsisLabel = ",",
      description =
          "Where the members' metrics are, if not at their client URLs: in the order of the"
              + " members, or each as member=URL.")
  private List<String> metricsUrls = new ArrayList<>();

  @Heading(Heading.Group.METRICS)
  @Option(names = "--no-metrics", description = "Do not read the members' metrics.")
  private boolean noMetrics;

  @Heading(Heading.Group.METRICS)
  @Option(
      names = LiveMetrics.OPTION,
      paramLabel = "[HOST]:PORT",
      description =
          "Serve rate, latency, errors and phase to Prometheus while it runs, as at :9464.")
  private @Nullable String prometheus;

  @Option(
      names = "--dry-run",
      description = "Print what would run and for how long, and run nothing.")
  private boolean dryRun;

  @Mixin private JsonOption json;

  private List<String> overrides = List.of();
  private @Nullable ExistingMembers existing;

  RunCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws ClusterException, InterruptedException {
    overrides = options.overrides();
    cluster.check(given());
    boolean further = cluster.workers().further(surroundings.environment());
    takeVersionsOfProfile();
    List<Variant> variants = turns.variants(overrides, cluster.etcd());
    Optional<InetSocketAddress> served = Optional.ofNullable(prometheus).map(LiveMetrics::address);
    if (variants.size() > 1) {
      if (served.isPresent() || cluster.workers().given()) {
        throw new UsageException(
            LiveMetrics.OPTION + " and --worker are not for versions or settings that take turns");
      }
      List<TurnsRun.Turn> all = new ArrayList<>();
      for (Variant variant : variants) {
        all.add(new TurnsRun.Turn(variant, plan(variant.overrides())));
      }
      return new TurnsRun(surroundings, cluster, spec.commandLine(), options.out(), json.asked())
          .run(all, dryRun);
    }
    Plan plan = plan(overrides);
    if (!plan.source().script().isEmpty()) {
      throw new UsageException(
          "this profile has events, which happen to members under load: etcd-bench disturb "
              + profile);
    }
    if (comparesDrivers(plan)) {
      forks = plan.runs();
      plan = plan(overrides);
    }
    if (plan.forked() && existing != null) {
      throw new UsageException(
          "forks are for members started for the run; with --endpoints give runs");
    }
    cluster.check(plan.drivers());
    cluster.check(plan.machine());
    if (existing != null && !further) {
      notice(plan, existing).lines().forEach(line -> Verbosity.always(err()).println("# " + line));
    }
    if (dryRun) {
      DryRun.print(plan, spec.commandLine().getOut());
      return ExitCode.OK;
    }
    return run(plan, served);
  }

  /** Versions that stand in the profile as a list take turns as if they had been given here. */
  private void takeVersionsOfProfile() {
    List<String> versions = Profiles.versionsInTurn(file());
    if (versions.isEmpty() || overrides.stream().anyMatch(o -> o.startsWith(TurnOptions.VERSION))) {
      return;
    }
    boolean others = cluster.etcd().binaryGiven();
    String chosen = others ? versions.get(0) : String.join(",", versions);
    overrides = Stream.concat(overrides.stream(), Stream.of(TurnOptions.VERSION + chosen)).toList();
  }

  /**
   * Whether drivers are compared by what a request costs them. That differs from start to start, as
   * Java compiles the same program anew, so each repetition begins with a start unless somebody
   * asked for runs.
   */
  private boolean comparesDrivers(Plan plan) {
    return given().size() > 1
        && existing == null
        && plan.runs() > 1
        && runs == null
        && !plan.forked()
        && overrides.stream().noneMatch(override -> override.startsWith("runs="));
  }

  /** The drivers that the command line names, be it with {@code -p}. */
  private List<DriverKind> given() {
    try {
      List<DriverKind> kinds =
          Stream.concat(
                  drivers.stream(),
                  overrides.stream()
                      .filter(override -> override.startsWith("driver="))
                      .flatMap(o -> Stream.of(o.substring("driver=".length()).split(","))))
              .map(DriverKind::parse)
              .toList();
      if (kinds.size() > 1 && kinds.contains(DriverKind.LOOPBACK)) {
        throw new UsageException(
            "--driver: loopback sends nothing to any member, so it can only run alone");
      }
      return kinds;
    } catch (IllegalArgumentException e) {
      throw new UsageException("--driver: " + e.getMessage());
    }
  }

  private Plan plan(List<String> changes) throws ClusterException {
    ChosenProfile chosen = new ChosenProfile(file(), changes);
    chosen.set("runs", "--runs", Optional.ofNullable(runs).stream().toList());
    chosen.set("forks", "--forks", Optional.ofNullable(forks).stream().toList());
    chosen.set("slo", SloOption.NAME, slo);
    chosen.set("driver", "--driver", drivers);
    chosen.set("observe.metrics", "--no-metrics", noMetrics ? List.of("off") : List.of());
    chosen.set("observe.metrics-urls", "--metrics-urls", metricsUrls);
    chosen.set(cluster);
    if (cluster.existing()) {
      ExistingMembers there = chosen.ask(cluster, surroundings);
      existing = there;
      if (gentle()) {
        GentleLoad.overrides(overrides, there.size()).forEach(chosen::change);
        GentleLoad.fewerLeases(overrides, chosen.plan()).ifPresent(chosen::change);
      }
    }
    return chosen.plan();
  }

  private Path file() {
    return shipped().find(profile);
  }

  private ShippedProfiles shipped() {
    return new ShippedProfiles(surroundings.home());
  }

  /** Whether nobody has said what load an existing cluster is to get. */
  private boolean gentle() {
    return cluster.existing()
        && !cluster.safety().saturate()
        && !GentleLoad.isStated(overrides)
        && shipped().isUnchanged(file());
  }

  private LoadNotice notice(Plan plan, ExistingMembers there) {
    return new LoadNotice(plan, there.size(), there.members(), gentle(), cluster.keep());
  }

  private PrintWriter err() {
    return spec.commandLine().getErr();
  }

  private int run(Plan plan, Optional<InetSocketAddress> served)
      throws ClusterException, InterruptedException {
    PrintWriter err = spec.commandLine().getErr();
    Optional<Fork> fork = Fork.of(surroundings.environment());
    fork.ifPresent(of -> of.endWithParent(Thread.currentThread()));
    int before = fork.map(of -> of.repetition() - 1).orElse(0);
    boolean verbose = detail.full() || Verbosity.verbose(spec);
    Screen screen = verbose || Verbosity.quiet(spec) ? Screen.NONE : surroundings.screen();
    ProgressLine line = new ProgressLine(err, screen, surroundings.time(), plan, before);
    RunListener progress =
        verbose ? new Progress(err, surroundings.time(), plan, cluster.existing(), before) : line;
    RunSession session = new RunSession(surroundings, cluster, err, line::say);
    if (existing != null) {
      session.confirm();
    }
    return session.keeping(
        plan,
        fork.map(Fork::folder).orElse(options.out()),
        plan.source().name(),
        store -> {
          if (plan.forked() && fork.isEmpty()) {
            List<String> args = root().getParseResult().originalArgs();
            return finish(
                new ForkedRun(plan, store, surroundings.time(), args, line::say).run(), store);
          }
          Integer repetition = fork.map(Fork::repetition).orElse(null);
          Benchmark.End end =
              session.measure(
                  plan,
                  store,
                  progress,
                  served,
                  with -> new Benchmark(plan, with, repetition).run());
          line.erase();
          if (fork.isPresent()) {
            end.failed().ifPresent(err::println);
            store.finish(end.result());
            return code(end.result());
          }
          return finish(end, store);
        });
  }

  private CommandLine root() {
    CommandLine command = spec.commandLine();
    while (command.getParent() != null) {
      command = command.getParent();
    }
    return command;
  }

  private int finish(Benchmark.End end, ResultStore store) throws IOException {
    PrintWriter err = spec.commandLine().getErr();
    BenchResult result = end.result();
    if (result.scenarios().isEmpty()) {
      err.println(end.failed().orElse("interrupted before anything was measured"));
      return code(result);
    }
    Summary summary = Summary.of(result);
    SummaryOutput output = new SummaryOutput(surroundings.screen(), spec.commandLine().getOut());
    if (detail.full() && !json.asked()) {
      err.println();
      ReportFormats.byName("text").write(result, spec.commandLine().getOut());
    } else if (!json.asked()) {
      output.print(summary);
    }
    boolean written = KeptFormats.finish(result, store, err);
    LatestLink.pointTo(store.directory());
    if (json.asked()) {
      KeptResultJson.write(result, store.directory().toString(), spec.commandLine().getOut());
    } else if (!detail.full()) {
      output.printPlaces(summary, store.directory());
    }
    if (detail.full() || surroundings.screen().live() == null) {
      err.println("# Result: " + store.directory());
      err.println("# Report: " + store.directory().resolve(KeptFormats.PAGE));
    }
    end.failed().ifPresent(err::println);
    int code = code(result);
    if (code == ExitCode.OK) {
      code = SloOption.code(summary);
    }
    return written || code != ExitCode.OK ? code : ExitCode.FAILED;
  }

  /** What a result comes to. */
  static int code(BenchResult result) {
    return switch (result.status()) {
      case INTERRUPTED -> ExitCode.INTERRUPTED;
      case FAILED, PARTIAL -> ExitCode.FAILED;
      case COMPLETE -> result.valid() ? ExitCode.OK : ExitCode.INVALID;
    };
  }
}
