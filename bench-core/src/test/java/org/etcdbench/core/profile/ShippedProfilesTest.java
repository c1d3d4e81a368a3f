package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.core.plan.FreshMembers;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.SizeRuns;
import org.etcdbench.core.run.benchmark.Estimate;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.BuiltInProfiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the built-in profiles and the examples in the profile reference. */
class ShippedProfilesTest {
  private static final Path ROOT = Path.of("..");
  private static final Path REFERENCE = ROOT.resolve("docs/reference/profiles.md");
  private static final Pattern YAML = Pattern.compile("(?ms)^```yaml\\n(.*?)^```$");

  @ParameterizedTest
  @MethodSource("shipped")
  void areValid(Path file) throws ProfileException {
    Plan plan = TestProfiles.read(file, List.of());

    assertThat(file.getFileName()).hasToString(plan.source().name() + ".yaml");
  }

  @ParameterizedTest
  @MethodSource("samples")
  void referenceExamplesAreValid(String sample) throws ProfileException {
    assertThat(TestProfiles.plan(sample).scenarios()).isNotEmpty();
  }

  @ParameterizedTest
  @MethodSource("keys")
  void everyKeyIsInTheReference(String key) throws IOException {
    assertThat(Files.readString(ProfileKeysPageTest.PAGE)).contains("| `" + key + "` |");
  }

