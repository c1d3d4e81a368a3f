package org.etcdbench.core.profile;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.access.Secrets;
import org.etcdbench.core.plan.DisturbEvent;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.core.plan.ExpectedRate;
import org.etcdbench.core.plan.FreshMembers;
import org.etcdbench.core.plan.ObserveSettings;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.SizeRuns;
import org.etcdbench.core.plan.StopRules;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.DatabaseQuota;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.MemberMachine;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ShortestLease;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.scenario.WhatIf;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.scenario.setting.Values;
import org.jspecify.annotations.Nullable;

/** Reads the top level of a profile's tree. */
final class PlanReader {
  /** If JIT compilation has not finished by this time, a longer warm-up will not help. */
  private static final Duration STEADY_WARMUP_LIMIT = Duration.ofSeconds(20);

  private final String file;
  private final Section top;
  private final MemberNames names;
  private final Problems problems;

  PlanReader(String file, MapNode root, MemberNames names, Problems problems) {
    this.file = file;
    this.top = Section.of(root, Keys.TOP, problems);
    this.names = names;
    this.problems = problems;
  }

  /** Builds the plan, or throws with all problems collected so far. */
  Plan read(String text, List<ProfileOverride> overrides) {
    String name = name();
    Axis<Integer> forks = top.read(Settings.FORKS);
    int runs = forks.only(top.value(Settings.RUNS));
    Optional<SizeRuns> sizeRuns = sizeRuns(runs);
    String fresh = top.value(Settings.FRESH_MEMBERS);
    long seed = top.value(Settings.SEED);
    double maxErrorPct = top.value(Settings.MAX_ERROR_PCT);
    Optional<Duration> fixedWarmup = top.value(Settings.GENERATOR_WARMUP);
    Duration limit = top.value(Settings.ITERATION_LIMIT);
    Optional<RunGoal> goal = top.read(Settings.MAX_TIME, time -> new RunGoal(null, time)).first();
    StopRules stopRules = stopRules();
    Axis<CpuShare> cpus = top.read(Settings.MEMBER_CPUS);
    PeerDelay delay = delay(top);
    WhatIf whatIf = WhatIfReader.read(top);
    Pairing pairing = pairing(cpus);
    List<Slo> slo = top.read(Settings.SLO).plain();
    List<String> events = top.read(Settings.SCRIPT, PlanReader::event).plain();
    Section etcd = top.inner(NestedSettings.ETCD);
    String version = version(etcd);
    List<String> args = MemberSettings.withFlags(etcd.read(NestedSettings.ETCD_ARGS).plain(), etcd);
    Map<String, String> env = MemberSettings.ENV.single(etcd);
    delay.tooLongFor(args).ifPresent(what -> top.report(Settings.PEER_DELAY, what));
    EtcdSecurity security = security(etcd);
    // Only validates the access settings, so that all problems are reported together.
    AccessReader.read(top);
    Optional<ObserveSettings> observed = observed();
    ScenarioEntries rows = ScenarioEntries.read(top, names, ShortestLease.of(args), problems);
    problems.throwIfAny();
    List<Scenario> scenarios = rows.scenarios(seed, !overrides.isEmpty());
    checkLimit(scenarios, limit);
    WhatIfReader.check(top, whatIf, scenarios, delay, args);
    checkDrivers(scenarios, security, !version.isEmpty() || !args.isEmpty() || !env.isEmpty());
    problems.throwIfAny();
    return new Plan(
        source(name, text, overrides, slo, events, goal.orElse(null)),
        scenarios,
        runs,
        version,
        DatabaseQuota.fit(args, scenarios),
        maxErrorPct,
        fixedWarmup.orElse(STEADY_WARMUP_LIMIT),
        limit,
        security,
        observed.orElseThrow(),
        stopRules,
        new MemberMachine(cpus.only(defaultShare(scenarios, pairing)), delay, pairing, whatIf),
        FreshMembers.valueOf(fresh.toUpperCase(Locale.ROOT)),
        fixedWarmup.isEmpty(),
        forks.given(),
        env,
        sizeRuns.orElse(null),
        null);
  }

  /** Redacts secrets, because the profile's text and overrides are saved in the result. */
  private static ProfileSource source(
      String name,
      String text,
      List<ProfileOverride> overrides,
      List<Slo> slo,
      List<String> events,
      @Nullable RunGoal goal) {
    List<String> given = overrides.stream().map(o -> Secrets.hiddenInOverride(o.source())).toList();
    return new ProfileSource(
        name,
        ProfileSecrets.hiddenIn(text),
        given,
        slo,
        events,
        goal,
        null,
        null,
        null,
        null,
        null);
  }

  private Optional<SizeRuns> sizeRuns(int runs) {
    Section counts = top.inner(NestedSettings.SIZE_RUNS);
    Axis<Integer> headline = counts.read(NestedSettings.SIZE_RUNS_HEADLINE);
    Axis<Integer> others = counts.read(NestedSettings.SIZE_RUNS_OTHERS);
    if (!top.has(NestedSettings.SIZE_RUNS) || headline.broken() || others.broken()) {
      return Optional.empty();
    }
    return counts.whole(
        () -> new SizeRuns(headline.only(runs), others.only(Math.min(runs, headline.only(runs)))));
  }

  private static String version(Section etcd) {
    String version = etcd.read(NestedSettings.ETCD_VERSION).only("");
    return version.equalsIgnoreCase("latest") ? "latest" : version.replaceFirst("^[vV]", "");
  }

