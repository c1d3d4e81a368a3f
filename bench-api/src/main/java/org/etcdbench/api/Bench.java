package org.etcdbench.api;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.run.benchmark.LoadFootprint;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.scenario.setting.NestedSettings;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.text.TextFile;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.workers.Crew;
import org.etcdbench.core.workload.WorkerShare;
import org.etcdbench.report.scaleout.SpreadWrites;
import org.etcdbench.runner.Experiment;
import org.etcdbench.runner.Resumption;
import org.etcdbench.runner.RunProfile;
import org.etcdbench.runner.Runner;
import org.etcdbench.runner.Safety;
import org.etcdbench.runner.WorkerSeat;

/**
 * An immutable description of a benchmark. Each configuration method returns a new instance, and
 * states the default that applies if neither it nor a {@linkplain #profile(String) profile} sets a
 * value.
 *
 * <p>{@link #run}, {@link #predict}, {@link #resume}, {@link #capacity}, {@link #disturb}, {@link
 * #observe}, {@link #compareVersions} and {@link #runAsWorker} run it. A setting applies to all of
 * them unless its description says otherwise. They throw an {@link IllegalArgumentException} for a
 * setting that is invalid or refused, before anything is started.
 */
public final class Bench {
  private static final Duration WORKER_TIMEOUT = Duration.ofMinutes(5);

  private final BenchSettings settings;

  Bench(Placement placement) {
    this(BenchSettings.at(placement));
  }

  private Bench(BenchSettings settings) {
    this.settings = settings;
  }

  /**
   * Adds a test for each operation. Operations have the same names as in profiles, such as {@code
   * put}, {@code range} and {@code lock}. By default, they use 10,000 keys of 8 bytes with values
   * of 256 bytes; writes go to the leader, and reads to all members. {@link #set} changes that.
   */
  public Bench measure(String... operations) {
    return setTextsBy(
        "measure", Settings.OPERATION, settings.adding(Settings.OPERATION, List.of(operations)));
  }

  /**
   * Adds a test of asynchronous code that already has its client. It alternates with the other
   * tests, under the same load. The keys that it writes are not deleted; on a cluster that you
   * keep, use a {@link SetUp} and its {@link TestContext#keyPrefix}.
   *
   * @param name letters, digits, {@code -} and {@code _}; must differ from all built-in operations
   *     and other tests
   * @throws IllegalArgumentException if the name is invalid, or if the members are restarted for
   *     each run, as with {@link EtcdBench#local}
   */
  public Bench measure(String name, OwnOperation operation) {
    requireFixedEndpoints();
    return measure(name, test -> test, (test, index) -> operation.call(index));
  }

  /**
   * Adds a test of asynchronous code that connects to each cluster in a set-up. {@link
   * #runAsWorker} refuses custom code.
   *
   * @throws IllegalArgumentException if the name is invalid
   */
  public <S> Bench measure(String name, SetUp<S> setUp, OwnOperation.WithState<S> operation) {
    OwnTests.Code code =
        new OwnTests.Code(
            false,
            (test, failures) -> new AsyncDriver<>(setUp, operation, test, failures, Time.SYSTEM));
    return new Bench(settings.withOwn(settings.own().withOperation(name, code)));
  }

  /** Like {@link #measure(String, OwnOperation)}, for blocking code. */
  public Bench measureBlocking(String name, BlockingOperation operation) {
    requireFixedEndpoints();
    return measureBlocking(name, test -> test, (test, index) -> operation.call(index));
  }

  /**
   * Adds a test of blocking code that connects to each cluster in a set-up. A closed load has one
   * thread for each client, and an open load one for each call in progress, up to 2,000. {@link
   * #runAsWorker} refuses custom code.
   *
   * @throws IllegalArgumentException if the name is invalid
   */
  public <S> Bench measureBlocking(
      String name, SetUp<S> setUp, BlockingOperation.WithState<S> operation) {
    OwnTests.Code code =
        new OwnTests.Code(
            true,
            (test, failures) ->
                new BlockingDriver<>(setUp, operation, test, failures, Time.SYSTEM));
    return new Bench(settings.withOwn(settings.own().withOperation(name, code)));
  }

  private void requireFixedEndpoints() {
    if (settings.placement().isManaged()) {
      throw new IllegalArgumentException(
          "these members are restarted for each run, so connect to them in a set-up, as in (name, TestContext::prefixedClient, (client, i) -> ...), or use EtcdBench.start");
    }
  }

