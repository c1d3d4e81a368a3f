package org.etcdbench.api;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.etcdbench.cluster.binary.EtcdBinaries;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.runner.RunPreview;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Plans each kind of run with two values of each profile key, up to the point at which it starts.
 */
@QuickSystemTest
class EverySettingIT {
  private static final String LENGTHS =
      "warmup.iterations warmup.time warmup.requests measurement.iterations measurement.time ";
  private static final String GATE = "warmup.window warmup.limit ";
  private static final String SIZE_RUNS = "size-runs.headline size-runs.others ";
  private static final String ONLY_EXISTING =
      "stop-if access.cacert access.cert access.key access.insecure-skip-tls-verify access.server-name access.user access.password-file ";
  private static final String STEADY_LOAD =
      LENGTHS + "iteration-limit runs fresh-members pairing max-error-pct ";
  private static final String PHASES = "rewatch housekeeping phases ";

  @TempDir private static Path folder;
  private static Members members;

  /** The kinds of run, with the keys that each accepts but does not apply. */
  enum Kind {
    RUN(ONLY_EXISTING),
    TIME_LIMITED(ONLY_EXISTING + SIZE_RUNS + "runs"),
    COMPARISON(ONLY_EXISTING + SIZE_RUNS),
    CAPACITY(
        ONLY_EXISTING
            + SIZE_RUNS
            + LENGTHS
            + GATE
            + PHASES
            + "measurement.requests measurement.total load clients rate arrival runs max-time forks fresh-members pairing events"),
    DISTURB(ONLY_EXISTING + STEADY_LOAD + GATE + PHASES + "max-time forks"),
    STORAGE(ONLY_EXISTING + STEADY_LOAD + GATE + PHASES),
    EXISTING("members member-cpus fresh-members pairing " + SIZE_RUNS),
    OBSERVE(STEADY_LOAD + "max-time forks members member-cpus events"),
    CUSTOM_CODE(
        ONLY_EXISTING
            + "consistency limit txn-puts stm-keys stm-writes stm-isolation stm-locker ttl key-size value-size key-space key-order driver watchers watch-keys watch-streams prev-kv compact-interval compact-keep target conns");

    private final String ignoredKeys;

    Kind(String ignoredKeys) {
      this.ignoredKeys = ignoredKeys;
    }

    boolean isOnExistingCluster() {
      return this == EXISTING || this == OBSERVE;
    }
  }

  private enum Outcome {
    APPLIED,
    REFUSED,
    WARNED,
    DROPPED
  }

  /** Ends a call once it is planned. */
  private static final class Planned extends RuntimeException {
    private final transient RunPreview preview;

    Planned(RunPreview preview) {
      this.preview = preview;
    }
  }

  @BeforeAll
  static void startTheExistingCluster() {
    members = EtcdBench.start(3);
  }

  @AfterAll
  static void stopIt() {
    members.close();
  }

  @Test
  void everyKeyOfTheSchemaHasASample() throws IOException {
    JsonNode schema = new ObjectMapper().readTree(Path.of("../docs/profile.schema.json").toFile());
    List<String> keys = new ArrayList<>();
    schema.path("properties").fieldNames().forEachRemaining(keys::add);
    keys.remove("scenarios");
    for (String map : List.of("size-runs", "etcd", "access", "observe", "warmup", "measurement")) {
      JsonNode own = schema.at("/properties/" + map + "/properties");
      JsonNode entries =
          own.isMissingNode()
              ? schema.at("/definitions/scenario/properties/" + map + "/properties")
              : own;
      keys.remove(map);
      entries.fieldNames().forEachRemaining(entry -> keys.add(map + "." + entry));
    }

    assertThat(KeySample.all())
        .extracting(KeySample::key)
        .containsExactlyInAnyOrderElementsOf(keys);
  }

  @ParameterizedTest
  @EnumSource
  void aChangedValueChangesThePlanOrIsRefusedOrGetsOneWarning(Kind kind) {
    // in parallel, because each plan waits for etcd to print its version
    Map<Outcome, List<String>> keys =
        KeySample.all().parallelStream()
            .filter(sample -> !isExempt(kind, sample.key()))
            .collect(
                groupingBy(sample -> outcome(kind, sample), mapping(KeySample::key, toList())));

    assertThat(keys).doesNotContainKey(Outcome.DROPPED);
    assertThat(keys.get(Outcome.WARNED)).containsExactlyInAnyOrder(kind.ignoredKeys.split(" "));
    assertThat(keys.get(Outcome.APPLIED)).contains("timeout", "seed");
  }

  /**
   * A description is only stored. A comparison sets its own versions, and a run with events would
   * download them.
   */
  private static boolean isExempt(Kind kind, String key) {
    return key.equals("description")
        || (key.equals("etcd.version")
            && List.of(Kind.COMPARISON, Kind.DISTURB, Kind.STORAGE).contains(kind));
  }

