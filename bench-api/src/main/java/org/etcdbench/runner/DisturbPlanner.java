package org.etcdbench.runner;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.cluster.binary.PlannedBinary;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.disturb.DisturbBenchmark;
import org.etcdbench.core.disturb.DisturbPlan;
import org.etcdbench.core.disturb.ScriptKind;
import org.etcdbench.core.plan.Action;
import org.etcdbench.core.plan.DisturbEvent;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.Script;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.EtcdArgs;
import org.etcdbench.core.scenario.setting.Settings;

/** Plans a script of events, and checks it against the etcd versions that will run it. */
record DisturbPlanner(Planning planning, ScriptKind kind, boolean allowQuorumLoss) {

  /** The smallest delay that routes peer traffic through the relay, where it can be cut. */
  private static final ProfileOverride MIN_PEER_DELAY =
      ProfileOverride.of(Settings.PEER_DELAY.key(), List.of("100us"));

  /** Starting and stopping the members of a disturbed cluster, and the audit. */
  private static final Duration DISTURB_OVERHEAD = Duration.ofSeconds(15);

  /** The oldest patches from which etcd's guides allow an upgrade to the next minor version. */
  private static final List<Release> OLDEST_UPGRADABLE =
      List.of(new Release(5, 32), new Release(6, 11));

  /** The minor and patch number of an etcd 3 release. */
  record Release(int minor, int patch) {

    static Release of(String version) {
      String[] numbers = version.split("\\D", -1);
      return new Release(Integer.parseInt(numbers[1]), Integer.parseInt(numbers[2]));
    }

    /**
     * Whether this release adds members while a voter is down ({@code mayAddMember} in server.go).
     */
    boolean addsWhileVoterIsDown() {
      return minor > 6 || (minor == 6 && patch >= 11) || (minor == 5 && patch >= 30);
    }
  }

  static DisturbPlanner ofStorage(Planning planning) {
    return new DisturbPlanner(planning, ScriptKind.STORAGE, /* allowQuorumLoss= */ false);
  }

  static Script script(Plan plan) {
    if (plan.source().script().isEmpty()) {
      throw new RunRefusedException("specify at least one event, such as --event kill-leader@30s");
    }
    return RunRefusedException.checked(() -> Script.parse(plan.source().script()));
  }

  /** Returns a plan's CPU demand, including the members that its events add. */
  static CpuDemand cpuDemand(Plan plan) {
    CpuDemand demand = plan.cpuDemand();
    if (plan.source().script().isEmpty()) {
      return demand;
    }
    int peak = peakSize(script(plan), demand.largest());
    return new CpuDemand(demand.asked(), List.of(peak), demand.saturates(), demand.pairing());
  }

  /** The most members at any time. A replacement starts after the old member has ended. */
  static int peakSize(Script script, int members) {
    int size = members;
    int peak = members;
    for (DisturbEvent event : script.events()) {
      if (event.action() == Action.ADD) {
        size++;
      } else if (event.action() == Action.REMOVE) {
        size--;
      }
      peak = Math.max(peak, size);
    }
    return peak;
  }

  Planned plan() throws ClusterException, InterruptedException {
    Site site = planning.options().site();
    if (site.processEtcd().isEmpty()) {
      throw new RunRefusedException(
          "events require members that run as processes, locally or over SSH; remove --cluster docker");
    }
    RunProfile profile = planning.profile();
    if (planning.read(profile).forked()) {
      // the results of several processes could not be merged
      profile = profile.without(Settings.FORKS).with(Settings.RUNS, 1);
    }
    Plan plan = planning.read(profile).withoutSizeRuns();
    if (script(plan).has(Action.CUT_OFF) && plan.machine().peerDelay().none()) {
      plan = planning.read(profile.without(Settings.PEER_DELAY).with(MIN_PEER_DELAY));
    }
    List<String> warnings = new ArrayList<>();
    DisturbPlan disturb = check(plan, warnings::add);
    return planning.checked(
        Planned.managed(
            List.of(new Job(kind.resultName(plan), plan, site)),
            disturb.expected().plus(DISTURB_OVERHEAD),
            warnings,
            (sessions, listener) ->
                List.of(new DisturbBenchmark(disturb, sessions.get(0), listener.events()).run())));
  }

