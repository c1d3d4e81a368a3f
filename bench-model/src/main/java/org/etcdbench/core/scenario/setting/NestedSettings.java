package org.etcdbench.core.scenario.setting;

import static org.etcdbench.core.scenario.setting.RunKind.CAPACITY;
import static org.etcdbench.core.scenario.setting.RunKind.COMPARISON;
import static org.etcdbench.core.scenario.setting.RunKind.EVENTS;
import static org.etcdbench.core.scenario.setting.RunKind.MANAGED_MEMBERS;
import static org.etcdbench.core.scenario.setting.RunKind.NO_SIZE_COMPARISON;
import static org.etcdbench.core.scenario.setting.RunKind.OBSERVATION;
import static org.etcdbench.core.scenario.setting.RunKind.PRECISION;
import static org.etcdbench.core.scenario.setting.RunKind.TIME_LIMIT;
import static org.etcdbench.core.scenario.setting.ValueTypes.CUSTOM_MAP;
import static org.etcdbench.core.scenario.setting.ValueTypes.DURATION;
import static org.etcdbench.core.scenario.setting.ValueTypes.FLAG;
import static org.etcdbench.core.scenario.setting.ValueTypes.MAP;
import static org.etcdbench.core.scenario.setting.ValueTypes.REQUEST_RATE;
import static org.etcdbench.core.scenario.setting.ValueTypes.TEXT;
import static org.etcdbench.core.scenario.setting.ValueTypes.atLeast;
import static org.etcdbench.core.scenario.setting.ValueTypes.count;
import static org.etcdbench.core.scenario.setting.ValueTypes.name;
import static org.etcdbench.core.scenario.setting.ValueTypes.notBlank;
import static org.etcdbench.core.scenario.setting.ValueTypes.oneOf;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Identifiers;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.setting.Setting.Scope;
import org.etcdbench.core.scenario.setting.ValueType.Syntax;

/**
 * Declares the settings that are maps or lists of maps, each followed by its entries. {@link
 * Settings} gives them their place in the order.
 */
public final class NestedSettings {
  private static final String INHERITED = "the scenario's value";

  private static final ValueType<Duration> ITERATION_TIME =
      DURATION.checkedBy(IterationLength.Time::new);
  private static final ValueType<Long> REQUESTS =
      atLeast(1).parsedBy(Values::whole).checkedBy(v -> new IterationLength.Requests(v, false));
  private static final ValueType<Double> RATES = Syntax.CUSTOM.parsedBy(REQUEST_RATE.parser());
  private static final ValueType<PerNode> PER_NODE = Syntax.NUMBER_OR_TEXT.parsedBy(PerNode::parse);
  private static final ValueType<Integer> SIZE_RUN_COUNT =
      count(1, Settings.MAX_RUNS).parsedBy(Values::count);
  private static final ValueType<String> NOT_BLANK = notBlank("a non-blank string");
  private static final ValueParser<String> VERSIONS =
      Values.text(
          Pattern.compile("(?i:latest)|[vV]?\\d+(\\.\\d+){0,2}(-[A-Za-z0-9.]+)?"),
          "a full or partial version, like 3.5 or 3.5.12, or latest");

  public static final Setting<String> EXISTING_KEYS =
      new Setting<>("existing-keys", Scope.SCENARIO, MAP)
          .describedAs(
              "Map that names keys of an existing cluster, which `range`, `list`, `list-all`, `keys` and `count` then read instead of generated keys. A profile with only such tests writes nothing. Requires `--endpoints`. Example: `existing-keys: { prefix: /registry/pods/ }`.")
          .fileOnly()
          .inColumn(ScenarioKey.KEY_SET);
  public static final Setting<String> EXISTING_KEY =
      EXISTING_KEYS
          .entry("key", TEXT)
          .describedAs(
              "The key to read, or the first key of a range. It need not exist. Cannot be combined with `existing-keys.prefix`. Example: `existing-keys: { key: foo }`.")
          .excludes("prefix");
  public static final Setting<String> EXISTING_END =
      EXISTING_KEYS
          .entry("end", TEXT)
          .describedAs(
              "The exclusive end of the range that starts at `existing-keys.key`. Example: `existing-keys: { key: a, end: b }`.");
  public static final Setting<String> EXISTING_PREFIX =
      EXISTING_KEYS
          .entry("prefix", TEXT)
          .describedAs(
              "Reads all keys that start with this text, or every key if it is empty. Example: `existing-keys: { prefix: /app/ }`.");