  private Optional<ObserveSettings> observed() {
    Section observe = top.inner(NestedSettings.OBSERVE);
    boolean metrics = observe.value(NestedSettings.OBSERVE_METRICS);
    List<String> metricsUrls = observe.read(NestedSettings.OBSERVE_METRICS_URLS).plain();
    return observe.whole(() -> new ObserveSettings(metrics, metricsUrls));
  }

  private Pairing pairing(Axis<CpuShare> cpus) {
    Pairing pairing = top.value(Settings.PAIRING);
    if (pairing == Pairing.SIDE_BY_SIDE
        && cpus.only(CpuShare.Rule.SHARED) != CpuShare.Rule.SHARED) {
      top.report(
          Settings.MEMBER_CPUS,
          "pairing: side-by-side assigns the CPUs itself; remove member-cpus, or set pairing: alternating");
    }
    return pairing;
  }

  /** Gives members equal CPU shares when comparing sizes, and no CPU limit otherwise. */
  private static CpuShare defaultShare(List<Scenario> scenarios, Pairing pairing) {
    long sizes = scenarios.stream().map(Scenario::members).distinct().count();
    return sizes > 1 && pairing != Pairing.SIDE_BY_SIDE
        ? CpuShare.Rule.EQUAL
        : Settings.MEMBER_CPUS.defaultValue();
  }

  /** Reads the simulated network delay between managed members. */
  static PeerDelay delay(Section top) {
    Duration roundTrip = top.value(Settings.PEER_DELAY);
    Duration jitter = top.value(Settings.PEER_JITTER);
    return top.whole(() -> new PeerDelay(roundTrip, jitter)).orElse(PeerDelay.NONE);
  }

  /** Validates each stop rule at its own location, then the rules in combination. */
  private StopRules stopRules() {
    Axis<String> given =
        top.axis(
            Settings.STOP_IF.name(),
            (name, text) -> {
              var unused = StopRules.parse(List.of(text));
              return text;
            });
    return given.given() && !given.broken()
        ? top.whole(() -> StopRules.parse(given.plain())).orElse(StopRules.DEFAULT)
        : StopRules.DEFAULT;
  }

  private static String event(String text) {
    return Values.named(DisturbEvent::parse).parse(Settings.SCRIPT.key(), text).text();
  }

  /** Reads the TLS and authentication settings for managed members. */
  static EtcdSecurity security(Section etcd) {
    return new EtcdSecurity(
        etcd.value(NestedSettings.ETCD_TLS), etcd.value(NestedSettings.ETCD_AUTH));
  }

  /** Rejects timed iterations that the iteration limit would always cut short. */
  private void checkLimit(List<Scenario> scenarios, Duration limit) {
    scenarios.stream()
        .flatMap(PlanReader::knownTimes)
        .filter(duration -> duration.compareTo(limit) >= 0)
        .max(Comparator.naturalOrder())
        .ifPresent(
            longest ->
                problems.add(
                    SourceLocation.of(file),
                    "iteration-limit must be longer than the longest iteration, "
                        + Durations.format(longest)
                        + ", got: "
                        + Durations.format(limit)));
  }

  /** Returns the iteration durations that do not depend on cluster speed. */
  private static Stream<Duration> knownTimes(Scenario scenario) {
    Stream<Duration> times =
        Stream.of(scenario.warmup(), scenario.measurement())
            .map(Iterations::length)
            .filter(IterationLength.Time.class::isInstance)
            .map(length -> ((IterationLength.Time) length).duration());
    boolean atARate =
        scenario.load() instanceof OpenLoad
            && scenario.warmup().length() instanceof IterationLength.Requests;
    return atARate ? Stream.concat(times, Stream.of(ExpectedRate.warmupTime(scenario))) : times;
  }

  /** Rejects combining the loopback driver with anything that needs etcd. */
  private void checkDrivers(
      List<Scenario> scenarios, EtcdSecurity security, boolean configuresEtcd) {
    List<DriverKind> drivers = scenarios.stream().map(Scenario::driver).distinct().toList();
    if (!drivers.contains(DriverKind.LOOPBACK)) {
      return;
    }
    if (drivers.size() > 1) {
      problems.add(
          SourceLocation.of(file),
          "the loopback driver does not connect to etcd, so it cannot be combined with other drivers");
    }
    if (!security.equals(EtcdSecurity.NONE)) {
      problems.add(
          SourceLocation.of(file),
          "the loopback driver does not connect to etcd, so etcd.tls and etcd.auth must be false");
    }
    if (scenarios.stream().anyMatch(scenario -> scenario.stored().isPresent())) {
      problems.add(
          SourceLocation.of(file), "the loopback driver does not connect to etcd; remove db-size");
    }
    if (configuresEtcd) {
      problems.add(
          SourceLocation.of(file),
          "the loopback driver does not connect to etcd; remove etcd.version, etcd.args, etcd.flags and etcd.env");
    }
  }

  private String name() {
    String own = fileName();
    if (!top.has(Settings.NAME) && !Settings.PROFILE_NAME.matcher(own).matches()) {
      problems.add(
          SourceLocation.of(file),
          "the file name '"
              + own
              + "' is not a valid result name (use only letters, digits, '_' and '-'); set name: in the profile");
    }
    top.read(Settings.DESCRIPTION);
    return top.read(Settings.NAME).only(own);
  }

  /** Returns the base name, with dashes for whitespace, which result names cannot contain. */
  private String fileName() {
    Path last = Path.of(file).getFileName();
    String base = last == null ? "" : last.toString();
    int dot = base.lastIndexOf('.');
    return (dot > 0 ? base.substring(0, dot) : base).strip().replaceAll("\\s+", "-");
  }
}
