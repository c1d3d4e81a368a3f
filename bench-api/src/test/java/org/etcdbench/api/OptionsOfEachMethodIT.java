package org.etcdbench.api;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.etcdbench.api.RunMethod.CAPACITY;
import static org.etcdbench.api.RunMethod.COMPARE_VERSIONS;
import static org.etcdbench.api.RunMethod.DISTURB;
import static org.etcdbench.api.RunMethod.OBSERVE;
import static org.etcdbench.api.RunMethod.PREDICT;
import static org.etcdbench.api.RunMethod.RESUME;
import static org.etcdbench.api.RunMethod.WORKER;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Streams;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.core.access.AccessSettings;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.RunGoal;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.runner.Experiment;
import org.etcdbench.runner.LocalEtcd;
import org.etcdbench.runner.Runner;
import org.etcdbench.runner.Safety;
import org.etcdbench.runner.Site;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Calls each method that runs a {@link Bench} with each option, up to the point at which it would
 * start. The expectations are those of the options' Javadoc.
 */
@QuickSystemTest
class OptionsOfEachMethodIT {
  @TempDir private static Path folder;
  private static Members members;
  private static Path binary;
  private static final Map<Where, Path> SAVED = new EnumMap<>(Where.class);

  enum Where {
    MANAGED(OBSERVE, WORKER),
    EXISTING(DISTURB, COMPARE_VERSIONS);

    private final ImmutableSet<RunMethod> refused;

    Where(RunMethod... refused) {
      this.refused = ImmutableSet.copyOf(refused);
    }
  }

  /** Ends a call once it is planned. */
  private static final class Planned extends RuntimeException {
    private final transient Launch launch;
    private final transient Plan plan;
    private final transient List<String> warnings;

    Planned(Launch launch, Runner runner) {
      this.launch = launch;
      this.plan = runner.preview().plan();
      this.warnings = runner.preview().warnings();
    }

    Stream<Scenario> tests() {
      return plan.scenarios().stream();
    }

    boolean hasRate(double perSec) {
      return tests()
          .allMatch(test -> test.load() instanceof OpenLoad load && load.warmupPerSec() == perSec);
    }

    Optional<Site.Existing> existing() {
      return launch.options().site() instanceof Site.Existing site
          ? Optional.of(site)
          : Optional.empty();
    }

    Safety safety() {
      return existing().orElseThrow().safety();
    }

    Optional<RunGoal> goal() {
      return launch.experiment() instanceof Experiment.Run run
          ? run.goal()
          : plan.source().runGoal();
    }
  }

  /**
   * An option, and what shows that it took effect.
   *
   * @param refusedBy the methods and places that refuse it
   * @param ignoredBy the methods that only warn of it
   */
  private record Option(
      String name,
      UnaryOperator<Bench> set,
      Predicate<Planned> effect,
      Set<Enum<?>> refusedBy,
      Set<RunMethod> ignoredBy) {
    static Option of(String name, UnaryOperator<Bench> set, Predicate<Planned> effect) {
      return new Option(name, set, effect, Set.of(), Set.of());
    }

    Option refusedBy(Enum<?>... methodsAndPlaces) {
      return new Option(name, set, effect, Set.of(methodsAndPlaces), ignoredBy);
    }

    Option ignoredBy(RunMethod... methods) {
      return new Option(name, set, effect, refusedBy, Set.of(methods));
    }

    @Override
    public String toString() {
      return name;
    }
  }