  public static final Setting<String> WARMUP =
      new Setting<>("warmup", Scope.SCENARIO, MAP)
          .describedAs(
              "Map that defines the warm-up iterations at the start of each run. They do not count toward the result. A scenario's map is merged with the top-level map key by key. Example: `warmup: { time: 5s }`.")
          .ifAbsent("1 iteration of 2 s")
          .usedIf((test, entry) -> ScenarioValues.warmsUp(test))
          .inFingerprint(test -> Optional.of(Identifiers.of(test.warmup())))
          .onlyFor("tests other than takeover")
          .ignoredBy(CAPACITY, EVENTS, OBSERVATION);
  public static final Setting<Integer> WARMUP_ITERATIONS =
      WARMUP
          .entry("iterations", iterations(0, ScenarioBuilder::warmup))
          .describedAs("Number of warm-up iterations, {range}. Must be 1 with `gate: steady`.")
          .byDefault(1);
  public static final Setting<Duration> WARMUP_TIME =
      WARMUP
          .entry("time", ITERATION_TIME)
          .describedAs(
              "Duration of each warm-up iteration, at least `10ms`. Cannot be combined with `warmup.requests`.")
          .byDefault("2s")
          .excludes("requests")
          .displaces("gate", "window", "limit");
  public static final Setting<Long> WARMUP_REQUESTS =
      WARMUP
          .entry("requests", REQUESTS)
          .describedAs(
              "Number of requests in each warm-up iteration, 1..10¹², as an alternative to `warmup.time`. Example: `warmup: { requests: 1000 }`.")
          .excludes("time")
          .displaces("gate", "window", "limit");
  public static final Setting<String> WARMUP_GATE =
      WARMUP
          .entry("gate", oneOf(List.of("time", "requests", "steady"), word -> word))
          .describedAs(
              "Condition that ends the warm-up: {keywords}. With `steady`, the warm-up continues until throughput and response time have settled, and `measurement.time` must be at least `10s`. Example: `warmup: { gate: steady }`.")
          .ifAbsent("`time`, or `requests` if `warmup.requests` is set")
          .displaces("time", "requests");
  public static final Setting<Duration> WARMUP_WINDOW =
      WARMUP
          .entry("window", DURATION)
          .describedAs(
              "How long throughput and response time must remain steady, `10s`..`1h` in whole seconds. Requires `gate: steady`. Example: `warmup: { gate: steady, window: 30s }`.")
          .byDefault("60s");
  public static final Setting<Duration> WARMUP_LIMIT =
      WARMUP
          .entry("limit", DURATION)
          .describedAs(
              "Maximum time to wait for a steady state. Must be at least 5 s longer than `warmup.window`. Requires `gate: steady`. Example: `warmup: { gate: steady, limit: 5m }`.")
          .byDefault("10m");

