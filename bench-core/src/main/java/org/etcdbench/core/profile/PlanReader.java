package org.etcdbench.core.profile;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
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
import org.etcdbench.core.scenario.setting.Values;
import org.jspecify.annotations.Nullable;

/** Reads the top level of a profile's tree. */
final class PlanReader {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]+");
  private static final Pattern VERSION =
      Pattern.compile("(?i:latest)|[vV]?\\d+(\\.\\d+){0,2}(-[A-Za-z0-9.]+)?");
  private static final Pattern ANY = Pattern.compile("(?s).*");
  private static final Pattern NOT_BLANK = Pattern.compile("\\S.*");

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
  Plan read(String text, List<ProfileOverride> overrides) throws ProfileException {
    String name = name();
    Axis<Integer> forks = forks();
    int runs = forks.over(top.single("runs", Bounds.RUNS)).only(Defaults.RUNS);
    Optional<SizeRuns> sizeRuns = sizeRuns(runs);
    FreshMembers fresh = freshMembers();
    long seed = top.single("seed", Values::whole).only(Defaults.SEED);
    double maxErrorPct =
        top.single("max-error-pct", Bounds.MAX_ERROR_PCT).only(Defaults.MAX_ERROR_PCT);
    GeneratorWarmupTime warmup =
        top.single("generator-warmup", GeneratorWarmupTime::parse)
            .only(GeneratorWarmupTime.DEFAULT);
    Duration limit =
        top.single("iteration-limit", Bounds.ITERATION_LIMIT).only(Defaults.ITERATION_LIMIT);
    Optional<RunGoal> goal = top.single("max-time", Bounds.MAX_TIME).plain().stream().findFirst();
    StopRules stopRules = stopRules();
    Axis<CpuShare> cpus = cpus(top);
    PeerDelay delay = delay(top);
    WhatIf whatIf = WhatIfReader.read(top);
    Pairing pairing = pairing(cpus);
    List<Slo> slo = top.list("slo", PlanReader::slo).plain();
    List<String> events = top.list("events", PlanReader::event).plain();
    Section etcd = top.inner("etcd", Keys.ETCD);
    String version = version(etcd);
    List<String> args = MemberSettings.withFlags(args(etcd), etcd);
    Map<String, String> env = MemberSettings.ENV.single(etcd);
    delay.tooLongFor(args).ifPresent(what -> top.report("peer-delay", what));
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
        warmup.longest(),
        limit,
        security,
        observed.orElseThrow(),
        stopRules,
        new MemberMachine(cpus.only(defaultShare(scenarios, pairing)), delay, pairing, whatIf),
        fresh,
        warmup.untilSteady(),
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
    List<String> given = overrides.stream().map(o -> Secrets.UNKNOWN.hidden(o.source())).toList();
    return new ProfileSource(
        name, Secrets.UNKNOWN.hidden(text), given, slo, events, goal, null, null, null, null, null);
  }

  private FreshMembers freshMembers() {
    return top.single("fresh-members", (key, value) -> FreshMembers.parse(value))
        .only(FreshMembers.TEST);
  }

  private Optional<SizeRuns> sizeRuns(int runs) {
    top.exclude("forks", "size-runs");
    Section counts = top.inner("size-runs", Keys.SIZE_RUNS);
    Axis<Integer> headline = counts.single("headline", Values::count);
    Axis<Integer> others = counts.single("others", Values::count);
    if (!top.has("size-runs") || headline.broken() || others.broken()) {
      return Optional.empty();
    }
    return counts.whole(
        () -> new SizeRuns(headline.only(runs), others.only(Math.min(runs, headline.only(runs)))));
  }

  private static String version(Section etcd) {
    String version =
        etcd.single(
                "version",
                Values.text(VERSION, "a full or partial version, like 3.5 or 3.5.12, or latest"))
            .only("");
    return version.equalsIgnoreCase("latest") ? "latest" : version.replaceFirst("^[vV]", "");
  }

  private Optional<ObserveSettings> observed() {
    Section observe = top.inner("observe", Keys.OBSERVE);
    boolean metrics = observe.single("metrics", Values::onOff).only(true);
    List<String> metricsUrls =
        observe.list("metrics-urls", Values.text(NOT_BLANK, "a URL, or member=URL")).plain();
    return observe.whole(() -> new ObserveSettings(metrics, metricsUrls));
  }

  /** Reads {@code forks}, the alternative to {@code runs} with one process per run. */
  private Axis<Integer> forks() {
    top.exclude("runs", "forks");
    top.exclude("max-time", "forks");
    return top.single("forks", Bounds.RUNS);
  }

  private Pairing pairing(Axis<CpuShare> cpus) {
    Pairing pairing =
        top.single("pairing", (key, value) -> Pairing.parse(value)).only(Pairing.SIMULTANEOUS);
    if (pairing == Pairing.SIDE_BY_SIDE
        && cpus.only(CpuShare.Rule.SHARED) != CpuShare.Rule.SHARED) {
      top.report(
          "member-cpus",
          "pairing: side-by-side assigns the CPUs itself; remove member-cpus, or set pairing: alternating");
    }
    return pairing;
  }

  /** Gives members equal CPU shares when comparing sizes, and no CPU limit otherwise. */
  private static CpuShare defaultShare(List<Scenario> scenarios, Pairing pairing) {
    long sizes = scenarios.stream().map(Scenario::members).distinct().count();
    return sizes > 1 && pairing != Pairing.SIDE_BY_SIDE
        ? CpuShare.Rule.EQUAL
        : CpuShare.Rule.SHARED;
  }

  /** Reads the CPU share of managed members. */
  static Axis<CpuShare> cpus(Section top) {
    return top.single("member-cpus", (name, value) -> CpuShare.parse(value));
  }

  /** Reads the simulated network delay between managed members. */
  static PeerDelay delay(Section top) {
    Duration roundTrip = top.single("peer-delay", PlanReader::delay).only(Duration.ZERO);
    Duration jitter = top.single("peer-jitter", PlanReader::delay).only(Duration.ZERO);
    return top.whole(() -> new PeerDelay(roundTrip, jitter)).orElse(PeerDelay.NONE);
  }

  private static Duration delay(String name, String text) {
    try {
      return PeerDelay.parseTime(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
    }
  }

  /** Validates each stop rule at its own location, then the rules in combination. */
  private StopRules stopRules() {
    Axis<String> given =
        top.axis(
            "stop-if",
            (name, text) -> {
              var unused = StopRules.parse(List.of(text));
              return text;
            });
    return given.given() && !given.broken()
        ? top.whole(() -> StopRules.parse(given.plain())).orElse(StopRules.DEFAULT)
        : StopRules.DEFAULT;
  }

  private static String event(String name, String text) {
    try {
      return DisturbEvent.parse(text).text();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
    }
  }

  private static Slo slo(String name, String text) {
    try {
      return Slo.parse(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
    }
  }

  /** Reads the extra etcd arguments for managed members. */
  static List<String> args(Section etcd) {
    return etcd.list("args", Values.text(NOT_BLANK, "an etcd argument")).plain();
  }

  /** Reads the TLS and authentication settings for managed members. */
  static EtcdSecurity security(Section etcd) {
    return new EtcdSecurity(
        etcd.single("tls", Values::flag).only(false),
        etcd.single("auth", Values::flag).only(false));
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
    if (!top.has("name") && !NAME.matcher(own).matches()) {
      problems.add(
          SourceLocation.of(file),
          "the file name '"
              + own
              + "' is not a valid result name (use only letters, digits, '_' and '-'); set name: in the profile");
    }
    top.single("description", Values.text(ANY, "text"));
    return top.single("name", Values.text(NAME, "letters, digits, '_' and '-'")).only(own);
  }

  /** Returns the base name, with dashes for whitespace, which result names cannot contain. */
  private String fileName() {
    Path last = Path.of(file).getFileName();
    String base = last == null ? "" : last.toString();
    int dot = base.lastIndexOf('.');
    return (dot > 0 ? base.substring(0, dot) : base).strip().replaceAll("\\s+", "-");
  }
}
