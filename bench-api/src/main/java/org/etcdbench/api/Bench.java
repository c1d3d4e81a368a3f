package org.etcdbench.api;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.cluster.ClusterProvider;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.run.Benchmark;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.text.BuiltInProfiles;
import org.etcdbench.core.text.TextFile;
import org.etcdbench.core.time.Time;

/**
 * A benchmark that has not run yet. Immutable: each method returns another one. What is not said is
 * as in a profile that does not say it: one client, 5 runs of 15 s. Values are checked by {@link
 * #run}, before anything is started.
 */
public final class Bench {
  private static final ProfileSource ONE_TEST =
      new ProfileSource("library", "scenarios:\n  - operation: put\n", List.of());

  private final Site site;
  private final ProfileSource profile;
  private final Map<String, List<String>> settings;
  private final Map<String, OwnOperation> own;

  Bench(Site site) {
    this(site, ONE_TEST, Map.of(), Map.of());
  }

  private Bench(
      Site site,
      ProfileSource profile,
      Map<String, List<String>> settings,
      Map<String, OwnOperation> own) {
    this.site = site;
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
    if (site instanceof LocalSite) {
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
    return new Bench(site, profile, settings, with(own, name, operation));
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
    return new Bench(site, new ProfileSource(name, text, List.of()), settings, own);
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
        site, profile, with(settings, key, Stream.of(values).map(String::valueOf).toList()), own);
  }

  private static <T> Map<String, T> with(Map<String, T> map, String key, T value) {
    Map<String, T> more = new LinkedHashMap<>(map);
    more.put(key, value);
    return more;
  }

  /**
   * Measures, and returns when all that it started is gone.
   *
   * @throws IllegalArgumentException naming all that is wrong with what was said
   * @throws BenchException if it cannot be carried out, or the thread is interrupted
   */
  public Result run() {
    return BenchException.unchecked(
        () -> {
          Plan plan = site.plan(this);
          String id = ResultStore.id(Time.SYSTEM.now(), plan.source().name());
          try (ClusterProvider clusters = site.clusters(plan, id)) {
            String version =
                Objects.requireNonNullElse(
                    Bench.class.getPackage().getImplementationVersion(), "development");
            Benchmark.End end =
                new Benchmark(
                        plan,
                        new Session(
                            id,
                            clusters,
                            version,
                            Time.SYSTEM,
                            new RunListener() {},
                            this::driver,
                            Optional.empty()),
                        null)
                    .run();
            if (end.result().status() == BenchResult.Status.INTERRUPTED) {
              throw new InterruptedException();
            }
            if (end.failed().isPresent()) {
              throw new BenchException(end.failed().get(), null);
            }
            return new Result(end.result());
          }
        });
  }

  private Driver driver(Scenario test) {
    return new OwnDriver(Objects.requireNonNull(own.get(test.keys())), test.timeout());
  }

  Plan plan(MemberNames names) {
    boolean ours = settings.containsKey("operation") || !profile.equals(ONE_TEST);
    if (!ours && own.isEmpty()) {
      throw new IllegalArgumentException(
          "say what to measure, as with measure(\"put\") or profile(\"quick\")");
    }
    Plan plan = parsed(names);
    if (plan.forked() || !plan.source().script().isEmpty()) {
      throw new IllegalArgumentException("forks and events are for the command line");
    }
    List<Scenario> tests = new ArrayList<>(ours ? plan.scenarios() : List.of());
    Map<Load, Scenario> byLoad = new LinkedHashMap<>();
    plan.scenarios().forEach(test -> byLoad.putIfAbsent(test.load(), test));
    own.keySet().forEach(name -> byLoad.values().forEach(like -> tests.add(calls(name, like))));
    return plan.with(tests);
  }

  private Plan parsed(MemberNames names) {
    List<ProfileOverride> overrides = new ArrayList<>();
    settings.forEach(
        (key, values) ->
            overrides.add(new ProfileOverride(key, values, key + "=" + String.join(",", values))));
    try {
      return Profiles.parse(profile.name(), profile.text(), overrides, names);
    } catch (ProfileException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private static Scenario calls(String name, Scenario like) {
    return new Scenario(
        like.members(),
        DriverKind.OTHER,
        Operation.CALL,
        null,
        Target.ALL,
        like.load(),
        like.data(),
        like.warmup(),
        like.measurement(),
        like.timeout(),
        null,
        null,
        name,
        null,
        null);
  }
}