  public static final Setting<String> MEASUREMENT =
      new Setting<>("measurement", Scope.SCENARIO, MAP)
          .describedAs(
              "Map that defines the measured iterations of each run. A scenario's map is merged with the top-level map key by key. The warm-up and measurement of one run may last at most 6 hours in total. To measure for longer, increase `runs`. Example: `measurement: { iterations: 1, time: 10s }`.")
          .ifAbsent("3 iterations of 5 s")
          .usedIf(ScenarioValues::measuresBy)
          .inFingerprint(test -> Optional.of(Identifiers.of(test.measurement())))
          .onlyFor("tests whose length is not set by phases or by an expiry")
          .ignoredBy(CAPACITY, EVENTS, OBSERVATION);
  public static final Setting<Integer> MEASUREMENT_ITERATIONS =
      MEASUREMENT
          .entry("iterations", iterations(1, ScenarioBuilder::measurement))
          .describedAs("Number of measured iterations, {range}.")
          .byDefault(3)
          .orByDefault(1, Operation::endsLeasesAtOnce, "for `expiry`");
  public static final Setting<Duration> MEASUREMENT_TIME =
      MEASUREMENT
          .entry("time", ITERATION_TIME)
          .describedAs(
              "Duration of each measured iteration, at least `10ms`. Cannot be combined with `measurement.requests`. Example: `measurement: { time: 1500ms }`.")
          .byDefault("5s")
          .excludes("requests", "total");
  public static final Setting<Long> MEASUREMENT_REQUESTS =
      MEASUREMENT
          .entry("requests", REQUESTS)
          .describedAs(
              "Number of requests in each measured iteration, 1..10¹², as an alternative to `measurement.time`. Applies only to closed loads. Example: `measurement: { requests: 10_000 }`.")
          .excludes("time", "total");
  public static final Setting<Long> MEASUREMENT_TOTAL =
      MEASUREMENT
          .entry("total", REQUESTS)
          .describedAs(
              "Like `measurement.requests`, but no other request is sent, so the start and the end of the load are measured too, as in etcd's `benchmark`. Example: `measurement: { total: 10_000 }`.")
          .excludes("time", "requests");

  public static final Setting<String> PHASES =
      new Setting<>("phases", Scope.SCENARIO, CUSTOM_MAP)
          .describedAs(
              "List of up to 1000 consecutive phases of an open load. Each phase is reported as one iteration, and the phases define the measurement time. A scenario with phases cannot also set `clients`, `rate` or `measurement`. Example: `phases: [{ time: 30s, rate: 500 }]`.")
          .fileOnly()
          .usedIf((test, entry) -> !test.phases().isEmpty())
          .inFingerprint(
              test -> Optional.of(test.phases()).filter(all -> !all.isEmpty()).map(Identifiers::of))
          .partlyIgnoredBy("the sequence of phases", CAPACITY, EVENTS, OBSERVATION);
  public static final Setting<Duration> PHASE_AT =
      PHASES
          .entry("at", DURATION)
          .describedAs(
              "Start time of the phase, measured from the start of the load. A gap between phases is a pause. Phases must not overlap. Example: `{ at: 1m, time: 10s, rate: 500 }`.")
          .ifAbsent("the end of the previous phase");
  public static final Setting<Duration> PHASE_TIME =
      PHASES
          .entry("time", ITERATION_TIME)
          .describedAs(
              "Duration of the phase, or of each step if `steps` is set. Must be at least `10ms`.")
          .ifAbsent("none (required)");
  public static final Setting<Double> PHASE_RATE =
      PHASES
          .entry("rate", REQUEST_RATE)
          .describedAs(
              "Constant rate in requests per second, greater than 0 and at most 10000000. A phase needs exactly one of `rate`, `ramp` and `steps`. If the mix calls have their own rates, a phase must have none of the three. Example: `{ time: 10s, rate: 500 }`.");
  public static final Setting<Double> PHASE_RAMP =
      PHASES
          .entry("ramp", RATES)
          .describedAs(
              "Start and end rate in requests per second. The rate changes linearly during the phase. Example: `{ time: 30s, ramp: [500, 2000] }`.");
  public static final Setting<Double> PHASE_STEPS =
      PHASES
          .entry("steps", RATES)
          .describedAs(
              "List of rates in requests per second. They run in sequence, each for `time`. Example: `{ time: 10s, steps: [500, 1000, 1500] }`.");
  public static final Setting<String> PHASE_NAME =
      PHASES
          .entry("name", name("letters, digits, '-' and '_'"))
          .describedAs(
              "Name of the phase in results. May contain letters, digits, `_` and `-`. Example: `{ name: rollout, time: 10s, rate: 500 }`.");
  public static final Setting<Double> PHASE_FACTOR =
      PHASES
          .entry("factor", Syntax.CUSTOM.parsedBy(Values::factor))
          .describedAs(
              "Map from a key set (the `keys` name of mix calls) to a multiplier of 0 or more. During this phase, the rates of the calls on that key set are multiplied by it. Example: `{ time: 10s, factor: { pods: 10 } }`.")
          .ifAbsent("1 for every key set");

