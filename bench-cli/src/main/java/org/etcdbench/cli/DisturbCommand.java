package org.etcdbench.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.disturb.Action;
import org.etcdbench.core.disturb.DisturbEvent;
import org.etcdbench.core.disturb.Script;
import org.etcdbench.core.observe.probe.LatencyLimit;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.DisturbStep;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.run.Benchmark;
import org.etcdbench.core.run.DisturbBenchmark;
import org.etcdbench.core.run.DisturbListener;
import org.etcdbench.core.run.DisturbPlan;
import org.etcdbench.core.run.ObserveBenchmark;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.report.digits.Amounts;
import org.etcdbench.report.format.DisturbJson;
import org.etcdbench.report.summary.DisturbAnswer;
import org.etcdbench.report.summary.DisturbAnswer.Standing;
import org.etcdbench.report.summary.Summary;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Changes or hurts a cluster under load, and says what clients notice. */
@Command(
    name = "disturb",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    description =
        "Adds, stops, kills or upgrades members of a cluster under load, and says what clients"
            + " notice, how long it takes, and whether a write is lost.",
    footer = {
      "",
      "Events: add-member, promote, remove, replace, move-leader, stop, kill, pause, resume, restart, cut-off,"
          + " reconnect, upgrade, defragment, compact, snapshot; then to whom: leader, follower or a name; then when:"
          + " after so long, so long after the event before (+10s), or caught-up.",
      "",
      "Examples:",
      "  etcd-bench disturb scale-out",
      "  etcd-bench disturb failures --event kill-leader@30s --event restart@+20s",
      "  etcd-bench disturb observe --endpoints http://10.0.0.1:2379 --observe",
      "  etcd-bench disturb failures --etcd-version 3.4.23 --event upgrade=3.5.16@30s",
      "",
      "Exit codes: 0 done, and no acknowledged write was lost; 1 failed, or an event could not be"
          + " carried out; 2 usage; 10 a write was lost, or a target missed; 130 interrupted."
    })
final class DisturbCommand implements Callable<Integer>, DisturbListener {
  private static final String EVENT = "--event";
  private static final String TIME = "--time";
  private static final String LEAST_DELAY = "100us";

  private final Surroundings surroundings;

  @Spec private CommandSpec spec;
  @Mixin private ProfileOptions options;
  @Mixin private ClusterOptions cluster;

  @Parameters(
      paramLabel = "PROFILE",
      completionCandidates = ShippedProfiles.Names.class,
      description =
          "A YAML file, or a built-in profile; all its loads run at once, each with a rate.")
  private Path profile;

  @Option(
      names = EVENT,
      paramLabel = "WHAT@WHEN",
      description =
          "What to do, instead of the profile's events, like kill-leader@30s; may be repeated.")
  private List<String> events = new ArrayList<>();

  @Option(
      names = "--observe",
      description =
          "With --endpoints: do nothing to the members, and say what clients notice while somebody"
              + " else does.")
  private boolean observe;

  @Option(
      names = TIME,
      paramLabel = "DURATION",
      defaultValue = "10m",
      description = "With --observe: for how long, unless Ctrl-C ends it. Default: 10m.")
  private String length;

  @Option(
      names = "--allow-quorum-loss",
      description = "Allow events after which too few members are left to write.")
  private boolean allowQuorumLoss;

  @Option(
      names = SloOption.NAME,
      paramLabel = SloOption.LABEL,
      description =
          "A target for the whole time, like 'put.p99<500ms'; exits with 10 if it is missed. May be"
              + " repeated.")
  private List<String> slo = new ArrayList<>();

  @Mixin private JsonOption json;

  private @Nullable ExistingMembers there;

  DisturbCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws ClusterException, InterruptedException {
    cluster.check(List.of());
    check();
    Duration watched = Options.read(TIME, () -> Durations.parse(length));
    Plan plan = plan(watched);
    if (observe) {
      return observe(plan, watched);
    }
    cluster.check(plan.drivers());
    DisturbPlan disturb = disturb(plan);
    say(
        disturb.script().events().size()
            + " events, about "
            + Clock.text(disturb.expected().plus(Duration.ofSeconds(15)))
            + " in all");
    return keeping(
        disturb.plan(),
        disturb.plan().source().name() + "-disturbed",
        session -> new DisturbBenchmark(disturb, session, this).run());
  }

  private void check() {
    if (cluster.docker()) {
      throw new UsageException(
          "only members that are started as processes on this machine are disturbed: leave out"
              + " --cluster docker");
    }
    if (cluster.existing() && !observe) {
      throw new UsageException(
          "nothing is done to an existing cluster; with --observe its clients are watched while you"
              + " change it");
    }
    if (observe && !cluster.existing()) {
      throw new UsageException("--observe watches an existing cluster: give --endpoints");
    }
    if (observe && !events.isEmpty()) {
      throw new UsageException("--observe does nothing to members: leave out " + EVENT);
    }
  }

  private Plan plan(Duration watched) throws ClusterException {
    ChosenProfile chosen =
        new ChosenProfile(
            new ShippedProfiles(surroundings.home()).find(profile), options.overrides());
    chosen.set("slo", SloOption.NAME, slo);
    events.forEach(event -> Options.read(EVENT, () -> DisturbEvent.parse(event)));
    chosen.set("events", EVENT, events);
    chosen.set(cluster);
    if (observe) {
      there = chosen.ask(cluster, surroundings);
      chosen.set("runs", 1);
      // what it will write is reckoned from these
      chosen.set("warmup.iterations", 0);
      chosen.set("measurement.iterations", 1);
      chosen.set("measurement.time", Durations.format(watched));
      chosen.set("iteration-limit", Durations.format(watched.plusMinutes(1)));
    }
    Plan plan = chosen.plan();
    boolean cuts =
        plan.source().script().stream().anyMatch(event -> event.startsWith(Action.CUT_OFF.label()));
    if (!cuts || !plan.machine().peerDelay().none()) {
      return plan;
    }
    // what members send each other then passes by us
    chosen.set("peer-delay", LEAST_DELAY);
    return chosen.plan();
  }