  private static Outcome outcome(Kind kind, KeySample sample) {
    try {
      return compareValues(kind, sample);
    } catch (IOException | ReflectiveOperationException e) {
      throw new AssertionError(sample.key(), e);
    }
  }

  private static Outcome compareValues(Kind kind, KeySample sample)
      throws IOException, ReflectiveOperationException {
    Optional<RunPreview> one = preview(kind, sample, sample.one());
    Optional<RunPreview> other = preview(kind, sample, sample.other());
    if (one.isEmpty() || other.isEmpty()) {
      return Outcome.REFUSED;
    }
    Pattern names =
        Pattern.compile(
            "(ignores?|No test uses)[^;]* " + Pattern.quote(sample.key()) + "(?![\\w-])");
    List<String> warnings =
        other.get().warnings().stream()
            .filter(text -> names.matcher(text.split(", because", 2)[0]).find())
            .toList();
    assertThat(warnings).hasSizeLessThan(2);
    if (!warnings.isEmpty()) {
      return Outcome.WARNED;
    }
    return effect(one.get().plan(), kind).equals(effect(other.get().plan(), kind))
        ? Outcome.DROPPED
        : Outcome.APPLIED;
  }

  /** Omits the profile's text and overrides, which a plan keeps whether or not it applies them. */
  private static List<Object> effect(Plan plan, Kind kind) throws ReflectiveOperationException {
    ProfileSource source = plan.source();
    List<Object> parts =
        new ArrayList<>(
            List.of(source.name(), source.objectives(), source.script(), source.runGoal()));
    for (RecordComponent component : Plan.class.getRecordComponents()) {
      if (component.getType() != ProfileSource.class) {
        parts.add(Optional.ofNullable(component.getAccessor().invoke(plan)));
      }
    }
    if (kind.isOnExistingCluster()) {
      parts.add(Profiles.access("mine.yaml", source.text(), List.of()));
    }
    return parts;
  }

  /** Returns empty if the value is refused. */
  private static Optional<RunPreview> preview(Kind kind, KeySample sample, String value)
      throws IOException {
    try {
      Bench bench =
          bench(kind, withNeedsOf(kind, sample), value)
              .checkedBy(
                  (launch, runner) -> {
                    throw new Planned(runner.preview());
                  });
      Object unexpected =
          switch (kind) {
            case RUN, STORAGE, EXISTING, CUSTOM_CODE -> bench.run();
            case TIME_LIMITED ->
                sample.key().equals("max-time") ? bench.run() : bench.maxTime(ofMinutes(5)).run();
            case COMPARISON -> bench.compareVersions("3.4", "3.5");
            case CAPACITY ->
                bench.capacity(
                    CapacitySearch.meeting(sample.key().equals("slo") ? value : "p50<1s")
                        .upTo(500));
            case DISTURB -> bench.disturb();
            case OBSERVE -> bench.observe(ofSeconds(20));
          };
      throw new AssertionError("the plan was not checked: " + unexpected);
    } catch (Planned planned) {
      return Optional.of(planned.preview);
    } catch (IllegalArgumentException | BenchException refused) {
      return Optional.empty();
    }
  }

  private static KeySample withNeedsOf(Kind kind, KeySample sample) {
    KeySample onDefaultEtcd = sample.with("etcd.version", EtcdBinaries.DEFAULT_VERSION);
    return switch (kind) {
      case DISTURB -> onDefaultEtcd.with("events", "kill-leader@5s");
      case STORAGE -> onDefaultEtcd.with("events", "compact@5s").with("db-size", "8MiB");
      case RUN, TIME_LIMITED, COMPARISON, CAPACITY, EXISTING, OBSERVE, CUSTOM_CODE -> sample;
    };
  }

  private static Bench bench(Kind kind, KeySample sample, String value) throws IOException {
    Bench bench =
        kind.isOnExistingCluster()
            ? EtcdBench.existing(
                members.endpoints().stream().map(Object::toString).toArray(String[]::new))
            : new Bench(Placement.LOCAL);
    if (kind != Kind.CUSTOM_CODE) {
      Path file = Files.createDirectories(folder.resolve(sample.key())).resolve("mine.yaml");
      return bench.profile(Files.writeString(file, sample.profile(value)));
    }
    // a profile would add its built-in tests
    Map<String, String> settings = sample.settings(value);
    settings.remove("target", "all");
    if (!sample.key().equals("operation")) {
      settings.remove("operation");
    }
    for (Map.Entry<String, String> setting : settings.entrySet()) {
      bench = bench.set(setting.getKey(), setting.getValue());
    }
    return bench.measureBlocking("mine", test -> test, (test, index) -> {});
  }
}