  public static final Setting<String> MIX =
      new Setting<>("mix", Scope.SCENARIO, CUSTOM_MAP)
          .describedAs(
              "Several key-value operations in one load. Specify either a map from operation to percentage of requests, or a list of up to 100 calls with their own settings. Percentages must add up to 100. Example: `mix: { range: 70, put: 30 }`.")
          .fileOnly()
          .inColumn(ScenarioKey.MIX)
          .usedIf((test, entry) -> test.mixed().isPresent())
          .inFingerprintAs("mix_shares", test -> test.mixed().map(Identifiers::shares));
  public static final Setting<Operation> CALL_OPERATION =
      MIX.entry("operation", oneOf(Operation.ofRequests(), Operation::label))
          .describedAs(
              "Operation of this call: `put`, `range`, `txn`, `list`, `keys`, `count`, `delete`, `create`, `remove`, `conflict`, `list-all`, `history` or, with `api-servers`, `create-leased`. Example: `{ operation: range, share: 70 }`.")
          .ifAbsent("none (required)");
  public static final Setting<Double> CALL_SHARE =
      MIX.entry("share", Syntax.NUMBER_OR_TEXT.parsedBy(Values::share))
          .describedAs(
              "Percentage of all requests, greater than 0 and at most 100. The shares of all calls must add up to 100. Either every call has a `share`, or every call has a `rate`. Example: `{ operation: put, share: 30 }`.")
          .ifAbsent("none (required unless `rate` is set)")
          .excludes("rate");
  public static final Setting<PerNode> CALL_RATE =
      MIX.entry("rate", PER_NODE)
          .describedAs(
              "Requests per second, greater than 0. A rate such as `0.1/node` or `5 + 0.1/node` scales with `nodes`. The rates of all calls add up to the rate of an open load. With `-p rate=` or `-p load=`, the rates become relative shares of that load, and the phases and phase-specific calls are dropped. Example: `{ operation: put, rate: 20 }`.")
          .ifAbsent("none (required unless `share` is set)");
  public static final Setting<String> CALL_KEYS =
      MIX.entry("keys", name("a name of letters, digits, '-' and '_'"))
          .describedAs(
              "Name of the key set that this call uses. Calls with the same name use the same keys, and the first of them sets `key-size`, `value-size` and `key-space` for the whole set. Example: `{ operation: put, rate: 20, keys: pods }`.")
          .ifAbsent("one key set shared by all calls that omit `keys`");
  public static final Setting<String> CALL_PHASE =
      MIX.entry("phase", ValueTypes.PHASE_NAME)
          .describedAs(
              "Name of the only phase in which this call is sent. Example: `{ operation: list, rate: 1, phase: restart }`.")
          .ifAbsent("all phases");
  public static final Setting<Consistency> CALL_CONSISTENCY =
      MIX.entry("consistency", ValueTypes.READ_CONSISTENCY)
          .describedAs("Consistency of this call if it is a read: {keywords}.")
          .ifAbsent(INHERITED);
  public static final Setting<Integer> CALL_LIMIT =
      MIX.entry("limit", ValueTypes.LIST_LIMIT)
          .describedAs(
              "Maximum number of keys in one response of a `list`, `list-all` or `keys` call, at least 1.")
          .ifAbsent(INHERITED);
  public static final Setting<String> CALL_EXISTING_KEYS =
      MIX.entry("existing-keys", CUSTOM_MAP)
          .describedAs(
              "The keys that this call reads, as for a scenario. Requires `--endpoints`, unless the call also has `keys`: that set is then prefilled, on managed members one key at a time in scattered order. Cannot be combined with `watchers`. Example: `{ operation: list, share: 10, existing-keys: { prefix: /app/ } }`.");
  public static final Setting<Integer> CALL_KEY_SIZE =
      MIX.entry("key-size", ValueTypes.KEY_BYTES)
          .describedAs("Size of each key in bytes, 1..32768.")
          .ifAbsent(INHERITED);
  public static final Setting<ValueSize> CALL_VALUE_SIZE =
      MIX.entry("value-size", ValueTypes.VALUE_BYTES)
          .describedAs(
              "Size of each value, 0..1500000 bytes, or a range of sizes. Example: `{ operation: put, rate: 20, value-size: 4KiB }`.")
          .ifAbsent(INHERITED);
  public static final Setting<PerNode> CALL_KEY_SPACE =
      MIX.entry("key-space", PER_NODE)
          .describedAs("Number of distinct keys. A value such as `30/node` scales with `nodes`.")
          .ifAbsent(INHERITED);
  public static final Setting<KeyOrder> CALL_KEY_ORDER =
      MIX.entry("key-order", ValueTypes.ORDER)
          .describedAs("How the key of each request is chosen: {keywords}.")
          .ifAbsent("`uniform` for operations on existing keys, otherwise `sequential`");