  /** Checks a plan, and finds the binaries of its upgrades. */
  DisturbPlan check(Plan plan, Consumer<String> warnings)
      throws ClusterException, InterruptedException {
    Site site = planning.options().site();
    ClusterFactory clusters = planning.clusters();
    Script script = script(plan);
    int members = plan.sizes().get(0);
    // mistakes that do not depend on the version are reported before any download
    RunRefusedException.checked(() -> kind.plan(plan, script, Map.of()));
    checkQuorum(script, members, new Script.JoinRules(Integer.MAX_VALUE, true));
    if (script.has(Action.CUT_OFF)) {
      RunRefusedException.unless(LocalClusters::requireCutOff);
    }
    if (script.has(Action.STALL)) {
      requireSyncs(plan);
      clusters.requireStalls(plan, site);
    }
    if (kind == ScriptKind.IMPACT) {
      FewConnections.warning(plan, members).ifPresent(warnings);
    }
    PlannedBinary initial =
        clusters.planned(site.processEtcd().orElseThrow(), plan, planning.progress());
    if (initial.file().isPresent()) {
      requireArguments(
          initial.file().get(),
          plan.etcdArgs(),
          "correct the flag, or choose a version that has it with --etcd-version");
    }
    Optional<String> version = initial.version();
    boolean auth = plan.security().auth() || site.security().auth();
    boolean addsWhileDown = mayAddWhileVoterIsDown(version);
    Map<String, Path> binaries = new HashMap<>();
    for (DisturbEvent event : script.events()) {
      if (event.action() == Action.UPGRADE) {
        PlannedBinary target = clusters.plannedUpgrade(event.version(), planning.progress());
        if (version.isPresent() && target.version().isPresent()) {
          checkUpgrade(event, version.get(), target.version().get(), auth).ifPresent(warnings);
        }
        if (target.file().isPresent()) {
          requireArguments(
              target.file().get(),
              plan.etcdArgs(),
              "for event " + event.text() + ", use flags that both versions have");
          binaries.put(event.version(), target.file().get().path());
        }
        if (version.isEmpty() || target.file().isEmpty()) {
          warnings.accept(
              "event " + event.text() + " is not fully checked until etcd is downloaded");
        }
        version = target.version();
        addsWhileDown |= mayAddWhileVoterIsDown(version);
      }
    }
    checkQuorum(script, members, joinRules(new EtcdArgs(plan.etcdArgs()), addsWhileDown));
    return kind.plan(plan, script, binaries);
  }

  /** A dry run that cannot tell the version must not refuse what the real run would accept. */
  private static boolean mayAddWhileVoterIsDown(Optional<String> version) {
    return version.map(Release::of).map(Release::addsWhileVoterIsDown).orElse(true);
  }

  /** A flag without a value is true, and the false values are those of Go's {@code ParseBool}. */
  private static void requireSyncs(Plan plan) {
    Optional<String> noSyncs =
        new EtcdArgs(plan.etcdArgs())
            .last("unsafe-no-fsync")
            .or(() -> Optional.ofNullable(plan.etcdEnv().get("ETCD_UNSAFE_NO_FSYNC")));
    if (noSyncs.filter(value -> !value.matches("(?i)0|f|false")).isPresent()) {
      throw new RunRefusedException(
          "a stall holds disk syncs, but members with --unsafe-no-fsync do not sync their writes; remove that setting from etcd.args, etcd.flags or etcd.env, or use pause instead of stall");
    }
  }

  private void checkQuorum(Script script, int members, Script.JoinRules rules) {
    try {
      script.check(members, allowQuorumLoss, rules);
    } catch (IllegalArgumentException e) {
      throw RunRefusedException.because(e);
    }
  }

  /** {@code --max-learners} exists from etcd 3.6. Earlier versions allow one learner. */
  static Script.JoinRules joinRules(EtcdArgs args, boolean addsWhileVoterIsDown) {
    int maxLearners =
        args.last("max-learners")
            .filter(text -> text.matches("\\d{1,9}"))
            .map(Integer::parseInt)
            .orElse(1);
    boolean unchecked =
        args.last("strict-reconfig-check").filter("false"::equalsIgnoreCase).isPresent();
    return new Script.JoinRules(maxLearners, addsWhileVoterIsDown || unchecked);
  }

  /** Refuses an upgrade that etcd does not support, and returns a warning for a risky one. */
  static Optional<String> checkUpgrade(DisturbEvent event, String from, String to, boolean auth) {
    Release running = Release.of(from);
    int steps = Release.of(to).minor() - running.minor();
    if (steps < 0) {
      throw new RunRefusedException(
          "event "
              + event.text()
              + ": members cannot be downgraded from etcd "
              + from
              + " to "
              + to
              + " by a restart; start with the older version, using --etcd-version");
    }
    if (steps > 1) {
      throw new RunRefusedException(
          "event "
              + event.text()
              + ": etcd upgrades one minor version at a time; upgrade from "
              + from
              + " to 3."
              + (running.minor() + 1)
              + " first");
    }
    if (steps == 1 && running.minor() == 4 && auth) {
      throw new RunRefusedException(
          "event "
              + event.text()
              + ": etcd does not support a rolling upgrade from 3.4 with authentication, because 3.5 changed its WAL entries; remove --auth or etcd.auth, or start with 3.5");
    }
    return OLDEST_UPGRADABLE.stream()
        .filter(oldest -> steps == 1 && oldest.minor() == running.minor())
        .filter(oldest -> running.patch() < oldest.patch())
        .findFirst()
        .map(
            oldest ->
                "etcd's upgrade guide requires 3."
                    + oldest.minor()
                    + "."
                    + oldest.patch()
                    + " or later before an upgrade to 3."
                    + (oldest.minor() + 1)
                    + ", and the members run "
                    + from);
  }

  /** The join rules are read from the flags, so every version of a script must accept them. */
  private void requireArguments(EtcdBinary etcd, List<String> args, String remedy)
      throws InterruptedException {
    Optional<String> rejection =
        LocalEtcd.binaries(planning.options().environment(), planning.progress())
            .rejection(etcd, args);
    if (rejection.isPresent()) {
      throw new RunRefusedException(
          "etcd "
              + etcd.version()
              + " does not accept etcd.args ("
              + rejection.get()
              + "); "
              + remedy);
    }
  }
}