  private static Stream<Option> optionsOfTests() {
    return Stream.of(
        Option.of(
                "measure",
                bench -> bench.measure("range"),
                planned -> planned.tests().anyMatch(test -> test.name().equals("range")))
            .refusedBy(RESUME),
        Option.of(
                "measure",
                bench ->
                    bench.measure("mine", test -> test, (test, i) -> new CompletableFuture<>()),
                planned -> planned.tests().anyMatch(Scenario::custom))
            .refusedBy(RESUME, WORKER),
        Option.of(
                "measureBlocking",
                bench -> bench.measureBlocking("mine", test -> test, (test, i) -> {}),
                planned -> planned.tests().anyMatch(Scenario::custom))
            .refusedBy(RESUME, WORKER),
        Option.of(
                "param",
                bench -> bench.param("n", 2).measureBlocking("mine", test -> test, (test, i) -> {}),
                planned -> planned.tests().anyMatch(test -> test.parameters().containsKey("n")))
            .refusedBy(RESUME, WORKER),
        Option.of(
                "profile",
                bench -> bench.profile("quick"),
                planned -> planned.plan.source().name().equals("quick"))
            .refusedBy(RESUME),
        Option.of(
                "profile",
                bench -> bench.profile(folder.resolve("mine.yaml")),
                planned -> planned.tests().allMatch(test -> test.data().keySizeBytes() == 11))
            .refusedBy(RESUME),
        Option.of(
                "set",
                bench -> bench.set("value-size", 77),
                planned -> planned.tests().allMatch(test -> test.data().valueSizeBytes() == 77))
            .refusedBy(RESUME));
  }

  private static Stream<Option> optionsOfLoad() {
    IterationLength seven = new IterationLength.Time(ofSeconds(7));
    return Stream.of(
        Option.of(
                "clients",
                bench -> bench.clients(7),
                planned -> planned.tests().allMatch(test -> test.clients().orElse(0) == 7))
            .refusedBy(RESUME, DISTURB, OBSERVE)
            .ignoredBy(CAPACITY),
        Option.of("rate", bench -> bench.rate(33), planned -> planned.hasRate(33))
            .refusedBy(RESUME)
            .ignoredBy(CAPACITY),
        Option.of(
                "conns",
                bench -> bench.rate(20).conns(4),
                planned -> planned.tests().allMatch(test -> test.load().conns() == 4))
            .refusedBy(RESUME),
        Option.of(
                "time",
                bench -> bench.time(ofSeconds(7)),
                planned -> planned.tests().allMatch(t -> t.measurement().length().equals(seven)))
            .refusedBy(RESUME, OBSERVE)
            .ignoredBy(CAPACITY, DISTURB),
        Option.of(
                "warmup",
                bench -> bench.warmup(ofSeconds(7)),
                planned -> planned.plan.generatorWarmup().equals(ofSeconds(7)))
            .refusedBy(RESUME),
        // a resumed result has one of these runs already
        Option.of("runs", bench -> bench.runs(7), planned -> planned.plan.runs() >= 6)
            .refusedBy(OBSERVE)
            .ignoredBy(CAPACITY),
        Option.of(
                "precisionPct",
                bench -> bench.precisionPct(3),
                planned -> planned.goal().flatMap(RunGoal::targetPct).equals(Optional.of(3.0)))
            .refusedBy(CAPACITY, DISTURB, OBSERVE, COMPARE_VERSIONS, WORKER),
        Option.of(
                "maxTime",
                bench -> bench.runs(2).maxTime(ofMinutes(40)),
                planned ->
                    planned.goal().orElseThrow().maxTime().equals(ofMinutes(40))
                        && planned.plan.runs() > 10)
            .refusedBy(CAPACITY, DISTURB, OBSERVE, WORKER));
  }

