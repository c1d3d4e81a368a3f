package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.ImportMatching;
import org.etcdbench.report.compare.Omission;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VariantComparisonTest {
  private static final String OLD = Fixtures.text("two-builds/old.csv");
  private static final String NEW = Fixtures.text("two-builds/new.csv");

  /** Imports files, each given as its name followed by its content. */
  private static BenchResult imported(String... files) throws ImportException {
    List<Map.Entry<String, String>> named =
        Stream.iterate(0, i -> i < files.length, i -> i + 2)
            .map(i -> Map.entry(files[i], files[i + 1]))
            .toList();
    return Fixtures.result(new Importer(GivenKeys.parse(List.of("members=1")), null).read(named));
  }

  private static Comparison byVariant(BenchResult... results) {
    return ImportMatching.by(new ComparedKey.OfScenario(ScenarioKey.VARIANT), List.of(results));
  }

  /** The values and throughputs of each group that compares something. */
  private static List<String> compared(Comparison comparison) {
    return comparison.shared().groups().stream()
        .map(
            group ->
                group.rows().stream()
                    .map(row -> row.value() + "=" + Math.round(row.result().okPerSec()))
                    .collect(Collectors.joining(" ")))
        .toList();
  }

  /** A heat map whose reads and writes per second are the ratio times 1 and 2 times the speed. */
  private static String heatmap(int speed, int... ratios) {
    StringBuilder text = new StringBuilder("type,ratio,conn_size,value_size,iter1\n");
    for (int ratio : ratios) {
      text.append("DATA," + ratio + ",32,256," + ratio * speed + ":" + 2 * ratio * speed + "\n");
    }
    return text.toString();
  }

  private static String output(String command, int perSec) {
    return "$ benchmark --conns=1 "
        + command
        + "\n  Average: 0.0010 secs.\n  Requests/sec: "
        + perSec
        + ".0000\n";
  }

  @Test
  void aWholeVariantAsTheBaselineStandsForItsName() throws ImportException {
    Comparison comparison = byVariant(imported("old.csv", OLD, "new.csv", NEW));

    assertThat(comparison.withBase("rw-ratio 8, new").values()).containsExactly("new", "old");
  }

  @Test
  void twoHeatmapsAreComparedAtEachRatio() throws ImportException {
    Comparison comparison = byVariant(imported("old.csv", OLD, "new.csv", NEW));

    assertThat(compared(comparison))
        .containsExactly(
            "old=1000 new=1000", "old=8000 new=8000", "old=6000 new=4800", "old=750 new=600");
    assertThat(comparison.groups()).extracting(Comparison.Group::label).doesNotHaveDuplicates();
  }

  @Test
  void heatmapsHaveTheIdsOfStoredResults() throws ImportException {
    String reads = "m1-list-linearizable-leader-c32x32-k8-v256-n1-xee786ad8-l100-y%s-other";

    assertThat(imported("old.csv", OLD).scenarios().get(0).scenario().id())
        .isEqualTo(reads.formatted("9f17df99"));
    assertThat(imported("old.csv", OLD, "new.csv", NEW).scenarios().get(0).scenario().id())
        .isEqualTo(reads.formatted("c78d3c3a"));
  }

  @ParameterizedTest
  @CsvSource({
    "main/result.csv, patch/result.csv, main, patch",
    "build 1/a.csv, build 2/b.csv, 'build 1, a', 'build 2, b'",
    "TLS.csv, plain.csv, TLS, plain"
  })
  void theDifferingPartsOfPathsNameTheBuilds(String one, String other, String base, String next)
      throws ImportException {
    Comparison comparison = byVariant(imported(one, OLD, other, NEW));

    assertThat(comparison.values()).containsExactly(base, next);
    assertThat(comparison.shared().groups()).hasSize(4);
  }

  @Test
  void heatmapsWithOtherRatiosAreComparedOnlyAtTheCommonOnes() throws ImportException {
    BenchResult result =
        imported(
            "a.csv", heatmap(100, 1, 2, 3),
            "b.csv", heatmap(94, 2, 3, 4),
            "c.csv", heatmap(110, 3),
            "d.csv", heatmap(50, 9));
    Comparison comparison = byVariant(result);

    assertThat(compared(comparison))
        .containsExactly("a=200 b=188", "a=400 b=376", "a=300 b=282 c=330", "a=600 b=564 c=660");
    assertThat(Omission.of(comparison, List.of(result)))
        .extracting(one -> one.row().scenario().variant(), Omission::reason)
        .hasSize(6)
        .containsOnly(
            tuple("rw-ratio 9", Omission.Reason.NO_VALUE),
            tuple("rw-ratio 1, a", Omission.Reason.NO_COUNTERPART),
            tuple("rw-ratio 4, b", Omission.Reason.NO_COUNTERPART));
  }

  @Test
  void theRatiosOfSeveralResultsAreNotMatchedWithEachOther() throws ImportException {
    Comparison comparison =
        byVariant(
            imported("a.csv", heatmap(100, 1), "b.csv", heatmap(94, 1)),
            imported("c.csv", heatmap(100, 2), "d.csv", heatmap(94, 2)));

    assertThat(compared(comparison))
        .containsExactly("a=100 b=94", "a=200 b=188", "c=200 d=188", "c=400 d=376");
  }

  @Test
  void workloadsAreComparedIfNothingElseDiffers() throws ImportException {
    assertThat(compared(byVariant(imported("a.csv", heatmap(100, 1, 2)))))
        .containsExactly("rw-ratio 1=100 rw-ratio 2=200", "rw-ratio 1=200 rw-ratio 2=400");
  }

  @ParameterizedTest
  @CsvSource({
    "txn-put --txn-ops=1, txn-put --txn-ops=16",
    "put, put --compact-interval=10s --compact-index-delta=100",
    "put, put --sequential-keys",
    "put --total=1000, put --total=2000",
    "put --val-size=2000000, put --val-size=3000000",
    "range a, range b",
    "range a, range a --count-only",
    "range a, range a --keys-only",
    "range a z, range a z --stream",
  })
  void outputsOfTwoBuildsAreComparedForEachCommand(String one, String other)
      throws ImportException {
    BenchResult result =
        imported(
            "old.txt", output(one, 1000) + output(other, 500),
            "new.txt", output(one, 940) + output(other, 470));

    assertThat(compared(byVariant(result))).containsExactly("old=1000 new=940", "old=500 new=470");
  }

  @ParameterizedTest
  @CsvSource({
    "target, 1000, 2000",
    "readproportion, 0.5, 0.95",
    "requestdistribution, zipfian, uniform"
  })
  void outputsOfGoYcsbAreComparedForEachWorkload(String property, String one, String other)
      throws ImportException {
    String output =
        "\"%s\"=\"%s\"\nRun finished\nREAD - Takes(s): 1.0, Count: 9, OPS: %d, Avg(us): 5\n";
    BenchResult result =
        imported(
            "old.txt",
                output.formatted(property, one, 1000) + output.formatted(property, other, 500),
            "new.txt",
                output.formatted(property, one, 940) + output.formatted(property, other, 470));

    assertThat(compared(byVariant(result))).containsExactly("old=1000 new=940", "old=500 new=470");
  }

  @Test
  void tablesOfTwoBuildsAreComparedAtEachValueOfANumericColumn() throws ImportException {
    String table = "op,Batch,qps\nput,4,%d\nput,16,%d\n";
    BenchResult result =
        imported("old.csv", table.formatted(1000, 500), "new.csv", table.formatted(940, 470));

    assertThat(compared(byVariant(result))).containsExactly("old=1000 new=940", "old=500 new=470");
  }

  @Test
  void labelsThatOnlyResembleAWorkloadAreComparedWhole() throws ImportException {
    String table = "op,variant,qps\nput,\"etcd 3.5, stock\",10\nput,\"etcd 3.6, tuned\",20\n";

    assertThat(compared(byVariant(imported("t.csv", table))))
        .containsExactly("etcd 3.5, stock=10 etcd 3.6, tuned=20");
  }
}