  public static final Setting<String> SIZE_RUNS =
      new Setting<>("size-runs", Scope.PROFILE, MAP)
          .describedAs(
              "Map of run counts that replace `runs` when throughput tests compare cluster sizes, so that most of the time goes to the headline. Setting `runs` or `forks` on the command line removes it, and it does not apply with a goal such as `--precision`, or when etcd versions or settings are compared. Example: `size-runs: { headline: 5, others: 2 }`.")
          .ignoredBy(
              CAPACITY, EVENTS, OBSERVATION, COMPARISON, TIME_LIMIT, PRECISION, NO_SIZE_COMPARISON);
  public static final Setting<Integer> SIZE_RUNS_HEADLINE =
      SIZE_RUNS
          .entry("headline", SIZE_RUN_COUNT)
          .describedAs(
              "Number of runs of each throughput test, {range}. For local members, this is also the number of extra runs on one CPU. Unless the members have dedicated cores, the tests themselves then get only `others` runs.")
          .ifAbsent("the value of `runs`");
  public static final Setting<Integer> SIZE_RUNS_OTHERS =
      SIZE_RUNS
          .entry("others", SIZE_RUN_COUNT)
          .describedAs("Number of runs of every other test, at most `headline`.")
          .ifAbsent("the value of `runs`, or of `headline` if that is lower");

  public static final Setting<String> ETCD =
      new Setting<>("etcd", Scope.PROFILE, MAP)
          .describedAs(
              "Map of settings for managed members (members that etcd-bench starts). With `--endpoints`, only `etcd.version` is allowed. With the `loopback` driver, none of these settings is allowed. Example: `etcd: { version: \"3.5\" }`.");
  public static final Setting<String> ETCD_VERSION =
      ETCD.entry("version", Syntax.CUSTOM.parsedBy(VERSIONS))
          .describedAs(
              "etcd version to run, either full (`3.5.12`), partial (`3.5`) or `latest`. With a list, the run alternates between the versions. With `--endpoints` or `--image`, the members must already have this version.")
          .ifAbsent(
              "`3.5.16`, or `3.5.30` in a profile with `api-servers`, `compact-interval`, a `compact` event or automatic compaction");
  public static final Setting<String> ETCD_ARGS =
      ETCD.entry("args", notBlank("an etcd argument"))
          .describedAs(
              "List of additional command-line arguments for each managed member. Example: `args: [\"--snapshot-count=100000\"]`.")
          .asList();
  public static final Setting<String> ETCD_FLAGS =
      ETCD.entry("flags", CUSTOM_MAP)
          .describedAs(
              "Map of command-line flags for each managed member, named without leading dashes. They take precedence over `etcd.args`. With a list of values, the run alternates between them and compares them. Example: `flags: { snapshot-count: [10000, 100000] }`, or `-p etcd.flags.NAME=VALUE,...`.");
  public static final Setting<String> ETCD_ENV =
      ETCD.entry("env", CUSTOM_MAP)
          .describedAs(
              "Map of environment variables for each managed member. With a list of values, the run alternates between them and compares them. Example: `env: { GOGC: [50, 100, 400] }`, or `-p etcd.env.NAME=VALUE,...`.");
  public static final Setting<Boolean> ETCD_TLS =
      ETCD.entry("tls", FLAG)
          .describedAs("If `true`, managed members use TLS and require client certificates.")
          .byDefault(false);
  public static final Setting<Boolean> ETCD_AUTH =
      ETCD.entry("auth", FLAG)
          .describedAs("If `true`, managed members have authentication enabled.")
          .byDefault(false);

