package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;
import static org.etcdbench.imports.Fixtures.output;

import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ImportedFigures;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.Difference;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.stats.RatioEstimate;
import org.etcdbench.report.summary.Standing;
import org.etcdbench.report.summary.Summary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RepetitionsTest {
  private static final String PUT = "$ benchmark --clients=100 put --val-size=256\n";

  private static List<ScenarioResult> rows(String text) throws ImportException {
    return Fixtures.read("f", text, "members=3").rows();
  }

  private static List<String> variants(List<ScenarioResult> rows) {
    return rows.stream().map(row -> row.key(ScenarioKey.VARIANT).orElse("")).toList();
  }

  @Test
  void fiveOutputsOfOneCommandAreOneTestWithAnInterval() throws ImportException {
    StringBuilder text = new StringBuilder();
    for (int run = 1; run <= 5; run++) {
      text.append("== repetition " + run + " ==\n" + PUT + output(3700 + 100 * run));
    }
    ImportedFile file = Fixtures.read("f", text.toString(), "members=3");

    assertThat(file.rows())
        .extracting(ScenarioResult::runCount, ScenarioResult::okPerSec)
        .containsExactly(tuple(5, 4000.0));
    // t(0.975, 4) = 2.776, and the standard error is 70.71
    assertThat(Metrics.QPS.halfWidth95(file.rows().get(0))).isCloseTo(196.3, within(0.1));
    assertThat(Summary.of(Fixtures.result(List.of(file))).standing().badge())
        .isEqualTo(Standing.Badge.RESULT);
  }

  @Test
  void theFiguresOfUnequalRunsObeyLittlesLaw() throws ImportException {
    ScenarioResult row = rows(PUT + output(1000) + PUT + output(4000)).get(0);

    assertThat(Fixtures.figures(row))
        .extracting(ImportedFigures::minNs, ImportedFigures::maxNs, ImportedFigures::quantilesNs)
        .containsExactly(12.5e6, 400e6, Map.of(990, 125e6));
    assertThat(row.littlesLawPct()).isCloseTo(0, within(1e-6));
  }

  @Test
  void oneInvalidRunMakesTheTestInvalid() throws ImportException {
    ScenarioResult row = rows(PUT + output(1000) + PUT + output(2000, 150)).get(0);

    assertThat(Fixtures.codes(row)).containsExactly(Finding.Code.LITTLES_LAW);
  }

  @Test
  void aCommandAppliesToLaterSummariesUnderTheirOwnHeadings() throws ImportException {
    String text =
        "```\n" + PUT + "```\n### Old build" + output(4000) + "### New build" + output(5000);

    assertThat(rows(text))
        .extracting(
            row -> row.scenario().variant(),
            row -> row.clients().orElseThrow(),
            row -> row.key(ScenarioKey.VALUE_SIZE).orElseThrow())
        .containsExactly(tuple("Old build", 100, "256"), tuple("New build", 100, "256"));
  }

  @Test
  void aCommandDoesNotApplyToALaterSummaryOfOtherClients() {
    assertThatThrownBy(() -> rows(PUT + output(4000) + output(1000, 10)))
        .isInstanceOf(ImportException.class);
  }

  @Test
  void aLoopOverOneCommandGivesRuns() throws ImportException {
    String loop = "$ for i in 1 2; do benchmark --endpoints=$HOSTS --clients=100 put; done\n";

    assertThat(rows(loop + output(4000) + output(4100)))
        .extracting(ScenarioResult::runCount)
        .containsExactly(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "benchmark --clients=100 put --val-size=$SIZE",
        "benchmark --clients=100 --endpoints=$host put"
      })
  void outputsAreNotRunsIfTheirCommandMayHaveChanged(String command) {
    String text = command + "\n" + output(4000) + output(4100);

    assertThatThrownBy(() -> Fixtures.read("f", text, "members=3", "operation=put"))
        .isInstanceOf(ImportException.class);
  }

  @Test
  void aCopyOfAnOutputIsRefused() {
    assertThatThrownBy(() -> rows(PUT + output(4000) + PUT + output(4000)))
        .isInstanceOf(ImportException.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--endpoints=a:1|--endpoints=a:1,b:1,c:1|1 endpoint|3 endpoints",
        "--endpoints=a:1|--endpoints=b:1|endpoints a:1|endpoints b:1",
        "--precise|--user=root:secret|''|authenticated",
        "--total=10000|--sequential-keys|''|sequential keys"
      })
  void settingsWithoutAKeyDistinguishTests(String one, String other, String first, String second)
      throws ImportException {
    String command = "benchmark --clients=100 put ";

    assertThat(variants(rows(command + one + output(4000) + command + other + output(4100))))
        .containsExactly(first, second);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "## etcd 3.4|## etcd 3.5|etcd 3.4;etcd 3.5",
        "before|after defrag:|before;after defrag",
        "**SSD (run 1)**|**HDD (run 1)**|SSD;HDD",
        "Run 1/2:|Run 2/2:|''",
        "# 2026-01-05 10:00|# 2026-01-05 10:05|''",
        "第一次：|第二次：|''",
        "disk=ssd threads=8|disk=hdd threads=8|disk=ssd;disk=hdd",
        "Running batch=1, fsync=on|Running batch=8, fsync=off|batch=1, fsync=on;batch=8, fsync=off",
        "10:00:01 members=3 gc=40 run=1|10:00:09 members=3 gc=100 run=2|gc=40;gc=100",
        "disk=ssd run=1 at=2026-01-05T10:00:00Z|disk=ssd run=2 at=2026-01-05T10:05:00Z|''",
        "== iteration=1 ==|== iteration=2 ==|''",
        "elapsed=12s exit=0|elapsed=14s exit=0|''",
        "ETCDCTL_PASSWORD=a|ETCDCTL_PASSWORD=b|''",
        "retrying backoff=1s|retrying backoff=2s|''",
        "[bench] disk = 'local nvme'|[bench] disk = 'ceph'|disk=local nvme;disk=ceph",
        "level=warn caller=a.go|level=warn caller=b.go|''",
        "3 nodes, SSD|3 nodes, HDD|SSD;HDD",
        "$ sleep 5|Done|''"
      })
  void titlesDistinguishTestsUnlessTheyOnlyCountRuns(String one, String other, String expected)
      throws ImportException {
    String text = one + "\n" + PUT + output(4000) + other + "\n" + PUT + output(4100);

    assertThat(String.join(";", variants(rows(text)))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "put-1.txt,put-2.txt,''",
    "run1/put.txt,run2/put.txt,''",
    "old.txt,new.txt,old;new",
    "old/put1.log,new/put2.log,old;new",
    "etcd-3.4.txt,etcd-3.5.txt,etcd-3.4;etcd-3.5",
    "3-nodes-1.txt,3-nodes-2.txt,''",
    "old-3-nodes.txt,nodes_3_new.txt,old;new"
  })
  void fileNamesDistinguishTestsUnlessTheyOnlyCountRuns(String one, String other, String expected)
      throws ImportException {
    List<ImportedFile> files =
        new Importer(GivenKeys.parse(List.of("members=3")), null)
            .read(
                List.of(Map.entry(one, PUT + output(4000)), Map.entry(other, PUT + output(4100))));

    assertThat(String.join(";", variants(Fixtures.result(files).scenarios()))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Before/======|After/=====|Before;After",
        "SSD/~~~|HDD/~~~|SSD;HDD",
        "Shared volume/---|Local NVMe/---|Shared volume;Local NVMe",
        "=====/Slow/=====/Disk/----|=====/Fast/=====/Disk/----|Slow;Fast",
        "Disks/=====//Slow/^^^^|Fast/^^^^|Slow;Fast",
        "$ date/Stock/========|$ date/Tuned/========|Stock;Tuned",
        "Run 1/-----|Run 2/-----|''",
        "Done./-----|Finished./-----|''"
      })
  void underlinedTitlesDistinguishTests(String one, String other, String expected)
      throws ImportException {
    String text =
        (one + "/").replace('/', '\n')
            + PUT
            + output(4000)
            + (other + "/").replace('/', '\n')
            + PUT
            + output(4100);

    assertThat(String.join(";", variants(rows(text)))).isEqualTo(expected);
  }

  @Test
  void importedRunsAreNotComparedInPairs() throws ImportException {
    String text =
        "# old\n"
            + PUT
            + output(4000)
            + output(4100)
            + output(4200)
            + output(4300)
            + "# new\n"
            + output(5000)
            + output(5100)
            + output(5200);
    List<ScenarioResult> rows = rows(text);

    assertThat(Difference.of(Metrics.QPS, rows.get(0), rows.get(1), true))
        .matches(difference -> difference.has(RatioEstimate.Design.UNPAIRED));
  }

  @Test
  void aSizeInTheAnswerKeepsTheCaseOfItsUnit() throws ImportException {
    String text =
        PUT
            + output(4000)
            + "benchmark --clients=100 range k\n"
            + output(9000)
            + "benchmark --clients=100 put --val-size=1024\n"
            + output(3000);

    assertThat(Summary.of(Fixtures.result(List.of(Fixtures.read("f", text, "members=3")))).answer())
        .contains("256 B");
  }
}