  private static Stream<Option> optionsOfPlace() {
    return Stream.of(
        Option.of("gentle", Bench::gentle, planned -> planned.hasRate(50))
            .refusedBy(Where.MANAGED, RESUME, CAPACITY, OBSERVE),
        Option.of(
            "allMembers",
            Bench::allMembers,
            planned ->
                planned.existing().stream()
                    .allMatch(site -> site.endpoints().apply(AccessSettings.NONE).allMembers())),
        Option.of(
                "quota",
                bench -> bench.quota(1 << 30),
                planned -> planned.safety().quotaBytes().equals(OptionalLong.of(1 << 30)))
            .refusedBy(Where.MANAGED),
        Option.of(
                "allowGrowth",
                Bench::allowGrowth,
                planned -> planned.safety().allowed().equals(Set.of(Allowance.GROWTH)))
            .refusedBy(Where.MANAGED),
        Option.of(
                "saturate",
                Bench::saturate,
                planned -> planned.safety().consent() && !planned.safety().gentle())
            .refusedBy(Where.MANAGED),
        Option.of(
                "hashUpTo",
                bench -> bench.hashUpTo(7),
                planned -> planned.safety().hashUpToBytes() == 7)
            .refusedBy(Where.MANAGED),
        Option.of(
                "allowOtherEtcd",
                Bench::allowOtherEtcd,
                planned -> planned.launch.options().allowOtherEtcd())
            .refusedBy(Where.EXISTING),
        Option.of(
            "saveTo",
            bench -> bench.saveTo(folder),
            planned -> planned.launch.options().results().equals(Optional.of(folder))),
        Option.of(
                "etcdBinary",
                bench -> bench.etcdBinary(binary),
                planned ->
                    planned.launch.options().site() instanceof Site.Local local
                        && binary.equals(local.etcd().binary()))
            .refusedBy(Where.EXISTING, COMPARE_VERSIONS),
        Option.of(
                "pprof",
                bench -> bench.saveTo(folder).pprof(),
                planned -> planned.launch.settings().pprof())
            .refusedBy(Where.EXISTING, CAPACITY, DISTURB));
  }

  private static Stream<Option> options() {
    Slo target = Slo.parse("p90<700ms");
    Option slo =
        Option.of(
            "slo",
            bench -> bench.slo(Slo.Figure.P90, ofMillis(700)),
            planned -> planned.plan.source().objectives().contains(target));
    return Streams.concat(optionsOfTests(), optionsOfLoad(), optionsOfPlace(), Stream.of(slo));
  }

  private static Stream<Arguments> combinations() {
    return Stream.of(Where.values())
        .flatMap(
            where ->
                Stream.of(RunMethod.values())
                    .filter(method -> !where.refused.contains(method))
                    .flatMap(method -> options().map(one -> Arguments.of(where, method, one))));
  }

  @BeforeAll
  static void saveAResultForEachPlace() throws Exception {
    members = EtcdBench.start(3);
    binary = LocalEtcd.ANY.find("", System.getenv(), line -> {}).path();
    Files.writeString(folder.resolve("mine.yaml"), "key-size: 11\nscenarios: [{operation: put}]\n");
    for (Where where : Where.values()) {
      Result result =
          start(where)
              .measure("put")
              .set("target", "leader")
              .runs(1)
              .warmup(ofMillis(50))
              .time(ofMillis(100))
              .saveTo(folder.resolve(where.name()))
              .run();
      SAVED.put(where, result.directory().orElseThrow());
    }
  }

  @AfterAll
  static void stopTheMembers() {
    members.close();
  }

  private static Bench start(Where where) {
    return where == Where.MANAGED ? EtcdBench.local(1) : members.bench();
  }

  /** Adds what the method needs at least. */
  private static Bench base(Where where, RunMethod method) {
    Bench puts = start(where).measure("put");
    return switch (method) {
      case DISTURB -> EtcdBench.local(3).measure("put").set("target", "all").rate(20);
      case OBSERVE -> puts.set("target", "all").rate(20);
      case RESUME -> puts.runs(2);
      default -> puts.set("target", "leader");
    };
  }

  private static Planned plan(Where where, RunMethod method, Bench given) {
    Bench bench =
        given.checkedBy(
            (launch, runner) -> {
              throw new Planned(launch, runner);
            });
    try {
      Object unexpected =
          switch (method) {
            case RUN -> bench.run();
            case PREDICT -> bench.predict(ScaleOut.to(5));
            case RESUME -> bench.resume(SAVED.get(where));
            case CAPACITY -> bench.capacity(CapacitySearch.meeting("p50<1s").upTo(500));
            case DISTURB -> bench.disturb("kill-leader@2s");
            case OBSERVE -> bench.observe(ofSeconds(20));
            case COMPARE_VERSIONS -> bench.compareVersions("3.4", "3.5");
            case WORKER -> bench.runAsWorker(1, 2, "test");
          };
      throw new AssertionError("the plan was not checked: " + unexpected);
    } catch (Planned planned) {
      return planned;
    }
  }