  /**
   * Declares a parameter of the custom code, like JMH's {@code @Param}. Each combination of values
   * is a test, whose set-up reads them with {@link TestContext#param}. Default: no parameters.
   *
   * @throws IllegalArgumentException if the name or a value is invalid
   */
  public Bench param(String name, Object... values) {
    List<String> texts = Stream.of(values).map(String::valueOf).toList();
    return new Bench(settings.withOwn(settings.own().withParameter(name, texts)));
  }

  /**
   * Uses the tests of a built-in profile, such as {@code kubernetes}. All other settings of this
   * benchmark override the profile. Default: only the tests of {@link #measure(String...)} and of
   * custom code.
   *
   * @throws IllegalArgumentException if there is no such profile
   */
  public Bench profile(String name) {
    String text =
        BuiltInProfiles.text(name)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "unknown profile '"
                            + name
                            + "'; built-in profiles: "
                            + String.join(", ", BuiltInProfiles.names())));
    return new Bench(settings.withProfile(name, text));
  }

  /**
   * Like {@link #profile(String)}, for a profile file.
   *
   * @throws BenchException if the file cannot be read
   */
  public Bench profile(Path file) {
    String text = BenchException.unchecked(() -> TextFile.read(file, 1 << 20));
    return new Bench(settings.withProfile(file.toString(), text));
  }

  /**
   * Sets a closed-loop load: each of {@code count} clients sends its next request when the previous
   * one completes. Default: 1. {@link #disturb} and {@link #observe} refuse it, because they need a
   * {@link #rate}. {@link #capacity} chooses its own load, and logs a warning.
   */
  public Bench clients(int count) {
    return setBy("clients", Settings.CLIENTS, count);
  }

  /**
   * Sets an open-loop load: requests are scheduled at this rate per second, regardless of how fast
   * the cluster responds. Default: the closed load of {@link #clients}. {@link #capacity} chooses
   * its own rates, and logs a warning.
   */
  public Bench rate(double perSec) {
    if (!Double.isFinite(perSec)) {
      throw new IllegalArgumentException("the rate must be a finite number, got: " + perSec);
    }
    return setBy("rate", Settings.RATE, perSec);
  }

  /**
   * Sets the number of connections of the built-in operations. A closed load needs at least as many
   * {@link #clients}. Default: 1, or one for each member with {@link #gentle}, {@link #disturb} and
   * {@link #observe}.
   */
  public Bench conns(int count) {
    return setBy("conns", Settings.CONNS, count);
  }

  /**
   * Sets the measurement time of each run. Default: 15 s, in three iterations. {@link #observe}
   * refuses it. {@link #capacity} and {@link #disturb} choose their own times, and log a warning.
   */
  public Bench time(Duration length) {
    return new Bench(settings.withValue(NestedSettings.MEASUREMENT_ITERATIONS, 1))
        .setBy("time", NestedSettings.MEASUREMENT_TIME, length);
  }

  /**
   * Sets the warm-up time of each run, and of the load generator's one-time warm-up. Default: 2 s
   * and 5 s. {@link #capacity}, {@link #disturb} and {@link #observe} use only the second.
   *
   * <p>On managed members, custom code also warms up until the JVM has compiled it, for at most 60
   * s or the planned duration. Only {@code set("generator-warmup", limit)} changes that limit.
   */
  public Bench warmup(Duration length) {

    return new Bench(
        settings
            .withValue(NestedSettings.WARMUP_TIME, length)
            .withValue(Settings.GENERATOR_WARMUP, Optional.of(length)));
  }

  /**
   * Sets the number of repetitions of each test. A {@link Ratio} requires at least 2. Default: 5,
   * or 1 for {@link #disturb}. With {@link #precisionPct} it is the minimum, and {@link #maxTime}
   * alone replaces it. {@link #observe} refuses it. {@link #capacity} chooses its own trials, and
   * logs a warning.
   */
  public Bench runs(int count) {
    return setBy("runs", Settings.RUNS, count);
  }

  /**
   * Adds runs until every headline interval is within this many percent, like {@code --precision}.
   * The time limit is 30 minutes unless {@link #maxTime} sets another. See {@link
   * Result#precisionReached}. Default: a fixed number of {@link #runs}. Only {@link #run}, {@link
   * #predict} and {@link #resume} accept it.
   *
   * @throws IllegalArgumentException unless the value is above 0 and below 100
   */
  public Bench precisionPct(double percent) {
    Duration limit = settings.goal().map(RunGoal::maxTime).orElse(RunGoal.DEFAULT_MAX_TIME);
    return new Bench(settings.withGoal(new RunGoal(percent, limit)));
  }

  /**
   * Adds runs while another one fits this time, or until {@link #precisionPct} is reached, like
   * {@code --max-time}. Default: a fixed number of {@link #runs}. Only {@link #run}, {@link
   * #predict}, {@link #resume} and {@link #compareVersions} accept it.
   *
   * @throws IllegalArgumentException unless the time is positive
   */
  public Bench maxTime(Duration limit) {
    Double percent = settings.goal().flatMap(RunGoal::targetPct).orElse(null);
    return new Bench(settings.withGoal(new RunGoal(percent, limit)));
  }

  /**
   * Adds a latency target for all tests, which {@link Result#assertTargets} checks: {@code
   * slo(Slo.Figure.P99, ofMillis(20))}. These targets replace those of a profile. Default: none.
   * {@link #capacity} adds them to those of its search.
   *
   * @throws IllegalArgumentException if the figure is not a latency, or the limit is not positive
   */
  public Bench slo(Slo.Figure latency, Duration limit) {
    return slo(latencyTarget(latency, limit));
  }

  /**
   * Like {@link #slo(Slo.Figure, Duration)}, for one built-in operation or custom test: {@code
   * slo("increment", Slo.Figure.P99, ofMillis(20))}.
   */
  public Bench slo(String name, Slo.Figure latency, Duration limit) {
    return addTarget(name + "." + latencyTarget(latency, limit).text());
  }

  /**
   * Like {@link #slo(Slo.Figure, Duration)}, for any target: {@code Slo.parse("put.qps>500")}, or
   * {@code Slo.parse("call(increment).qps>500")} for a custom test.
   */
  public Bench slo(Slo target) {
    return addTarget(target.text());
  }

  private Bench addTarget(String text) {
    return setTextsBy("slo", Settings.SLO, settings.adding(Settings.SLO, List.of(text)));
  }

  private static Slo latencyTarget(Slo.Figure figure, Duration limit) {
    if (figure == Slo.Figure.QPS || figure == Slo.Figure.ERRORS) {
      throw new IllegalArgumentException(
          figure.label() + " is not a latency; pass a target such as Slo.parse(\"qps>500\")");
    }
    return new Slo(null, figure, limit.toNanos() / Units.NS_PER_MS, null);
  }

  /**
   * Starts managed members from this file, like {@code --etcd}. Default: the file in {@code
   * ETCD_BENCH_ETCD}, or else the default version. {@link #compareVersions} refuses it.
   *
   * @throws IllegalArgumentException for an existing cluster
   */
  public Bench etcdBinary(Path file) {
    return at(settings.placement().withBinary(file));
  }

  /**
   * Sets any profile key except {@code forks}, like {@code -p} on the command line: {@code
   * set("value-size", "1KiB", "64KiB")}. A time can be a {@link Duration}. Each key's default is in
   * {@code docs/reference/profile-keys.md}. A run logs a warning for a key that it does not apply.
   */
  public Bench set(String key, Object... values) {
    List<String> texts = Stream.of(values).map(Bench::settingText).toList();
    return new Bench(settings.withStatedValue("set", key, texts));
  }

  /** Sets a key for a method, which a message about the value then names. */
  private <T> Bench setBy(String method, Setting<T> setting, T value) {
    return setTextsBy(method, setting, ProfileOverride.of(setting, value).values());
  }

  Bench setTextsBy(String method, Setting<?> setting, List<String> values) {
    return new Bench(settings.withStatedValue(method, setting.key(), values));
  }

  /** A key that takes whole milliseconds refuses a finer time, instead of rounding it. */
  private static String settingText(Object value) {
    if (!(value instanceof Duration time)) {
      return String.valueOf(value);
    }
    return time.equals(time.truncatedTo(ChronoUnit.MILLIS))
        ? Durations.format(time)
        : BigDecimal.valueOf(time.toNanos(), 6).stripTrailingZeros().toPlainString() + "ms";
  }

  static <T> Map<String, T> with(Map<String, T> map, String key, T value) {
    Map<String, T> more = new LinkedHashMap<>(map);
    more.put(key, value);
    return more;
  }

  /**
   * On an existing cluster: replaces the profile's load with 50 requests per second, as the command
   * line does for built-in profiles. Default: the full load, which needs {@link #saturate} on a
   * cluster in use. The benchmark is refused if it also sets {@link #clients} or a higher {@link
   * #rate}; for {@link #capacity} and {@link #observe}, which choose their own load; and to {@link
   * #resume} a result with a heavier load.
   *
   * @throws IllegalArgumentException for managed members
   */
  public Bench gentle() {
    return at(settings.placement().protecting("gentle", Safety::withGentleLoad));
  }

  /**
   * On an existing cluster: consents to a heavy load, even if the cluster is in use. A load is
   * heavy if it exceeds the limits of {@link #gentle}, and a cluster is in use if it holds other
   * programs' keys or if that cannot be checked. By default, such a benchmark is refused, unless it
   * states its load with {@link #clients}, {@link #rate} or {@code set("load", ...)}, or is a
   * {@link #capacity} search. Together with {@link #gentle}, the rate stays limited.
   *
   * @throws IllegalArgumentException for managed members
   */
  public Bench saturate() {
    return at(settings.placement().protecting("saturate", Safety::withConsent));
  }

  /**
   * On an existing cluster: compares the members' data by hashes before and after each run, if no
   * database is larger than this, like {@code --hash-up-to}. Each member then reads all its data,
   * which can delay other clients' writes by seconds. Default: no hashes.
   *
   * @throws IllegalArgumentException for managed members, whose data is always compared, or if the
   *     size is negative
   */
  public Bench hashUpTo(long bytes) {
    if (bytes < 0) {
      throw new IllegalArgumentException("the size must be >= 0 bytes, got: " + bytes);
    }
    return at(settings.placement().protecting("hashUpTo", safety -> safety.withHashesUpTo(bytes)));
  }

  /**
   * Starts local members even if another etcd on this machine listens beyond loopback, like {@code
   * --allow-other-etcd}. By default, such a benchmark is refused, because it would slow that etcd
   * down. The environment variable {@code ETCD_BENCH_ALLOW_OTHER_ETCD=true} has the same effect,
   * and also applies to {@link EtcdBench#start(int)}.
   *
   * @throws IllegalArgumentException unless the members are those of {@link EtcdBench#local}
   */
  public Bench allowOtherEtcd() {
    return at(settings.placement().besideOtherEtcd());
  }

  /**
   * On an existing cluster: uses all members in its member list, like {@code --cluster-members}.
   * Default: only the given endpoints. Managed members are always all used.
   */
  public Bench allMembers() {
    return at(settings.placement().onAllMembers());
  }

  /**
   * On an existing cluster: sets the quota for members that do not report it, like {@code --quota}.
   * By default, such a member's database may grow by only 8 MiB or 5%, whichever is more.
   *
   * @throws IllegalArgumentException for managed members, or unless the quota is positive
   */
  public Bench quota(long bytes) {
    if (bytes <= 0) {
      throw new IllegalArgumentException("the quota must be > 0 bytes, got: " + bytes);
    }
    return at(settings.placement().protecting("quota", safety -> safety.withQuota(bytes)));
  }

  /**
   * On an existing cluster: lets the load fill a database to 95% of its quota, and starts even if
   * the planned writes would not fit, like {@code --allow-growth}. By default, the writes must fit
   * below 80%, and the load stops there.
   *
   * @throws IllegalArgumentException for managed members
   */
  public Bench allowGrowth() {
    return at(
        settings
            .placement()
            .protecting("allowGrowth", safety -> safety.allowing(Allowance.GROWTH)));
  }

  /**
   * Saves the result to a new subdirectory of {@code folder} during the run. It has the same files
   * as a result from the command line. By default, only {@link #resume} saves its result.
   */
  public Bench saveTo(Path folder) {
    return at(settings.placement().savingTo(folder));
  }

  /**
   * After measuring, collects CPU and heap profiles from managed members in an extra run that is
   * not scored, like {@code --pprof}. They are saved with the result, so {@link #saveTo} is
   * required. Default: no profiles. Only {@link #run}, {@link #predict}, {@link #resume} and {@link
   * #compareVersions} accept it.
   */
  public Bench pprof() {
    return new Bench(settings.withPprof());
  }

  Bench checkedBy(Launch.Check check) {
    return new Bench(settings.checkedBy(check));
  }

  Bench afterRun(Consumer<Result> receiver) {
    return new Bench(settings.withAfterRun(receiver));
  }

  private Bench at(Placement other) {
    return new Bench(settings.withPlacement(other));
  }

  /**
   * Runs the tests. Returns after the load has ended, and all members that it started have stopped.
   * Idle threads can remain, but they do not keep the JVM from exiting.
   *
   * @throws IllegalArgumentException if a setting is invalid; in that case nothing has been started
   * @throws BenchException if the project's libraries conflict, the run fails, or the thread is
   *     interrupted
   */
  public Result run() {
    Result result = execute(RunMethod.RUN, newRuns()).get(0);
    settings.afterRun().accept(result);
    return result;
  }

  private Experiment newRuns() {
    return new Experiment.Run(settings.goal(), Optional.empty());
  }

  /**
   * Measures writes to the leader and predicts a change, like {@code predict --endpoints}. It uses
   * the {@code writes} profile unless another is set. An existing cluster is measured on {@link
   * #allMembers}, and with a {@link #gentle} load unless one is set or you call {@link #saturate}.
   * That load then also writes through all members.
   *
   * @return see {@link Result#predict}
   * @throws IllegalArgumentException if a setting is invalid, no test sends {@code put} to the
   *     leader, or the change does not fit the cluster
   * @throws BenchException if the run fails, or the thread is interrupted
   */
  public List<Prediction> predict(ScaleOut change) {
    return measureWrites(change).predict(change);
  }

  /**
   * Measures as {@link #predict} does, and lists the options for a cluster with slow members.
   *
   * @return see {@link Result#options}
   * @throws IllegalArgumentException if a setting or a target is invalid, or no test sends {@code
   *     put} to the leader
   * @throws BenchException if the run fails, or the thread is interrupted
   */
  public List<ClusterOption> options(String... targets) {
    // refuses a target before the cluster gets any load
    ClusterOption.targets(targets);
    return measureWrites(ScaleOut.change()).options(targets);
  }

  private Result measureWrites(ScaleOut change) {
    Bench bench = (settings.hasProfile() ? this : profile("writes")).allMembers();
    Safety safety = settings.placement().safety();
    if (!settings.placement().isManaged()
        && !settings.setsHeavierLoad()
        && (safety.gentle() || !safety.consent())) {
      bench = bench.gentle();
      if (!settings.hasBuiltInTests()
          && !settings.hasCustomCode()
          && SpreadWrites.OVERRULED_BY.stream().noneMatch(settings.values()::containsKey)) {
        bench = bench.set(SpreadWrites.KEY, SpreadWrites.VALUES.toArray());
      }
    }
    return bench
        .checkedBy((launch, runner) -> change.check(runner))
        .execute(RunMethod.PREDICT, newRuns())
        .get(0);
  }

  /**
   * Finishes a saved result, or adds runs to it as {@link #runs}, {@link #precisionPct} or {@link
   * #maxTime} specify. Unset values come from the result, but custom code must be given again. The
   * original is not changed: a new result with all runs is saved beside it, or to the folder of
   * {@link #saveTo}.
   *
   * @throws IllegalArgumentException if a setting changes the tests, the environment differs from
   *     the result's, or there is nothing to add
   * @throws BenchException if the run fails, or the thread is interrupted
   */
  public Result resume(Path result) {
    Resumption resumed = Resumption.of(result);
    RunProfile stored = resumed.profile();
    Bench bench =
        settings.hasProfile() || settings.hasCustomCode()
            ? this
            : new Bench(settings.withProfile(stored.fileName(), stored.text()));
    return (settings.placement().safety().gentle() ? bench.checkedBy(Bench::requireGentle) : bench)
        .execute(RunMethod.RESUME, new Experiment.Run(settings.goal(), Optional.of(resumed)))
        .get(0);
  }

  /** A resumed result keeps its own load. */
  private static void requireGentle(Launch launch, Runner runner) {
    LoadFootprint.Peak peak = LoadFootprint.of(runner.preview().plan()).peak();
    if (peak.clients() > 0 || peak.requestsPerSec() > BuiltInProfiles.GENTLE_REQUESTS_PER_SEC) {
      throw new IllegalArgumentException(
          "the result was measured with a heavier load than gentle() allows; replace gentle() with saturate() to resume it with that load, or start a new run");
    }
  }

  /**
   * Searches for the highest rate that meets the targets, for each test. See {@link
   * Result#capacityEstimate}.
   *
   * @throws IllegalArgumentException if a setting is invalid
   * @throws BenchException if the run fails, or the thread is interrupted
   */
  public Result capacity(CapacitySearch search) {
    List<String> targets = search.targets();
    if (settings.method(Settings.SLO.key()).equals(Optional.of("slo"))) {
      targets = settings.adding(Settings.SLO, targets);
    } else if (settings.sets(Settings.SLO)) {
      new LogListener().warning("capacity() ignores set(\"slo\"); use slo() to add a target");
    }
    return setTextsBy("CapacitySearch.meeting", Settings.SLO, targets)
        .execute(RunMethod.CAPACITY, search.experiment())
        .get(0);
  }

  /**
   * Applies events to managed members while all tests run at their rates, and audits the writes.
   * See {@link Result#lostWrites}. The events run once, or {@link #runs} times on new members.
   * Without a profile, each test connects to all members by default.
   *
   * @param events such as {@code kill-leader@30s}; if empty, the profile's events are used
   * @throws IllegalArgumentException for an existing cluster, if a setting is invalid, or if an
   *     event would cause quorum loss
   * @throws BenchException if the run fails, the audit cannot run, or the thread is interrupted
   */
  public Result disturb(String... events) {
    return (events.length == 0 ? this : setTextsBy("disturb", Settings.SCRIPT, List.of(events)))
        .execute(RunMethod.DISTURB, new Experiment.Disturb(false, List.of()))
        .get(0);
  }

  /**
   * Runs all tests at their rates on an existing cluster while you change it, and audits the
   * writes. Without a profile, each test connects to all members by default.
   *
   * @throws IllegalArgumentException for managed members, or if a setting is invalid
   * @throws BenchException if the run fails, the audit cannot run, or the thread is interrupted
   */
  public Result observe(Duration length) {
    return execute(RunMethod.OBSERVE, new Experiment.Observe(length)).get(0);
  }

  /**
   * Runs the tests on managed members of several etcd versions, alternating between the versions.
   * Compare the results with {@link Result#gate(Result)}. A {@link #maxTime} applies to all
   * versions together. With a built-in profile, each version gets at least 5 runs unless you set
   * {@link #runs} or a time limit.
   *
   * @return one result for each version, in the same order
   * @throws IllegalArgumentException for an existing cluster, or if a setting is invalid
   * @throws BenchException if the run fails, or the thread is interrupted
   */
  public List<Result> compareVersions(String baseline, String... others) {
    BenchSettings limited =
        settings
            .goal()
            .map(goal -> settings.withValue(Settings.MAX_TIME, goal.maxTime()))
            .orElse(settings);
    List<Experiment.Compare.Variant> variants =
        Stream.concat(Stream.of(baseline), Stream.of(others))
            .map(
                version ->
                    new Experiment.Compare.Variant(
                        version,
                        limited.withValue(NestedSettings.ETCD_VERSION, version).runProfile(),
                        settings.placement().site()))
            .toList();
    return execute(RunMethod.COMPARE_VERSIONS, new Experiment.Compare(variants));
  }

  /**
   * Runs the tests as one of several workers, which coordinate through the existing cluster and
   * share the load. Every worker makes the same call with its own number.
   *
   * @param number this worker's number, from 1 to {@code workers}
   * @param runName a name that is shared by the workers of this run and unique to it
   * @return the combined result on worker 1; empty on the other workers
   * @throws IllegalArgumentException for managed members or custom code, or if a setting is invalid
   * @throws BenchException if the run fails, or a worker does not join within five minutes
   */
  public Optional<Result> runAsWorker(int number, int workers, String runName) {
    if (number < 1
        || number > workers
        || workers > Crew.MOST
        || !Call.NAME.matcher(runName).matches()) {
      throw new IllegalArgumentException(
          "a worker needs a number between 1 and the worker count (at most "
              + Crew.MOST
              + "), and a run name that contains only letters, digits, '-' and '_'; got: "
              + number
              + " of "
              + workers
              + ", '"
              + runName
              + "'");
    }
    WorkerSeat seat =
        new WorkerSeat(
            new WorkerShare(number - 1, workers),
            List.of(),
            Optional.of(runName),
            WORKER_TIMEOUT,
            "etcd-bench " + Runner.version());
    return at(settings.placement().as(seat)).execute(RunMethod.WORKER, newRuns()).stream()
        .findFirst();
  }

  private List<Result> execute(RunMethod method, Experiment experiment) {
    return launch(method, experiment).run(settings.check());
  }

  Launch launch(RunMethod method, Experiment experiment) {
    return Launch.of(settings, method, experiment);
  }
}
