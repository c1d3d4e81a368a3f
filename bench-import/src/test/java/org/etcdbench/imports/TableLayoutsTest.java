package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the tables, a tilde ends a line, and the rule below the headings is left out. */
class TableLayoutsTest {
  private static List<String> read(String text, String... settings) throws ImportException {
    return Fixtures.read("t.md", SampleTables.markdown(text), settings).rows().stream()
        .map(SampleTables::said)
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          | latency (millisecond) | ~ | 2 | => put mean 2.0
          | p99 in Microseconds | ~ | 2500 | => put p990 2.5
          | latency | qps | ~ | 1 second | 20 requests per second | => put 20/s mean 1000.0
          | latency | qps | ~ | (milliseconds) | per second | ~ | 4 | 2.5 thousand | => put 2500/s mean 4.0
          | value size | qps | ~ | 4 kibibytes | 9 | => put value_size=4096 9/s
          | scenario | qps | ~ | **Put 4 KiB** | 9 | ~ | Put (1,024 bytes) | 8 | => put value_size=4096 9/s; put value_size=1024 8/s
          | rate | p99 (ms) | ~ | 10k | 9 | => put rate=10000 p990 9.0
          | value size | qps | latency | ~ | 4 (KiB) | 2 (k) | 3 (ms) | => put value_size=4096 2000/s mean 3.0
          | clients | qps | ~ | 8 (default) | 900 [cold cache] | => put clients=8 900/s
          | 客户端数 (clients) | QPS (higher is better) | ~ | 8 | 900 | => put clients=8 900/s
          | clients | qps | ~ | 8 | 900 | ~ | 8 (TLS) | 700 | => put clients=8 900/s; put clients=8 variant=TLS 700/s
          | value size | qps | ~ | 2000000 | 9 | => put variant=2000000-byte values 9/s
          """)
  void readsUnitsAndRemarks(String table, String rows) throws ImportException {
    assertThat(read(table, "members=3", "operation=put")).containsExactly(rows.split("; ", -1));
  }

  /** With a quadratic pattern, this would take minutes. */
  @Test
  void readsATableThatIsFollowedByLongBlankLines() throws ImportException {
    String table =
        SampleTables.markdown("| qps | ~ | 9 |") + ("\n" + " ".repeat(9_000)).repeat(100);

    assertThat(Fixtures.read("t.md", table, "members=3", "operation=put").rows()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "| latency (ms) | ~ | 12 (p99) |",
        "| latency (ms) | ~ | 12 (p99 40) |",
        "| latency (ms) | ~ | 12 (minutes) |",
        "| qps | ~ | 900 (per node) |",
        "| qps | ~ | 900 (MB/s) |",
        "| clients | qps | ~ | 8 (x 4) | 900 |",
        "| value size | qps | ~ | 4 (kilobytes) | 900 |",
        "| fsync p99 (ms) | commit p99 (ms) | ~ | 2 | 9 |",
        "| disk latency (ms) | network latency (ms) | ~ | 2 | 9 |",
        "| min QPS | max QPS | ~ | 2 | 9 |",
        "| Tuned (req/s) | ~ | 900 |",
        "| test | qps | ~ | put | 9 | ~ | range | 8 | ~ | mixed | 7 |",
        "| old | new | ~ | 900 | 950 |",
        "| old | new | ~ | 2 ms | 3 ms |",
        "| old | new | ~ | 900/s, 950/s | 800/s, 850/s |",
        "| test | clients | qps | ~ | put, 4 clients | 8 | 900 |"
      })
  void refusesFiguresThatCouldMeanSomethingElse(String table) {
    assertThatThrownBy(() -> read(table, "members=3", "operation=put"))
        .isInstanceOf(ImportException.class)
        .hasMessageStartingWith("t.md, line ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          | QPS (before) | p99 before (ms) | QPS (after) | p99 after (ms) | ~ | 10 | 2 | 12 | 1 | => put variant=before 10/s p990 2.0; put variant=after 12/s p990 1.0
          | Build A (req/s) | Build B (req/s) | Delta (req/s) | ~ | 10 | 12 | 2 | => put variant=Build A 10/s; put variant=Build B 12/s
          | A (req/s) | B (req/s) | ~ | 10 | 12 | => put variant=A 10/s; put variant=B 12/s
          | 优化前QPS | 优化后QPS | ~ | 10 | 12 | => put variant=优化前 10/s; put variant=优化后 12/s
          | 1 client (req/s) | 100 clients (req/s) | ~ | 10 | 120 | => put clients=1 10/s; put clients=100 120/s
          | clients | old QPS | new QPS | ~ | 1 | 10 | - | ~ | 2 | 20 | 22 | => put clients=1 variant=old 10/s; put clients=2 variant=old 20/s; put clients=2 variant=new 22/s
          | disk | old QPS | new QPS | ~ | ssd | 9 | 8 | ~ | hdd | 2 | 1 | => put variant=ssd, old 9/s; put variant=ssd, new 8/s; put variant=hdd, old 2/s; put variant=hdd, new 1/s
          | test | result | ~ | writes to the leader, 8 clients | 1.2k req/s; avg 6.5 ms; p99: 0.1 s | => put target=leader clients=8 1200/s mean 6.5 p990 100.0
          | version | qps | ~ | 3.5 | 9 | ~ | 3.6 | 9 | => put variant=3.5 9/s; put variant=3.6 9/s
          | version | clients | qps | ~ | 3.5 | 1 | 9 | ~ | 3.6 | 1 | 8 | ~ | 3.6 | 2 | 7 | => put clients=1 variant=3.5 9/s; put clients=1 variant=3.6 8/s; put clients=2 variant=3.6 7/s
          """)
  void makesARowOfEachVariant(String table, String rows) throws ImportException {
    assertThat(read(table, "members=3", "operation=put")).containsExactly(rows.split("; ", -1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      textBlock =
          """
          '## Writes, 100 clients, 256-byte values ~ | qps | ~ | 9 |' => put value_size=256 clients=100 9/s
          '## Serializable reads (clients: 1,000) ~ | qps | ~ | 9 |' => range consistency=serializable clients=1000 9/s
          '## Writes ~ ### --clients 4 ~ | qps | ~ | 9 | ~ ## Reads ~ | qps | ~ | 8 |' => put clients=4 9/s; range 8/s
          '## Writes with 1, 10 and 100 clients ~ | op | qps | ~ | put | 9 |' => put 9/s
          '## Up to 500 clients ~ | op | qps | ~ | put | 9 |' => put 9/s
          '## --val-size=64 or --val-size=128 ~ | op | qps | ~ | put | 9 |' => put 9/s
          We once tried 500 clients. ~ | op | qps | ~ | put | 9 | => put 9/s
          '## SSD, 4 clients ~ | write qps | ~ | 9 | ~ ## HDD, 4 clients ~ | write qps | ~ | 2 |' => put clients=4 variant=SSD 9/s; put clients=4 variant=HDD 2/s
          benchmark --clients=4 \\ ~ put --val-size=64 ~ | clients | qps | ~ | 8 | 9 | => put value_size=64 clients=8 9/s
          benchmark --clients=$n put ~ ## old ~ | qps | ~ | 9 | ~ ## new ~ | qps | ~ | 8 | => put variant=old 9/s; put variant=new 8/s
          '## One ~ benchmark --clients=4 put ~ | qps | ~ | 9 | ~ ## Two ~ | write qps | ~ | 8 |' => put clients=4 9/s; put 8/s
          benchmark --clients=4 put ~ | op | qps | ~ | put | 9 | ~ | range | 8 | => put clients=4 9/s; range 8/s
          benchmark --conns=1 --clients=1 put ~ benchmark --conns=9 --clients=90 put ~ | clients | qps | ~ | 90 | 8 | ~ | 5 | 7 | => put conns=9 clients=90 8/s; put clients=5 7/s
          benchmark --clients=4 put --rate=100 ~ | clients | qps | ~ | 8 | 99 | => put rate=100 variant=8 clients 99/s
          benchmark --endpoints=a,b,c range a z --limit=5 ~ | read qps | ~ | 9 | => list target=all limit=5 9/s
          """)
  void takesSettingsFromTheLinesAboveATable(String text, String rows) throws ImportException {
    assertThat(read(text, "members=3")).containsExactly(rows.split("; ", -1));
  }

  @ParameterizedTest
  @ValueSource(strings = {",", ";", "\t"})
  void readsVariantsAndACommandFromDelimitedText(String separator) throws ImportException {
    String text = "benchmark --clients=4 put\nScenario|Stock (req/s)|Tuned (req/s)\nPut 64 B|10|12";

    assertThat(Fixtures.read("t.csv", text.replace("|", separator), "members=3").rows())
        .extracting(SampleTables::said)
        .containsExactly(
            "put value_size=64 clients=4 variant=Stock 10/s",
            "put value_size=64 clients=4 variant=Tuned 12/s");
  }

  @Test
  void prefersTheUsersOperationToATitle() throws ImportException {
    assertThat(read("## Reads ~ | qps | ~ | 9 |", "members=3", "operation=list"))
        .containsExactly("list 9/s");
  }

  @Test
  void keepsTheClusterSizeOutOfAVariant() throws ImportException {
    String text =
        Stream.of(
                "SSD, 3 nodes ~ | qps | ~ | 9",
                "SSD, 7 nodes ~ | qps | ~ | 8",
                "HDD, 3 nodes ~ | qps | ~ | 3",
                "HDD, 7 nodes ~ | qps | ~ | 2")
            .collect(Collectors.joining(" | ~ ## ", "## ", " |"));

    assertThat(read(text, "operation=put"))
        .containsExactly(
            "put variant=SSD 9/s",
            "put variant=SSD 8/s",
            "put variant=HDD 3/s",
            "put variant=HDD 2/s");
  }

  @Test
  void refusesACopyOfATableUnderAnotherTitle() {
    assertThatThrownBy(
            () ->
                read(
                    "## old ~ | qps | ~ | 9 | ~ ## new ~ | qps | ~ | 9 |",
                    "members=3",
                    "operation=put"))
        .isInstanceOf(ImportException.class);
  }
}
