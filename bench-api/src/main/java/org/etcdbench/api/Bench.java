package org.etcdbench.api;

import com.google.common.primitives.Doubles;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.etcdbench.api.runner.Experiment;
import org.etcdbench.api.runner.Resumption;
import org.etcdbench.api.runner.RunOptions;
import org.etcdbench.api.runner.RunProfile;
import org.etcdbench.api.runner.Runner;
import org.etcdbench.api.runner.WorkerSeat;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.text.BuiltInProfiles;
import org.etcdbench.core.text.TextFile;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workers.Crew;
import org.etcdbench.core.workload.WorkerShare;

/**
 * An immutable description of a benchmark. Each configuration method returns a new instance. Unset
 * values have the same defaults as in a profile: one client, and 5 runs of 15 s. Values are
 * validated by {@link #run}, before anything is started.
 */
public final class Bench {
  private static final ProfileSource ONE_TEST =
      new ProfileSource(
          "library", "scenarios:\n  - operation: put\n", List.of(), null, null, null, null, null);

  private static final Duration WORKER_TIMEOUT = Duration.ofMinutes(5);

  private final Placement placement;
  private final ProfileSource profile;
  private final Map<String, List<String>> settings;
  private final OwnTests own;
  private final Optional<RunGoal> goal;
  private final boolean pprof;
  private final Launch.Check check;

  Bench(Placement placement) {
    this(placement, ONE_TEST, Map.of(), OwnTests.NONE, Optional.empty(), false, Launch.Check.NONE);
  }

  private Bench(
      Placement placement,
      ProfileSource profile,
      Map<String, List<String>> settings,
      OwnTests own,
      Optional<RunGoal> goal,
      boolean pprof,
      Launch.Check check) {
    this.placement = placement;
    this.profile = profile;
    this.settings = settings;
    this.own = own;
    this.goal = goal;
    this.pprof = pprof;
    this.check = check;
  }

  /**
   * Adds a test for each operation. Operations have the same names as in profiles, such as {@code
   * put}, {@code range} and {@code lock}.
   */
  public Bench measure(String... operations) {
    return set(
        "operation",
        Stream.concat(settings.getOrDefault("operation", List.of()).stream(), Stream.of(operations))
            .toArray());
  }

  /**
   * Adds a test of asynchronous code that already has its client. It alternates with the other
   * tests, under the same load.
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
   * Adds a test of asynchronous code that connects to each cluster in a set-up.
   *
   * @throws IllegalArgumentException if the name is invalid
   */
  public <S> Bench measure(String name, SetUp<S> setUp, OwnOperation.WithState<S> operation) {
    OwnTests.Code code =
        new OwnTests.Code(
            false,
            (test, failures) -> new AsyncDriver<>(setUp, operation, test, failures, Time.SYSTEM));
    return running(own.withOperation(name, code));
  }

  /** Like {@link #measure(String, OwnOperation)}, for blocking code. */
  public Bench measureBlocking(String name, BlockingOperation operation) {
    requireFixedEndpoints();
    return measureBlocking(name, test -> test, (test, index) -> operation.call(index));
  }

  /**
   * Adds a test of blocking code that connects to each cluster in a set-up. A closed load has one
   * thread for each client, and an open load one for each call in progress, up to 2,000.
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
    return running(own.withOperation(name, code));
  }

  private void requireFixedEndpoints() {
    if (placement.isManaged()) {
      throw new IllegalArgumentException(
          "these members are restarted for each run, so connect to them in a set-up, as in (name, test -> test.clientBuilder().build(), (client, i) -> ...), or use EtcdBench.start");
    }
  }

  /**
   * Declares a parameter of the custom code, like JMH's {@code @Param}. Each combination of values
   * is a test, whose set-up reads them with {@link TestContext#param}.
   *
   * @throws IllegalArgumentException if the name or a value is invalid
   */
  public Bench param(String name, Object... values) {
    return running(own.withParameter(name, Stream.of(values).map(String::valueOf).toList()));
  }

  private Bench running(OwnTests tests) {
    return new Bench(placement, profile, settings, tests, goal, pprof, check);
  }