  @Test
  void onlyKubernetesAndStorageCompact() throws ProfileException {
    for (String name : BuiltInProfiles.names()) {
      assertThat(TestProfiles.plan(BuiltInProfiles.text(name).orElseThrow()).compacts())
          .as(name)
          .isEqualTo(List.of("kubernetes", "storage").contains(name));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          etcd.args=--auto-compaction-retention=1s                               | true
          etcd.args=--auto-compaction-retention,1000                             | true
          etcd.flags.auto-compaction-retention=0.5h                              | true
          etcd.env.ETCD_AUTO_COMPACTION_RETENTION=5m                             | true
          etcd.args=--auto-compaction-retention=0                                | false
          etcd.args=--auto-compaction-retention=1,--auto-compaction-retention=0s | false
          etcd.env.ETCD_AUTO_COMPACTION_RETENTION=0h0m                           | false
          etcd.env.ETCD_AUTO_COMPACTION_MODE=revision                            | false
          """)
  void aProfileCompactsIfItsMembersHaveARetention(String override, boolean compacts) {
    String writes = BuiltInProfiles.text("writes").orElseThrow();

    assertThat(TestProfiles.plan(writes, override).compacts()).isEqualTo(compacts);
  }

  @Test
  void aProfileCompactsIfAnyOfItsTestsHasAnInterval() throws ProfileException {
    String writes = BuiltInProfiles.text("writes").orElseThrow();

    assertThat(TestProfiles.plan(writes + "compact-interval: [none, 1s]\n").compacts()).isTrue();
    assertThat(TestProfiles.plan(writes + "compact-interval: none\n").compacts()).isFalse();
  }

  @Test
  void quickHoldsTheSevenRows() throws ProfileException {
    Plan plan = TestProfiles.read(ROOT.resolve("profiles/quick.yaml"), List.of());

    assertThat(plan.scenarios()).extracting(Scenario::id).containsExactlyElementsOf(rows(1000));
    assertThat(plan.runs()).isEqualTo(3);
    assertThat(plan.freshMembers()).isEqualTo(FreshMembers.REPETITION);
    assertThat(plan.warmUntilSteady()).isTrue();
    assertThat(plan.scenarios())
        .extracting(Scenario::warmup)
        .containsOnly(once(Duration.ofMillis(400)));
    assertThat(plan.sizeRuns()).isEqualTo(new SizeRuns(5, 2));
    assertThat(Estimate.of(plan)).isLessThan(Duration.ofMinutes(2));
  }

  @ParameterizedTest
  @CsvSource({"load=1/1, 2500", "load=100/100, 2500", "rate=100, 2500", "target=all, 500"})
  void quickKeepsTheLongerOfTwoTestsThatAnOverrideMakesEqual(String override, long firstMs)
      throws ProfileException {
    Plan plan =
        TestProfiles.read(
            ROOT.resolve("profiles/quick.yaml"), List.of(ProfileOverride.parse(override)));

    assertThat(plan.scenarios())
        .extracting(Scenario::id)
        .doesNotHaveDuplicates()
        .hasSizeLessThan(14);
    assertThat(plan.scenarios().get(0).measurement()).isEqualTo(once(Duration.ofMillis(firstMs)));
  }

  @Test
  void quickCanBeMeasuredByRequests() throws ProfileException {
    Plan plan =
        TestProfiles.read(
            ROOT.resolve("profiles/quick.yaml"),
            List.of(ProfileOverride.parse("measurement.requests=10000")));

    assertThat(plan.scenarios())
        .extracting(test -> test.measurement().length())
        .containsOnly(new IterationLength.Requests(10_000, false));
    assertThat(plan.cpuDemand().pairing()).isEqualTo(Pairing.ALTERNATING);
  }

  @Test
  void clusterSizeHoldsTheSevenRows() throws ProfileException {
    Plan plan = TestProfiles.read(ROOT.resolve("profiles/cluster-size.yaml"), List.of());

    assertThat(plan.scenarios()).extracting(Scenario::id).containsExactlyElementsOf(rows(10_000));
    assertThat(plan.runs()).isEqualTo(8);
    assertThat(plan.scenarios())
        .allSatisfy(
            s -> {
              assertThat(s.warmup()).isEqualTo(once(Duration.ofSeconds(1)));
              assertThat(s.measurement()).isEqualTo(once(Duration.ofSeconds(6)));
            });
  }

  @Test
  void openLoadSweepsRatesInLessThanFiveMinutes() throws ProfileException {
    Plan plan = TestProfiles.read(ROOT.resolve("profiles/open-load.yaml"), List.of());

    assertThat(plan.scenarios())
        .extracting(Scenario::id)
        .containsExactly(
            "m3-put-leader-c10r250p-k8-v256-n10000-lean",
            "m3-put-leader-c10r500p-k8-v256-n10000-lean",
            "m3-put-leader-c10r1000p-k8-v256-n10000-lean",
            "m3-range-linearizable-all-c10r1000p-k8-v256-n10000-lean",
            "m3-range-linearizable-all-c10r2000p-k8-v256-n10000-lean");
    assertThat(plan.runs()).isEqualTo(5);
    assertThat(Estimate.of(plan)).isLessThan(Duration.ofMinutes(5));
  }

  @ParameterizedTest
  @MethodSource("shipped")
  void theReferenceNamesEveryProfile(Path file) throws IOException {
    assertThat(Files.readString(REFERENCE)).contains("`" + file.getFileName() + "`");
  }

  @Test
  void workedExampleExpandsAsTheReferenceSays() throws IOException, ProfileException {
    String sample =
        samples().filter(s -> s.startsWith("name: read-cost")).findFirst().orElseThrow();
    List<String> ids = TestProfiles.ids(sample);

    assertThat(ids).hasSize(20);
    assertThat(Files.readString(REFERENCE)).contains("`" + ids.get(0) + "`");
  }

  private static Iterations once(Duration time) {
    return new Iterations(1, new IterationLength.Time(time));
  }

  private static List<String> rows(int keySpace) {
    return Stream.of(
            "put-leader-c1x1",
            "put-leader-c100x100",
            "put-all-c100x100",
            "range-linearizable-leader-c1x1",
            "range-serializable-leader-c1x1",
            "range-linearizable-all-c100x100",
            "range-serializable-all-c100x100")
        .flatMap(row -> Stream.of("m3-" + row, "m7-" + row))
        .map(row -> row + "-k8-v256-n" + keySpace + "-lean")
        .toList();
  }

  private static List<Path> shipped() throws IOException {
    try (Stream<Path> files = Files.list(ROOT.resolve("profiles"))) {
      return files.sorted().toList();
    }
  }

  static Stream<String> samples() throws IOException {
    return YAML.matcher(Files.readString(REFERENCE)).results().map(m -> m.group(1));
  }

  private static Stream<String> keys() {
    return Stream.of(Keys.TOP, Keys.SCENARIO, Keys.OVERRIDE)
        .flatMap(List::stream)
        .map(key -> key.replace(".NAME", ""))
        .distinct();
  }
}
