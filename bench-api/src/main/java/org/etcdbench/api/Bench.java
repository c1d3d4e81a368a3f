package org.etcdbench.api;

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
import org.etcdbench.api.runner.RunOptions;
import org.etcdbench.api.runner.RunOutcome;
import org.etcdbench.api.runner.RunProfile;
import org.etcdbench.api.runner.Runner;
import org.etcdbench.api.runner.WorkerSeat;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.text.BuiltInProfiles;
import org.etcdbench.core.text.TextFile;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.workers.Crew;
import org.etcdbench.core.workload.WorkerShare;

/**
 * A benchmark that has not run yet. Immutable: each method returns another one. What is not said is
 * as in a profile that does not say it: one client, 5 runs of 15 s. Values are checked by {@link
 * #run}, before anything is started.
 */
public final class Bench {
  private static final ProfileSource ONE_TEST =
      new ProfileSource("library", "scenarios:\n  - operation: put\n", List.of());

  private static final Duration WORKER_PATIENCE = Duration.ofMinutes(5);

  private final Placement placement;
  private final ProfileSource profile;
  private final Map<String, List<String>> settings;
  private final Map<String, OwnOperation> own;

  Bench(Placement placement) {
    this(placement, ONE_TEST, Map.of(), Map.of());
  }

  private Bench(
      Placement placement,
      ProfileSource profile,
      Map<String, List<String>> settings,
      Map<String, OwnOperation> own) {
    this.placement = placement;
    this.profile = profile;
    this.settings = settings;
    this.own = own;
  }

  /**
   * Adds a test for each of these operations, named as in profiles: {@code put}, {@code range},
   * {@code lock}.
   */
  public Bench measure(String... operations) {
    return set(
        "operation",
        Stream.concat(settings.getOrDefault("operation", List.of()).stream(), Stream.of(operations))
            .toArray());
  }

  /**
   * Adds a test of your own code, which takes turns with the others under the same load.
   *
   * @param name letters, digits, {@code -} and {@code _}; not that of an operation, or of another
   *     test
   * @throws IllegalArgumentException for another name, or members that come and go with each run
   */
  public Bench measure(String name, OwnOperation operation) {
    if (placement.local()) {
      throw new IllegalArgumentException(
          "your code cannot know members that are started for each run: use EtcdBench.start");
    }
    if (!Call.NAME.matcher(name).matches()
        || own.containsKey(name)
        || Stream.of(Operation.values()).map(Operation::label).anyMatch(name::equals)) {
      throw new IllegalArgumentException(
          "a test needs a name of letters, digits, '-' and '_' that no other test or operation has, got: '"
              + name
              + "'");
    }
    return new Bench(placement, profile, settings, with(own, name, operation));
  }