  @ParameterizedTest
  @MethodSource("combinations")
  void anOptionTakesEffectOrIsRefusedOrWarnedOf(Where where, RunMethod method, Option option) {
    Supplier<Planned> call = () -> plan(where, method, option.set().apply(base(where, method)));

    if (option.refusedBy().contains(where) || option.refusedBy().contains(method)) {
      assertThatIllegalArgumentException().isThrownBy(call::get);
    } else if (option.ignoredBy().contains(method)) {
      assertThat(call.get().warnings)
          .filteredOn(text -> text.contains(" ignores "))
          .singleElement()
          .asString()
          .contains(option.name());
    } else {
      assertThat(option.effect()).accepts(call.get());
    }
  }

  @Test
  void theCombinationsCoverEveryOption() {
    assertThat(Stream.of(Bench.class.getMethods()))
        .filteredOn(method -> method.getReturnType().equals(Bench.class))
        .extracting(Method::getName)
        .hasSameElementsAs(options().map(Option::name).toList());
  }

  @ParameterizedTest
  @EnumSource
  void aMethodRefusesTheOtherKindOfCluster(Where where) {
    for (RunMethod method : where.refused) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> plan(where, method, start(where).measure("put").rate(20)))
          .withMessageContaining("start from EtcdBench.");
    }
  }

  @Test
  void aDisturbanceConnectsToAllMembersByDefault() {
    Planned planned = plan(Where.MANAGED, DISTURB, EtcdBench.local(3).measure("put").rate(20));

    assertThat(planned.tests()).extracting(Scenario::target).containsExactly(Target.ALL);
    assertThat(planned.tests()).extracting(test -> test.load().conns()).containsExactly(3);
  }

  @Test
  void aDisturbanceIsNotForked() {
    Planned planned = plan(Where.MANAGED, DISTURB, base(Where.MANAGED, DISTURB).set("forks", 2));

    assertThat(planned.plan.forked()).isFalse();
    assertThat(planned.warnings).anyMatch(text -> text.contains("forks"));
  }

  @Test
  void theDefaultsOfTheLibraryGetNoWarning() {
    Bench code =
        EtcdBench.local(3)
            .measureBlocking("mine", test -> test, (test, i) -> {})
            .rate(20)
            .warmup(ofSeconds(1));

    assertThat(plan(Where.MANAGED, DISTURB, code).warnings)
        .noneMatch(text -> text.matches(".*(conns|target|warmup).*"));
  }

  @Test
  void aSearchWithConnectionsWarnsOfAnArrivalInsteadOfRefusingIt() {
    Bench bench = EtcdBench.local(1).measure("put").conns(4).set("arrival", "poisson");

    assertThat(plan(Where.MANAGED, CAPACITY, bench).warnings)
        .filteredOn(text -> text.contains(" ignores "))
        .singleElement()
        .asString()
        .contains("arrival")
        .doesNotContain("rate");
  }

  @Test
  void aSearchAcceptsConnectionsWithoutClients() {
    Planned planned = plan(Where.MANAGED, CAPACITY, EtcdBench.local(1).measure("put").conns(4));

    assertThat(planned.tests()).extracting(test -> test.load().conns()).containsExactly(4);
    assertThat(planned.warnings).noneMatch(text -> text.contains("conns"));
  }

  @Test
  void aPredictionWithoutWritesIsRefusedBeforeAnyLoad() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> members.bench().measure("range").predict(ScaleOut.to(3)))
        .withMessageContaining("predict() needs a test of put");
  }
}