  private int observe(Plan plan, Duration watched) throws ClusterException, InterruptedException {
    ExistingMembers members = Objects.requireNonNull(there, "there is null");
    List<String> notice =
        new LoadNotice(plan, members.size(), members.members(), false, cluster.keep()).lines();
    // the last says when a run stops
    notice.subList(0, notice.size() - 1).stream()
        .map(line -> line.startsWith("Load: ") ? load(plan, watched) : line)
        .forEach(line -> Verbosity.always(spec.commandLine().getErr()).println("# " + line));
    String limits =
        plan.stopRules().latencies().stream()
            .map(LatencyLimit::toString)
            .collect(Collectors.joining(" or "));
    say(
        (limits.isEmpty()
                ? "Does not pause when other clients have to wait"
                : "Pauses while a separate read is too slow (" + limits + ")")
            + "; goes on when the leader changes; Ctrl-C ends it with its answer");
    session().confirm();
    return keeping(
        plan,
        plan.source().name(),
        session -> new ObserveBenchmark(plan, watched, session, this).run());
  }

  /** All tests run at once, beside the writes that are looked for afterwards. */
  private static String load(Plan plan, Duration watched) {
    double perSec =
        plan.scenarios().stream()
            .map(Scenario::load)
            .filter(OpenLoad.class::isInstance)
            .mapToDouble(load -> ((OpenLoad) load).warmupPerSec())
            .sum();
    return "Load: about "
        + Amounts.number(perSec)
        + " requests/s for up to "
        + Durations.format(watched);
  }

  private DisturbPlan disturb(Plan plan) throws InterruptedException {
    if (plan.source().script().isEmpty()) {
      throw new UsageException(
          "say what to do, like " + EVENT + " kill-leader@30s; it may be repeated");
    }
    try {
      Script script = Script.parse(plan.source().script());
      DisturbPlan unready = new DisturbPlan(plan, script, Map.of());
      script.check(plan.sizes().get(0), allowQuorumLoss);
      return new DisturbPlan(plan, script, binaries(unready.script()));
    } catch (IllegalArgumentException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  /** What upgrades need is there before anything begins. */
  private Map<String, Path> binaries(Script script) throws InterruptedException {
    Map<String, Path> binaries = new HashMap<>();
    for (DisturbEvent event : script.events()) {
      if (!event.version().isEmpty()) {
        EtcdOptions any = new EtcdOptions();
        binaries.put(
            event.version(),
            new LocalEtcd(surroundings, any).find(event.version(), this::say).path());
      }
    }
    return binaries;
  }

  private void say(String line) {
    spec.commandLine().getErr().println("# " + line);
    spec.commandLine().getErr().flush();
  }

  @Override
  public void loadStarted() {
    say("      the load runs");
  }

  @Override
  public void seen(SeenChange change) {
    say(DisturbAnswer.clock(change.atSeconds()) + "  " + change.what());
  }

  @Override
  public void paused(String why) {
    say("      the load is paused, to spare other clients: " + why);
  }

  @Override
  public void stepEnded(DisturbStep step) {
    say(
        DisturbAnswer.clock(step.atSeconds())
            + "  "
            + step.failed().map(why -> step.event() + " failed: " + why).orElse(step.what()));
  }

  @Override
  public void calm(Duration length) {
    say("      the load goes on for " + length.toSeconds() + " s");
  }

  @Override
  public void auditStarted() {
    say("Asking members for the writes that they had acknowledged");
  }

  private RunSession session() {
    return new RunSession(surroundings, cluster, spec.commandLine().getErr(), this::say);
  }

  private int keeping(Plan plan, String name, RunSession.Measuring measuring)
      throws ClusterException, InterruptedException {
    RunSession session = session();
    return session.keeping(
        plan,
        options.out(),
        name,
        store -> finish(session.measure(plan, store, new RunListener() {}, measuring), store));
  }

  private int finish(Benchmark.End end, ResultStore store) throws IOException {
    PrintWriter err = spec.commandLine().getErr();
    BenchResult result = end.result();
    boolean written = KeptFormats.finish(result, store, err);
    Optional<DisturbAnswer> answer = DisturbAnswer.of(result);
    PrintWriter to = spec.commandLine().getOut();
    if (json.asked()) {
      DisturbJson.write(result, to);
    } else {
      answer.ifPresent(known -> new SummaryOutput(surroundings.screen(), to).print(known));
    }
    to.flush();
    say("Result: " + store.directory());
    say("Report: " + store.directory().resolve(KeptFormats.PAGE));
    end.failed().ifPresent(err::println);
    int code = code(result, answer);
    return written || code != ExitCode.OK ? code : ExitCode.FAILED;
  }

  private static int code(BenchResult result, Optional<DisturbAnswer> answer) {
    if (result.status() == BenchResult.Status.INTERRUPTED) {
      return ExitCode.INTERRUPTED;
    }
    Standing standing = answer.map(DisturbAnswer::standing).orElse(Standing.PARTIAL);
    return switch (standing) {
      case LOST -> ExitCode.REGRESSION;
      case PARTIAL -> ExitCode.FAILED;
      case INVALID -> ExitCode.INVALID;
      case RESULT -> SloOption.code(Summary.of(result));
    };
  }
}