  /**
   * The tests of a built-in profile, such as {@code kubernetes}; all else that is said here
   * overrides it.
   */
  public Bench profile(String name) {
    return profile(
        name,
        BuiltInProfiles.text(name)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "no profile '"
                            + name
                            + "'; there are: "
                            + String.join(", ", BuiltInProfiles.names()))));
  }

  /** The same of a file. */
  public Bench profile(Path file) {
    return profile(file.toString(), BenchException.unchecked(() -> TextFile.read(file, 1 << 20)));
  }

  private Bench profile(String name, String text) {
    return new Bench(placement, new ProfileSource(name, text, List.of()), settings, own);
  }

  /** A closed load: each of so many clients sends its next request when the last one is done. */
  public Bench clients(int count) {
    return set("clients", count);
  }

  /** An open load: so many requests are due in a second, whatever the cluster does. */
  public Bench rate(double perSec) {
    return set("rate", BigDecimal.valueOf(perSec).stripTrailingZeros().toPlainString());
  }

  /** Over so many connections. */
  public Bench conns(int count) {
    return set("conns", count);
  }

  /** Each run measures for so long. */
  public Bench time(Duration length) {
    return set("measurement.iterations", 1).set("measurement.time", Durations.format(length));
  }

  /** Each run warms up for so long, and so does the load generator once. */
  public Bench warmup(Duration length) {
    return set("warmup.time", Durations.format(length))
        .set("generator-warmup", Durations.format(length));
  }

  /** Each test is repeated so often; a {@link Ratio} has an interval from 4 on. */
  public Bench runs(int count) {
    return set("runs", count);
  }

  /** Any key of a profile, as {@code -p} sets it: {@code set("value-size", "1KiB", "64KiB")}. */
  public Bench set(String key, Object... values) {
    return new Bench(
        placement,
        profile,
        with(settings, key, Stream.of(values).map(String::valueOf).toList()),
        own);
  }

  private static <T> Map<String, T> with(Map<String, T> map, String key, T value) {
    Map<String, T> more = new LinkedHashMap<>(map);
    more.put(key, value);
    return more;
  }

  /**
   * On an existing cluster: replaces the profile's load with 50 requests per second, as the command
   * line does for built-in profiles. It has no effect together with {@link #rate} or {@link
   * #clients}.
   */
  public Bench gentle() {
    return at(placement.protecting(true, placement.allowGrowth(), placement.quotaBytes()));
  }

  /** On an existing cluster: the quota of members that do not report it, like {@code --quota}. */
  public Bench quota(long bytes) {
    if (bytes <= 0) {
      throw new IllegalArgumentException("the quota must be > 0 bytes, got: " + bytes);
    }
    return at(
        placement.protecting(placement.gentle(), placement.allowGrowth(), OptionalLong.of(bytes)));
  }

  /**
   * On an existing cluster: starts even if the writes could fill a database, like {@code
   * --allow-growth}. The load still stops before the quota.
   */
  public Bench allowGrowth() {
    return at(placement.protecting(placement.gentle(), true, placement.quotaBytes()));
  }

  /**
   * Saves the result in a new directory of this folder while it is measured, with the same files as
   * the command line.
   */
  public Bench saveTo(Path folder) {
    return at(placement.savingTo(folder));
  }

  private Bench at(Placement other) {
    return new Bench(other, profile, settings, own);
  }

  /**
   * Runs the tests, and returns when everything that it started has ended.
   *
   * @throws IllegalArgumentException if a setting is invalid; nothing has been started then
   * @throws BenchException if it fails, or the thread is interrupted
   */
  public Result run() {
    return carryOut(new Experiment.Run()).get(0);
  }

  /**
   * Searches for the highest rate that meets the targets, for each test. See {@link
   * Result#capacityPerSec}.
   *
   * @throws IllegalArgumentException if a setting is invalid
   * @throws BenchException if it fails, or the thread is interrupted
   */
  public Result capacity(CapacitySearch search) {
    return set("slo", search.targets().toArray()).carryOut(search.experiment()).get(0);
  }

  /**
   * Applies events to local members while all tests run at their rates, and audits the writes. See
   * {@link Result#lostWrites}.
   *
   * @param events such as {@code kill-leader@30s}; none for those of the profile
   * @throws IllegalArgumentException if a setting is invalid, or an event would cause quorum loss
   * @throws BenchException if it fails, the audit cannot run, or the thread is interrupted
   */
  public Result disturb(String... events) {
    return (events.length == 0 ? this : set("events", (Object[]) events))
        .carryOut(new Experiment.Disturb(false))
        .get(0);
  }

  /**
   * Runs all tests at their rates on an existing cluster while you change it, and audits the
   * writes.
   *
   * @throws IllegalArgumentException if a setting is invalid
   * @throws BenchException if it fails, the audit cannot run, or the thread is interrupted
   */
  public Result observe(Duration length) {
    return carryOut(new Experiment.Observe(length)).get(0);
  }

  /**
   * Runs the tests on local members of several etcd versions, which take turns. Compare the results
   * with {@link Result#gate(Result)}.
   *
   * @return one result for each version, in the same order
   * @throws IllegalArgumentException if a setting is invalid
   * @throws BenchException if it fails, or the thread is interrupted
   */
  public List<Result> compareVersions(String baseline, String... others) {
    return carryOut(
        new Experiment.Compare(
            Stream.concat(Stream.of(baseline), Stream.of(others))
                .map(
                    version ->
                        new Experiment.Compare.Variant(
                            version, set("etcd.version", version).runProfile(), placement.site()))
                .toList()));
  }

  /**
   * Runs the tests as one of several workers, which meet at the existing cluster and share the
   * load. Every worker makes the same call with its own number.
   *
   * @param number from 1 to {@code workers}
   * @param runName shared by the workers of this run, and by no others
   * @return the result of all workers on worker 1; empty on the others
   * @throws IllegalArgumentException if a setting is invalid
   * @throws BenchException if it fails, or a worker does not join within five minutes
   */
  public Optional<Result> runAsWorker(int number, int workers, String runName) {
    if (number < 1
        || number > workers
        || workers > Crew.MOST
        || !own.isEmpty()
        || !Call.NAME.matcher(runName).matches()) {
      throw new IllegalArgumentException(
          "a worker needs a number from 1 to at most "
              + Crew.MOST
              + ", a run name of letters, digits, '-' and '_', and only built-in operations; got: "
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
            WORKER_PATIENCE,
            "etcd-bench " + Runner.version());
    return at(placement.as(seat)).carryOut(new Experiment.Run()).stream().findFirst();
  }

  private List<Result> carryOut(Experiment experiment) {
    LogListener listener = new LogListener();
    List<RunOutcome> outcomes =
        BenchException.unchecked(
            () -> {
              Runner runner = prepare(experiment);
              runner.preview().notice().forEach(listener::progress);
              runner.preview().warnings().forEach(listener::warning);
              return runner.run(listener);
            });
    outcomes.forEach(BenchException::requireComplete);
    return outcomes.stream()
        .map(outcome -> new Result(outcome.result(), outcome.directory()))
        .toList();
  }

  Runner prepare(Experiment experiment) throws ClusterException, InterruptedException {
    boolean builtIn = settings.containsKey("operation") || !profile.equals(ONE_TEST);
    if (!builtIn && own.isEmpty()) {
      throw new IllegalArgumentException(
          "say what to measure, as with measure(\"put\") or profile(\"quick\")");
    }
    if (!own.isEmpty() && !(experiment instanceof Experiment.Run)) {
      throw new IllegalArgumentException("tests of your own code can only be measured with run()");
    }
    RunOptions options =
        new RunOptions(
            runProfile(),
            placement.site(),
            placement.results(),
            placement.worker(),
            own.isEmpty() ? Optional.empty() : Optional.of(new OwnTests(own, builtIn)),
            List.of(),
            System.getenv(),
            Time.SYSTEM);
    return Runner.prepare(options, experiment, new LogListener()::progress);
  }

  private RunProfile runProfile() {
    List<ProfileOverride> overrides = new ArrayList<>();
    settings.forEach(
        (key, values) ->
            overrides.add(new ProfileOverride(key, values, key + "=" + String.join(",", values))));
    return new RunProfile(profile.name(), profile.text(), overrides);
  }
}