  /**
   * Uses the tests of a built-in profile, such as {@code kubernetes}. All other settings of this
   * benchmark override the profile.
   */
  public Bench profile(String name) {
    return profile(
        name,
        BuiltInProfiles.text(name)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "unknown profile '"
                            + name
                            + "'; built-in profiles: "
                            + String.join(", ", BuiltInProfiles.names()))));
  }

  /**
   * Uses the tests of a profile file. All other settings of this benchmark override the profile.
   */
  public Bench profile(Path file) {
    return profile(file.toString(), BenchException.unchecked(() -> TextFile.read(file, 1 << 20)));
  }

  private Bench profile(String name, String text) {
    return new Bench(
        placement,
        new ProfileSource(name, text, List.of(), null, null, null, null, null),
        settings,
        own,
        goal,
        pprof,
        check);
  }

  /**
   * Sets a closed-loop load: each of {@code count} clients sends its next request when the previous
   * one completes.
   */
  public Bench clients(int count) {
    return set("clients", count);
  }

  /**
   * Sets an open-loop load: requests are scheduled at this rate per second, regardless of how fast
   * the cluster responds.
   */
  public Bench rate(double perSec) {
    return set("rate", BigDecimal.valueOf(perSec).stripTrailingZeros().toPlainString());
  }

  /** Sets the number of connections. */
  public Bench conns(int count) {
    return set("conns", count);
  }

  /** Sets the measurement time of each run. */
  public Bench time(Duration length) {
    return set("measurement.iterations", 1).set("measurement.time", Durations.format(length));
  }

  /** Sets the warm-up time of each run, and of the load generator's one-time warm-up. */
  public Bench warmup(Duration length) {
    return set("warmup.time", Durations.format(length))
        .set("generator-warmup", Durations.format(length));
  }

  /** Sets the number of repetitions of each test. A {@link Ratio} requires at least 2. */
  public Bench runs(int count) {
    return set("runs", count);
  }

  /**
   * Adds runs until every headline interval is within this many percent, like {@code --precision}.
   * The time limit is 30 minutes unless {@link #maxTime} sets another. See {@link
   * Result#precisionReached}.
   *
   * @throws IllegalArgumentException unless the value is above 0 and below 100
   */
  public Bench precisionPct(double percent) {
    return until(new RunGoal(percent, goal.map(RunGoal::maxTime).orElse(RunGoal.DEFAULT_MAX_TIME)));
  }

  /**
   * Adds runs while another one fits this time, or until {@link #precisionPct} is reached, like
   * {@code --max-time}.
   *
   * @throws IllegalArgumentException unless the time is positive
   */
  public Bench maxTime(Duration limit) {
    return until(new RunGoal(goal.flatMap(RunGoal::targetPct).orElse(null), limit));
  }

  private Bench until(RunGoal other) {
    return new Bench(placement, profile, settings, own, Optional.of(other), pprof, check);
  }

  /**
   * Sets any profile key, like {@code -p} on the command line: {@code set("value-size", "1KiB",
   * "64KiB")}.
   */
  public Bench set(String key, Object... values) {
    return new Bench(
        placement,
        profile,
        with(settings, key, Stream.of(values).map(String::valueOf).toList()),
        own,
        goal,
        pprof,
        check);
  }

  static <T> Map<String, T> with(Map<String, T> map, String key, T value) {
    Map<String, T> more = new LinkedHashMap<>(map);
    more.put(key, value);
    return more;
  }

  /**
   * On an existing cluster: replaces the profile's load with 50 requests per second, as the command
   * line does for built-in profiles. The benchmark is refused if it also sets {@link #clients} or a
   * higher {@link #rate}, and for {@link #capacity} and {@link #observe}, which choose their own
   * load.
   */
  public Bench gentle() {
    return at(placement.protecting(true, placement.allowGrowth(), placement.quotaBytes()));
  }

  /**
   * On an existing cluster: uses all members in its member list, like {@code --cluster-members}.
   * Managed members are always all used.
   */
  public Bench allMembers() {
    return at(placement.onAllMembers());
  }

  /**
   * On an existing cluster: sets the quota for members that do not report it, like {@code --quota}.
   */
  public Bench quota(long bytes) {
    if (bytes <= 0) {
      throw new IllegalArgumentException("the quota must be > 0 bytes, got: " + bytes);
    }
    return at(
        placement.protecting(placement.gentle(), placement.allowGrowth(), OptionalLong.of(bytes)));
  }

  /**
   * On an existing cluster: starts even if the writes could fill a database, like {@code
   * --allow-growth}. The load still stops before the quota is reached.
   */
  public Bench allowGrowth() {
    return at(placement.protecting(placement.gentle(), true, placement.quotaBytes()));
  }

  /**
   * Saves the result to a new subdirectory of {@code folder} during the run. It has the same files
   * as a result from the command line.
   */
  public Bench saveTo(Path folder) {
    return at(placement.savingTo(folder));
  }

  /**
   * After measuring, collects CPU and heap profiles from managed members in an extra run that is
   * not scored, like {@code --pprof}. They are saved with the result, so {@link #saveTo} is
   * required.
   */
  public Bench pprof() {
    return new Bench(placement, profile, settings, own, goal, true, check);
  }

  /** Adds a check of the plan, which runs after the earlier ones. */
  Bench checkedBy(Launch.Check more) {
    return new Bench(placement, profile, settings, own, goal, pprof, check.andThen(more));
  }

  private Bench at(Placement other) {
    return new Bench(other, profile, settings, own, goal, pprof, check);
  }

  /**
   * Runs the tests. Returns after all members and threads that it started have stopped.
   *
   * @throws IllegalArgumentException if a setting is invalid; in that case nothing has been started
   * @throws BenchException if the run fails, or the thread is interrupted
   */
  public Result run() {
    return execute(new Experiment.Run(goal, Optional.empty())).get(0);
  }

  /**
   * Measures writes to the leader and predicts a change, like {@code predict --endpoints}. It uses
   * the {@code writes} profile unless another is set. An existing cluster is measured on {@link
   * #allMembers}, and with a {@link #gentle} load unless one is set.
   *
   * @return see {@link Result#predict}
   * @throws IllegalArgumentException if a setting is invalid, or the change does not fit the
   *     cluster
   * @throws BenchException if the run fails, or the thread is interrupted
   */
  public List<Prediction> predict(ScaleOut change) {
    Bench bench = (profile.equals(ONE_TEST) ? profile("writes") : this).allMembers();
    return (placement.isManaged() || setsHeavierLoad() ? bench : bench.gentle())
        .checkedBy((launch, runner) -> change.check(runner))
        .execute(new Experiment.Run(goal, Optional.empty()))
        .get(0)
        .predict(change);
  }

  /**
   * Finishes a saved result, or adds runs to it as {@link #runs}, {@link #precisionPct} or {@link
   * #maxTime} specify. Unset values come from the result. The original is not changed: a new result
   * with all runs is saved beside it, or to the folder of {@link #saveTo}.
   *
   * @throws IllegalArgumentException if the tests or the environment differ from the result's, or
   *     there is nothing to add
   * @throws BenchException if the run fails, or the thread is interrupted
   */
  public Result resume(Path result) {
    Resumption resumed = Resumption.of(result);
    RunProfile stored = resumed.profile();
    Bench bench =
        profile.equals(ONE_TEST) && own.operations().isEmpty()
            ? profile(stored.fileName(), stored.text())
            : this;
    return bench.execute(new Experiment.Run(goal, Optional.of(resumed))).get(0);
  }

  /**
   * Searches for the highest rate that meets the targets, for each test. See {@link
   * Result#capacityPerSec}.
   *
   * @throws IllegalArgumentException if a setting is invalid
   * @throws BenchException if the run fails, or the thread is interrupted
   */
  public Result capacity(CapacitySearch search) {
    return set("slo", search.targets().toArray()).execute(search.experiment()).get(0);
  }

  /**
   * Applies events to managed members while all tests run at their rates, and audits the writes.
   * See {@link Result#lostWrites}. The events run once, or {@link #runs} times on new members.
   *
   * @param events such as {@code kill-leader@30s}; if empty, the profile's events are used
   * @throws IllegalArgumentException if a setting is invalid, or an event would cause quorum loss
   * @throws BenchException if the run fails, the audit cannot run, or the thread is interrupted
   */
  public Result disturb(String... events) {
    return (events.length == 0 ? this : set("events", (Object[]) events))
        .execute(new Experiment.Disturb(false, List.of()))
        .get(0);
  }

  /**
   * Runs all tests at their rates on an existing cluster while you change it, and audits the
   * writes.
   *
   * @throws IllegalArgumentException if a setting is invalid
   * @throws BenchException if the run fails, the audit cannot run, or the thread is interrupted
   */
  public Result observe(Duration length) {
    return execute(new Experiment.Observe(length)).get(0);
  }

  /**
   * Runs the tests on managed members of several etcd versions, alternating between the versions.
   * Compare the results with {@link Result#gate(Result)}. A {@link #maxTime} without a precision
   * applies to all versions together.
   *
   * @return one result for each version, in the same order
   * @throws IllegalArgumentException if a setting is invalid
   * @throws BenchException if the run fails, or the thread is interrupted
   */
  public List<Result> compareVersions(String baseline, String... others) {
    Bench limited =
        goal.filter(until -> until.targetPct().isEmpty())
            .map(until -> set("max-time", Durations.format(until.maxTime())))
            .orElse(this);
    return execute(
        new Experiment.Compare(
            Stream.concat(Stream.of(baseline), Stream.of(others))
                .map(
                    version ->
                        new Experiment.Compare.Variant(
                            version,
                            limited.set("etcd.version", version).runProfile(),
                            placement.site()))
                .toList()));
  }

  /**
   * Runs the tests as one of several workers, which coordinate through the existing cluster and
   * share the load. Every worker makes the same call with its own number.
   *
   * @param number this worker's number, from 1 to {@code workers}
   * @param runName a name that is shared by the workers of this run and unique to it
   * @return the combined result on worker 1; empty on the other workers
   * @throws IllegalArgumentException if a setting is invalid
   * @throws BenchException if the run fails, or a worker does not join within five minutes
   */
  public Optional<Result> runAsWorker(int number, int workers, String runName) {
    if (number < 1
        || number > workers
        || workers > Crew.MOST
        || !own.operations().isEmpty()
        || !Call.NAME.matcher(runName).matches()) {
      throw new IllegalArgumentException(
          "a worker needs a number between 1 and the worker count (at most "
              + Crew.MOST
              + "), a run name that contains only letters, digits, '-' and '_', and only built-in operations; got: "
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
    return at(placement.as(seat)).execute(new Experiment.Run(goal, Optional.empty())).stream()
        .findFirst();
  }

  private List<Result> execute(Experiment experiment) {
    return launch(experiment).run(check);
  }

  Launch launch(Experiment experiment) {
    boolean builtIn = settings.containsKey("operation") || !profile.equals(ONE_TEST);
    if (!builtIn && own.operations().isEmpty()) {
      throw new IllegalArgumentException(
          "no tests specified; call a method such as measure(\"put\") or profile(\"quick\")");
    }
    if (own.operations().isEmpty() && !own.parameters().isEmpty()) {
      throw new IllegalArgumentException(
          "param() applies only to custom code; for built-in operations, use set()");
    }
    if (goal.isPresent() && !(experiment instanceof Experiment.Run)) {
      throw new IllegalArgumentException(
          "precisionPct and maxTime apply only to run() and resume()");
    }
    boolean runs = experiment instanceof Experiment.Run || experiment instanceof Experiment.Compare;
    if (pprof && (!runs || placement.results().isEmpty())) {
      throw new IllegalArgumentException(
          "pprof() requires saveTo(), and applies only to run(), resume() and compareVersions()");
    }
    if (placement.gentle() && (!(experiment instanceof Experiment.Run) || setsHeavierLoad())) {
      throw new IllegalArgumentException(
          "gentle() limits run() to "
              + BuiltInProfiles.GENTLE_REQUESTS_PER_SEC
              + " requests/s, so it cannot be combined with clients, load, a higher rate, capacity() or observe(); remove one of them");
    }
    CodeFailures failures = new CodeFailures();
    RunOptions options =
        new RunOptions(
            runProfile(),
            placement.site(),
            placement.results(),
            placement.worker(),
            own.operations().isEmpty()
                ? Optional.empty()
                : Optional.of(own.forRun(builtIn, failures)),
            List.of(),
            System.getenv(),
            Time.SYSTEM,
            Optional.empty());
    return new Launch(options, experiment, pprof, failures);
  }

  private boolean setsHeavierLoad() {
    return settings.containsKey("clients")
        || settings.containsKey("load")
        || settings.getOrDefault("rate", List.of()).stream()
            .map(Doubles::tryParse)
            .anyMatch(perSec -> perSec == null || perSec > BuiltInProfiles.GENTLE_REQUESTS_PER_SEC);
  }

  private RunProfile runProfile() {
    List<ProfileOverride> overrides = new ArrayList<>();
    settings.forEach(
        (key, values) -> {
          List<String> given =
              key.equals("slo") ? values.stream().map(own::target).toList() : values;
          overrides.add(new ProfileOverride(key, given, key + "=" + String.join(",", given)));
        });
    return new RunProfile(profile.name(), profile.text(), overrides);
  }
}
