package org.etcdbench.report.compare;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.Sets;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.EnvironmentKey;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.imports.ImportedSamples;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.format.ComparisonJson;
import org.etcdbench.report.format.ComparisonView;
import org.etcdbench.report.summary.SizeChanges;
import org.etcdbench.report.util.Results;
import org.etcdbench.report.view.detail.OmissionView;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@QuickSystemTest
class OmissionTest {
  private static final int SEEDS = 25;

  static Stream<String> keys() {
    return Stream.of(
            Stream.of(ScenarioKey.values()).map(ScenarioKey::label),
            Stream.of(EnvironmentKey.values()).map(EnvironmentKey::label),
            Stream.of(ComparedKey.RESULT))
        .flatMap(labels -> labels);
  }

  @ParameterizedTest
  @MethodSource("keys")
  void comparesEachRowOrNamesItWithAReason(String label) throws IOException {
    ComparedKey key = ComparedKey.parse(label);
    int checked = 0;
    for (List<BenchResult> results : SAMPLES) {
      Comparison comparison;
      try {
        comparison = ImportMatching.by(key, results);
      } catch (IllegalArgumentException e) {
        // the key does not tell two rows apart, so the whole comparison is refused
        continue;
      }
      check(comparison, results);
      checked++;
    }

    assertThat(checked).isGreaterThan(SEEDS / 3);
  }

  @Test
  void comparesOrNamesEachRowOfAnImportThatIsNotABaseline() throws IOException {
    int checked = 0;
    for (List<BenchResult> results : SAMPLES) {
      SizeChanges changes =
          SizeChanges.ofImport(ImportMatching.by(new ComparedKey.OfResult(), results), results)
              .orElse(null);
      if (changes == null) {
        continue;
      }
      Comparison bySize = changes.subject().bySize();
      long baselines =
          ComparedRows.of(bySize.shared())
              .filter(row -> row.value().equals(bySize.base().orElseThrow()))
              .count();

      assertThat(baselines + changes.rows().size() + changes.gaps().size())
          .isEqualTo(changes.subject().result().scenarios().size());
      if (!changes.rows().isEmpty()) {
        StringBuilder json = new StringBuilder();
        ComparisonJson.write(changes, results, Integer.MAX_VALUE, json);
        assertThat(new ObjectMapper().readTree(json.toString()).get("not_compared"))
            .hasSameSizeAs(changes.gaps());
        assertThat(ComparisonView.page(changes, List.of()).sections().get()).isNotEmpty();
      }
      checked++;
    }

    assertThat(checked).isPositive();
  }

  @Test
  void namesARowWithoutAVariantIfAVariantIsCalledNone() {
    BenchResult result =
        ImportedSamples.result("op,variant,qps\nput,(none),9\nput,-,8", "members=3");

    assertThat(Omission.of(Comparison.by(ScenarioKey.VARIANT, result), List.of(result)))
        .extracting(Omission::reason)
        .containsExactly(Omission.Reason.NO_VALUE, Omission.Reason.NO_COUNTERPART);
  }

  private static final List<List<BenchResult>> SAMPLES =
      Stream.iterate(0, seed -> seed + 1)
          .limit(SEEDS)
          .map(seed -> results(new Random(seed * 7919L)))
          .toList();

  private static void check(Comparison comparison, List<BenchResult> results) throws IOException {
    List<Omission> omissions = Omission.of(comparison, results);
    List<ScenarioResult> accounted =
        Stream.concat(
                ComparedRows.of(comparison.shared()).map(Comparison.Row::result),
                omissions.stream().map(Omission::row))
            .toList();
    Set<ScenarioResult> missing = Sets.newIdentityHashSet();
    Results.rows(results).forEach(missing::add);
    assertThat(accounted).hasSameSizeAs(missing);
    accounted.forEach(missing::remove);
    assertThat(missing).isEmpty();

    assertThat(new OmissionView(comparison, results).paragraphs().isEmpty())
        .isEqualTo(omissions.isEmpty());
    List<String> listed =
        ComparisonView.of(comparison, results).summary().stream()
            .filter(
                block ->
                    block instanceof Block.Group group && group.title().startsWith("Not compared"))
            .flatMap(
                block -> ((Block.Items) ((Block.Group) block).blocks().get(0)).items().stream())
            .toList();
    assertThat(listed).hasSameSizeAs(omissions);

    StringBuilder json = new StringBuilder();
    ComparisonJson.write(comparison, results, List.of(), Integer.MAX_VALUE, json);
    assertThat(
            new ObjectMapper()
                .readTree(json.toString())
                .get("not_compared")
                .findValuesAsText("name"))
        .isEqualTo(omissions.stream().map(one -> RowLabels.ofAllKeys().of(one.row())).toList());
  }

  private static List<BenchResult> results(Random random) {
    return Stream.generate(() -> random.nextInt(3) == 0 ? measured(random) : imported(random))
        .limit(1 + random.nextInt(3))
        .toList();
  }

  private static BenchResult measured(Random random) {
    ResultSamples samples = new ResultSamples().row(ResultSamples.put(3), 1, 1.6);
    Stream.of(
            ResultSamples.put(7),
            ResultSamples.range(3, Consistency.LINEARIZABLE),
            ResultSamples.range(3, Consistency.SERIALIZABLE))
        .filter(scenario -> random.nextBoolean())
        .forEach(scenario -> samples.row(scenario, 1, 2.4));
    return samples.build();
  }

  /** Rows that each differ from one test in a few cells, of which some are unknown. */
  private static BenchResult imported(Random random) {
    List<List<String>> choices =
        List.of(
            List.of("3", "7"),
            List.of(
                "put,-,-,-",
                "range,serializable,-,-",
                "range,-,-,-",
                "list,-,5,-",
                "list,-,9,-",
                "grant,-,-,30",
                "grant,-,-,60"),
            List.of("1,-", "100,-", "-,-", "-,500", "-,900"),
            List.of("leader", "all", "-"),
            List.of("-", "1", "100"),
            List.of("256", "64", "-"),
            List.of("-", "1", "100000"),
            List.of("-", "lean", "jetcd"),
            List.of("-", "old", "new"));
    Set<String> rows = new LinkedHashSet<>();
    for (int i = 0; i < 12; i++) {
      rows.add(
          choices.stream()
              .map(values -> values.get(random.nextInt(5) == 0 ? random.nextInt(values.size()) : 0))
              .collect(Collectors.joining(",")));
    }
    return ImportedSamples.result(
        rows.stream()
            .map(row -> row + "," + (100 + random.nextInt(400)))
            .collect(
                Collectors.joining(
                    "\n",
                    "members,op,consistency,limit,ttl,clients,rate,target,conns,value size,key space,driver,variant,qps\n",
                    "")));
  }
}
