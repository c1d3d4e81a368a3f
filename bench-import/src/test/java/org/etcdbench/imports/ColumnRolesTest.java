package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;

import org.etcdbench.core.result.ScenarioResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tables are written as {@link SampleTables} describes. */
class ColumnRolesTest {
  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          TestType,ClientCount,Average (ms),Requests/sec ~ write,100,20.0,5000 ~ read,100,4.0,25000 => '' => put clients=100 5000/s mean 20.0; range clients=100 25000/s mean 4.0
          TestType,QPS ~ write,5000 ~ read,25000 => -p operation=put => put 5000/s; range 25000/s
          | Test | SATA QPS | NVMe QPS | ~ | Put 4 KB | 700 | 6 100 | ~ | Get | 18 000 | 18 400 | => '' => put variant=SATA 700/s; put variant=NVMe 6100/s; range variant=SATA 18000/s; range variant=NVMe 18400/s
          | Name | QPS | ~ | Put 1 KB, 8 clients | 9 | ~ | Put 4 KB, 8 clients | 7 | => '' => put clients=8 variant=Put 1 KB 9/s; put clients=8 variant=Put 4 KB 7/s
          | Name | QPS | ~ | RandomWrite | 9 | ~ | serializable_get_small | 70 | => '' => put 9/s; range consistency=serializable 70/s
          | 项目 | QPS | ~ | 顺序写入 | 9 | ~ | 随机读取 | 70 | => '' => put 9/s; range 70/s
          | Name | QPS | ~ | Put 4 KB (linearizable) | 9 | ~ | List pods (serializable) | 7 | => '' => put 9/s; list consistency=serializable 7/s
          | Command | QPS | ~ | put | 9 | ~ | txn-put | 7 | => -p operation=put => put variant=put 9/s; put variant=txn-put 7/s
          | Dir | QPS | ~ | W | 9 | ~ | R | 70 | => '' => put 9/s; range 70/s
          | Unit | QPS | ~ | writes/s | 9 | ~ | reads/s | 70 | => '' => put 9/s; range 70/s
          | Note | Kind | QPS | ~ | read | put | 9 | ~ | read | list | 70 | => '' => put 9/s; list 70/s
          | Background | Write QPS | ~ | writes | 9 | ~ | reads | 8 | => '' => put variant=writes 9/s; put variant=reads 8/s
          | Type | 50%ile (s) | ~ | NoStream | 5.32 | ~ | Stream Limit=100 | 5.3 | => -p operation=list => list variant=NoStream p500 5320.0; list variant=Stream Limit=100 p500 5300.0
          | Case | QPS | ~ | Range 10 keys | 9 | ~ | Range 99 keys | 7 | => -p operation=list => list variant=Range 10 keys 9/s; list variant=Range 99 keys 7/s
          | Load | QPS | ~ | no watch | 9 | ~ | one watch | 7 | => -p operation=put => put variant=no watch 9/s; put variant=one watch 7/s
          """)
  void cellsThatNameOperationsMakeTheOperationColumn(String table, String arguments, String rows)
      throws ImportException {
    assertThat(SampleTables.said(SampleTables.read(table, arguments))).isEqualTo(rows);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          | Mode | QPS | ~ | linearizable | 9 | ~ | serializable | 70 | => -p operation=list => list consistency=linearizable 9/s; list consistency=serializable 70/s
          | Mode | QPS | ~ | linearizable | 9 | => -p operation=put => put 9/s
          | Via | Write QPS | ~ | leader only | 9 | ~ | all members | 10 | => '' => put target=leader 9/s; put target=all 10/s
          | 目标ETCD服务器 | 平均写入QPS | ~ | 只有领导者 | 44341 | ~ | 所有成员 | 50104 | => '' => put target=leader 44341/s; put target=all 50104/s
          | Stopped | Write QPS | ~ | leader | 9 | ~ | follower | 10 | => '' => put variant=leader 9/s; put variant=follower 10/s
          | Size | Read QPS | ~ | S | 9 | ~ | L | 7 | => '' => range variant=S 9/s; range variant=L 7/s
          | Client | Write QPS | ~ | jetcd | 9 | ~ | clientv3 | 10 | => '' => put variant=jetcd 9/s; put variant=clientv3 10/s
          """)
  void cellsDecideOtherRolesOnlyIfTheyAreUnambiguous(String table, String arguments, String rows)
      throws ImportException {
    assertThat(SampleTables.said(SampleTables.read(table, arguments))).isEqualTo(rows);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          store,group,ops ~ ETCD 3.4,0,10769.8 ~ ETCD 3.4,1,10700.9 ~ ETCD 3.4,2,10228.6 => put 3 runs 10566/s
          | Trial no. | QPS | ~ | 1 | 10 | ~ | 2 | 20 | ~ | 4 | 30 | => put 3 runs 20/s
          | Runs | QPS | ~ | 1 | 10 | ~ | 2 | 20 | ~ | 3 | 30 | => put 3 runs 20/s
          | x | latency (ms) | ~ | Run 1 | 1 | ~ | Run 2 | 3 | => put 2 runs mean 2.0
          | Run 1 QPS | Run 2 QPS | ~ | 10 | 20 | => put 2 runs 15/s
          | Start | Run | QPS | ~ | 2026-01-05 10:00 | 1 | 10 | ~ | 2026-01-05 10:05 | 2 | 20 | => put 2 runs 15/s
          | Disk | Round | QPS | ~ | ssd | 1 | 10 | ~ | | 2 | 20 | ~ | hdd | 3 | 1 | ~ | | 4 | 3 | => put variant=ssd 2 runs 15/s; put variant=hdd 2 runs 2/s
          Trial,QPS ~ 1.0,10 ~ 2.0,20 => put 2 runs 15/s
          op,Run,QPS ~ put.,1,10 ~ put,2,20 => put 2 runs 15/s
          Disk,Run,QPS ~ ssd,1,10 ~ ssd,2,20 ~ Total,,30 => put 2 runs 15/s
          ,Run,QPS ~ 0,1,10 ~ 1,2,20 => put 2 runs 15/s
          ,Learners,n,QPS ~ 0,0,0,10 ~ 1,0,1,20 ~ 2,1,0,1 ~ 3,1,1,3 => put variant=Learners 0 2 runs 15/s; put variant=Learners 1 2 runs 2/s
          ,Disk,QPS ~ 0,ssd,10 ~ 1,hdd,1 => put variant=ssd 10/s; put variant=hdd 1/s
          | Disks | QPS | ~ | 1 | 10 | ~ | 2 | 20 | ~ | 3 | 30 | => put variant=Disks 1 10/s; put variant=Disks 2 20/s; put variant=Disks 3 30/s
          | Delay | QPS | ~ | 0 | 10 | ~ | 5 | 7 | => put variant=Delay 0 10/s; put variant=Delay 5 7/s
          | Sample | QPS | ~ | 100 | 10 | ~ | 1000 | 7 | => put variant=Sample 100 10/s; put variant=Sample 1000 7/s
          | Run | QPS | ~ | stock | 10 | ~ | tuned | 12 | => put variant=stock 10/s; put variant=tuned 12/s
          """)
  void integersAreRunsIfTheyStartAtZeroOrAreNamedSo(String table, String rows)
      throws ImportException {
    assertThat(SampleTables.said(SampleTables.read(table, "-p operation=put"))).isEqualTo(rows);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          RequestCount,Total,Requests/sec ~ 10000,15.9639,626.4140 ~ 100000,150.9917,662.2881 => put variant=10000 requests 626/s; put variant=100000 requests 662/s
          | Elapsed | Disk | QPS | ~ | 15.9 | ssd | 9 | ~ | 151 | hdd | 1 | => put variant=ssd 9/s; put variant=hdd 1/s
          | Duration | QPS | ~ | 30 | 9 | ~ | 120 | 8 | => put variant=Duration 30 9/s; put variant=Duration 120 8/s
          | Ratio | QPS | ~ | 0.03125 | 9 | ~ | 0.0625 | 8 | => put variant=Ratio 0.03125 9/s; put variant=Ratio 0.0625 8/s
          | Ubuntu | QPS | ~ | 20.04 | 9 | ~ | 22.04 | 8 | => put variant=Ubuntu 20.04 9/s; put variant=Ubuntu 22.04 8/s
          | Go | QPS | ~ | 1.21 | 9 | ~ | 1.22 | 8 | => put variant=Go 1.21 9/s; put variant=Go 1.22 8/s
          """)
  void settingsAreVariantsButMeasurementsAreNot(String table, String rows) throws ImportException {
    assertThat(SampleTables.said(SampleTables.read(table, "-p operation=put"))).isEqualTo(rows);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "| Gesamt | QPS | ~ | 15.9639 | 9 | ~ | 16.0112 | 8 |",
        "| Requests | QPS | ~ | 15200 | 9 | ~ | 15234 | 8 |",
        "| Run | QPS | ~ | 1 | 9 | ~ | 2 | 8 | ~ | 1 | 3 | ~ | 2 | 2 |",
        "| Run | QPS | ~ | 1 | 9 | ~ | 2 | 7 | ~ | Average | 8 |"
      })
  void refusesRowsThatAreNeitherRunsNorVariants(String table) {
    assertThatThrownBy(() -> SampleTables.read(table, "-p operation=put"))
        .isInstanceOf(ImportException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Get of a hot key", "70% read, 30% write", "lock", "随机读"})
  void refusesAGivenOperationThatAnUnreadCellContradicts(String cell) throws ImportException {
    String table = "| Phase | QPS | ~ | warm-up | 1 | ~ | " + cell + " | 2 |";

    ImportException refusal =
        catchThrowableOfType(
            ImportException.class, () -> SampleTables.read(table, "-p operation=put"));

    assertThat(refusal).hasMessageStartingWith("t, line 4, column 'Phase': '" + cell + "'");
    assertThat(refusal.unknownWords()).containsExactly(Notes.heading("Phase"));
    assertThat(SampleTables.read(table, "-p operation=put --as Phase=variant").rows()).hasSize(2);
  }

  @Test
  void aTitleWinsOverAGivenOperationThatItCannotMean() throws ImportException {
    String tables = "## Writes ~ | QPS | ~ | 9 | ~ ## Reads ~ | QPS | ~ | 70 |";

    assertThat(SampleTables.said(SampleTables.read(tables, "-p operation=put")))
        .isEqualTo("put 9/s; range 70/s");
  }

  @Test
  void warnsIfATitleOnlyMentionsAnotherOperationThanTheGivenOne() throws ImportException {
    String table = "## With reads of hot keys ~ | QPS | ~ | 70 |";

    assertThat(SampleTables.read(table, "-p operation=put").warnings())
        .singleElement()
        .asString()
        .contains("With reads of hot keys");
    assertThat(SampleTables.read(table, "-p operation=list").warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          etcdctl check perf --load=s ~ PASS: Throughput is 151 writes/s ~ PASS: Slowest request took 0.035363s ~ PASS: Stddev is 0.001403s ~ PASS => 151
          | Write QPS | ~ | 9 | => 9
          op,qps ~ put,9 => 9
          """)
  void skipsTablesWithoutResults(String results, double perSec) throws ImportException {
    String others =
        " ~ ~ | Measure | Limit | ~ | Slowest request | > 500 ms | ~ ~ | Throughput | ~ | high |";

    ImportedFile file = SampleTables.read(results + others, "");

    assertThat(file.rows()).extracting(ScenarioResult::okPerSec).containsExactly(perSec);
    assertThat(file.warnings()).filteredOn(warning -> warning.contains("table skipped")).hasSize(2);
  }

  @Test
  void refusesToolOutputBesideATableWithResults() {
    String both = Fixtures.text("put-1-1.txt") + " ~ | Write QPS | ~ | 9 |";

    assertThatThrownBy(() -> SampleTables.read(both, "")).hasMessageContaining("--from markdown");
  }

  @Test
  void skipsRowsWithoutAHeaderRow() throws ImportException {
    String text = "| a | b |\n| c | d |\n\n| Write QPS |\n|--|\n| 9 |\n";

    assertThat(SampleTables.said(Fixtures.read("t", text, "members=3"))).isEqualTo("put 9/s");
  }

  @Test
  void namesTheHeadingsOfADelimitedTableThatItSkips() throws ImportException {
    ImportedFile file = SampleTables.read("Strang,Durchsatz ~ 1,5 ~ op,clients,qps ~ put,1,9", "");

    assertThat(file.unknownWords())
        .extracting(UnknownWord::text)
        .containsExactly("Strang", "Durchsatz");
  }

  @Test
  void readsATransposedDelimitedTable() throws ImportException {
    ImportedFile file =
        Fixtures.read("t", "Metric,3 nodes,5 nodes\nWrite QPS,50,41\nLatency (ms),2,3\n");

    assertThat(file.rows())
        .extracting(row -> row.scenario().members(), ScenarioResult::okPerSec)
        .containsExactly(tuple(3, 50.0), tuple(5, 41.0));
  }
}