  public static final Setting<String> ACCESS =
      new Setting<>("access", Scope.PROFILE, MAP)
          .describedAs(
              "Map of TLS and authentication settings for an existing cluster (`--endpoints`). Relative paths are resolved from the working directory. A profile cannot contain the password itself. Example: `access: { cacert: ca.crt }`.")
          .ignoredBy(MANAGED_MEMBERS);
  public static final Setting<String> ACCESS_CACERT =
      ACCESS
          .entry("cacert", NOT_BLANK)
          .describedAs(
              "PEM file with the CA certificates used to verify the members. Example: `cacert: ca.crt`.")
          .ifAbsent("the CAs that Java trusts");
  public static final Setting<String> ACCESS_CERT =
      ACCESS
          .entry("cert", NOT_BLANK)
          .describedAs(
              "PEM file with the client certificate. Requires `access.key`. Example: `cert: client.crt`.");
  public static final Setting<String> ACCESS_KEY =
      ACCESS
          .entry("key", NOT_BLANK)
          .describedAs(
              "PEM file with the private key of the client certificate. Requires `access.cert`. Example: `key: client.key`.");
  public static final Setting<Boolean> ACCESS_SKIP_VERIFY =
      ACCESS
          .entry("insecure-skip-tls-verify", FLAG)
          .describedAs(
              "If `true`, the certificates of the members are not verified. Cannot be combined with `access.cacert`.")
          .byDefault(false);
  public static final Setting<String> ACCESS_SERVER_NAME =
      ACCESS
          .entry("server-name", NOT_BLANK)
          .describedAs(
              "Host name to expect in the certificates of the members. Example: `server-name: etcd.example.org`.")
          .ifAbsent("the host in the endpoint URL");
  public static final Setting<String> ACCESS_USER =
      ACCESS
          .entry("user", NOT_BLANK)
          .describedAs(
              "User name for etcd authentication. Must not contain `:`. Example: `user: etcd-bench`.");
  public static final Setting<String> ACCESS_PASSWORD_FILE =
      ACCESS
          .entry("password-file", NOT_BLANK)
          .describedAs(
              "File that contains the password. Requires `access.user`. Without this file, the password is read from the environment or a prompt. Example: `password-file: password.txt`.");

  public static final Setting<String> OBSERVE =
      new Setting<>("observe", Scope.PROFILE, MAP)
          .describedAs(
              "Map of settings for collecting metrics from the members. Example: `observe: { metrics: off }`.");
  public static final Setting<Boolean> OBSERVE_METRICS =
      OBSERVE
          .entry("metrics", Syntax.CUSTOM.parsedBy(Values::onOff))
          .describedAs("Whether to read the Prometheus metrics of the members: `on` or `off`.")
          .byDefault("on");
  public static final Setting<String> OBSERVE_METRICS_URLS =
      OBSERVE
          .entry("metrics-urls", notBlank("a URL, or member=URL"))
          .describedAs(
              "List of URLs from which to read the metrics. Give one URL for each endpoint, in any order, or `member=URL` items. Example: `metrics-urls: [\"http://10.0.0.1:2381\"]`.")
          .asList()
          .ifAbsent("the client URLs");

  private NestedSettings() {}

  /** A number of iterations that a scenario accepts. */
  private static ValueType<Integer> iterations(
      int min, BiFunction<ScenarioBuilder, Iterations, ScenarioBuilder> setter) {
    IterationLength any = new IterationLength.Time(Duration.ofSeconds(1));
    return count(min, Iterations.MAX)
        .parsedBy(Values::count)
        .checkedBy(v -> setter.apply(new ScenarioBuilder(), new Iterations(v, any)).build());
  }
}
