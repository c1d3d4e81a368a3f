package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tables are written as {@link SampleTables} describes. */
class MeaningsTest {
  private static final String TABLE = "| op | Streams | QPS | ~ | put | 4 | 9 |";

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          Art;Durchsatz;Zeit ~ Schreiben;5.000,5;20,0 ~ Lesen;900;4,0 => --as art=operation --as Durchsatz=qps --as Zeit=latency_p99_us --as Schreiben=put --as LESEN=range => put 5001/s p990 0.02; range 900/s p990 0.004
          | 测试类型 | 去向 | QPS | ~ | 灌入 | 主库 | 9 | => --as 灌入=put --as 主库=leader => put target=leader 9/s
          | **n=2, hot** | Write QPS | ~ | 4 | 9 | => --as n=2, hot=clients => put clients=4 9/s
          | Schreiben | Lesen | ~ | 9 | 70 | => --as Schreiben=write_qps --as Lesen=read_kqps => put 9/s; range 70000/s
          | A | B | ~ | 9 | 70 | => --as A=txn:qps --as B=list:qps => txn 9/s; list 70/s
          | A | ~ | 9 | => --as A=list:qps => list 9/s
          | op | Before | After | ~ | put | 9 | 10 | => --as Before=qps --as After=qps => put variant=Before 9/s; put variant=After 10/s
          | op | old QPS | new QPS | a | b | ~ | put | 9 | 10 | 2 | 1 | => --as a=old:latency_p99_ms --as b=new:latency_p99_ms => put variant=old 9/s p990 2.0; put variant=new 10/s p990 1.0
          | Learners | Write QPS | ~ | 0 | 9 | ~ | 1 | 8 | => --as Learners=variant => put variant=Learners 0 9/s; put variant=Learners 1 8/s
          | Disk | TLS | Write QPS | ~ | ssd | on | 9 | => --as Disk=variant --as TLS=variant => put variant=ssd, on 9/s
          | Versuch | Write QPS | ~ | 1 | 9 | ~ | 2 | 7 | => --as Versuch=run => put 2 runs 8/s
          | Workers | Write QPS | ~ | 3 | 9 | => --as Workers=ignore => put 9/s
          | | Avg | Avg | Write QPS | ~ | 4 | 1 | 2 | 9 | => --as column 1=clients --as column 2=ignore --as column 3=latency_mean_ms => put clients=4 9/s mean 2.0
          | op | clients | QPS | ~ | put | 1 | failed | ~ | | 2 | 9 | => --as failed=ignore => put clients=2 9/s
          | op | clients | QPS | ~ | put | many | 9 | ~ | put | ten | 8 | => --as many=unknown --as ten=10 => put 9/s; put clients=10 8/s
          | op | QPS | ~ | Put 4 KB | 9 | => --as Put 4 KB=put 4 KiB => put value_size=4096 9/s
          | op | QPS | ~ | klein | 9 | ~ | groß | 7 | => --as klein=put --as groß=put => put variant=klein 9/s; put variant=groß 7/s
          | Metric | old | new | ~ | Durchsatz | 9 | 10 | => --as Durchsatz=write_qps => put variant=old 9/s; put variant=new 10/s
          """)
  void readsHeadingsAndCellsAsTheUserSays(String table, String arguments, String rows)
      throws ImportException {
    assertThat(SampleTables.said(SampleTables.read(table, arguments))).isEqualTo(rows);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          | Art | Durchsatz | ~ | put | 9 | => '' => HEADING Durchsatz
          Art,Durchsatz ~ a,9 => '' => HEADING Art, HEADING Durchsatz
          | Art | QPS | ~ | Schreiben | 9 | => '' => HEADING Art
          | op | QPS | ~ | Schreiben | 9 | ~ | get | 70 | ~ | Löschen | 7 | => -p operation=put => CELL Schreiben, CELL Löschen
          | Target | Write QPS | ~ | 主库 | 9 | => '' => CELL 主库
          | Write QPS | ~ | 9 | ~ | timed out | => '' => CELL timed out
          | Latency | Write QPS | ~ | low | 9 | => '' => HEADING Latency
          | Replicas | Write QPS | ~ | 500 | 9 | => '' => HEADING Replicas
          | op | Zeit | ~ | put | 9 | => --as ZEIT=latency_p99 => HEADING ZEIT
          | op | Avg | Avg | ~ | put | 1 | 2 | => '' => HEADING column 2, HEADING column 3
          | op | QPS | a | ~ | put | 9 | 2 | => --as a=old:latency_p99_ms => HEADING QPS
          | Write QPS | Read QPS | p99 (ms) | ~ | 9 | 70 | 2 | => '' => HEADING p99 (ms)
          """)
  void aRefusalHasTheWordsThatNeedAMeaning(String table, String arguments, String words) {
    ImportException refusal =
        catchThrowableOfType(ImportException.class, () -> SampleTables.read(table, arguments));

    assertThat(refusal.unknownWords())
        .map(word -> word.kind() + " " + word.text())
        .containsExactly(words.split(", ", -1));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--as Streams",
        "--as =clients",
        "--as Streams=",
        "--as Streams=ROLE",
        "--as Streams=latency_mena_ms",
        "--as Streams=old:clients",
        "--as Streams=clients --as streams=conns"
      })
  void refusesAnInvalidMeaning(String arguments) {
    assertThatIllegalArgumentException().isThrownBy(() -> SampleTables.read(TABLE, arguments));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Stream=clients", "Streams=leader", "put=clients", "get=ignore"})
  void refusesAMeaningThatAppliesToNothing(String meaning) {
    assertThatThrownBy(() -> SampleTables.read(TABLE, "--as " + meaning))
        .isInstanceOf(ImportException.class)
        .hasMessageStartingWith("--as " + meaning + ":");
  }

  @Test
  void aMeaningNeedsATableInOnlyOneOfTheFiles() throws ImportException {
    Importer importer =
        new Importer(GivenKeys.parse(List.of("members=3")), null)
            .withMeanings(List.of("Streams=clients"));
    Map.Entry<String, String> output = Map.entry("output", Fixtures.text("put-1-1.txt"));

    assertThatThrownBy(() -> importer.read(List.of(output))).hasMessageStartingWith("--as ");
    assertThat(importer.read(List.of(output, Map.entry("table", SampleTables.markdown(TABLE)))))
        .hasSize(2);
  }

  @Test
  void aWordWithControlCharactersCanBeTyped() throws ImportException {
    String table = "op,qps,\"Str\033c\neams\" ~ put,9,4";
    String word = SampleTables.read(table, "").unknownWords().get(0).text();

    assertThat(word).isEqualTo("Str c eams");
    assertThat(SampleTables.said(SampleTables.read(table, "--as " + word + "=clients")))
        .isEqualTo("put clients=4 9/s");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Threads",
        "Key space",
        "Failures",
        "Version",
        "Runs",
        "Throughput (k)",
        "QPS (万)",
        "QPS (7 nodes)",
        "Serializable reads/s",
        "Write latency",
        "Median (µs)",
        "p10 (ns)",
        "99.9% (s)",
        "Slowest (ms)",
        "Fastest (ms)"
      })
  void everyRoleThatAReadingShowsIsAMeaning(String heading) {
    Column role = Headings.of(heading);

    assertThat(Meanings.parse(List.of("x=" + RoleNames.of(role))).role("x")).contains(role);
  }

  @Test
  void theReadingHasEachRoleAndWhatWasIgnored() throws ImportException {
    String table =
        "| Kind | Disk | QPS | CPU | Memo | ~ | put | ssd | 9 | 50 | | ~ | put | hdd | 1 | 9 | | ~ | Both | | 10 | 59 | |";

    assertThat(SampleTables.read(table, "--as Both=ignore").readings())
        .containsExactly(
            new TableReading(
                "t, line 1",
                List.of(
                    new TableReading.Role("Kind", "operation"),
                    new TableReading.Role("Disk", "variant"),
                    new TableReading.Role("QPS", "qps")),
                List.of("CPU"),
                1));
  }
}
