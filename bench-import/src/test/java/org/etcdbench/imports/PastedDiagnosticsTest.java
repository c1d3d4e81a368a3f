package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import org.etcdbench.core.result.ScenarioResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PastedDiagnosticsTest {
  private static final String LOG =
      """
      {"level":"warn","ts":"2026-01-05T10:00:00.000Z","msg":"apply request took too long","took":"409ms"}
      2026-01-05 10:00:01.123456 W | etcdserver: read-only range request took too long (409ms) to execute
      """;

  private static final List<String> RESULTS =
      List.of(
          "| op | qps |\n|--|--|\n| put | 4000 |\n",
          "op,qps\nput,4000\n",
          "op    qps\nput   4000\n",
          "benchmark --clients=100 put\n" + Fixtures.output(4000));

  @ParameterizedTest
  @ValueSource(
      strings = {
        """
        $ etcdctl endpoint status -w table
        +----------+----+---------+---------+-----------+--------+
        | ENDPOINT | ID | VERSION | DB SIZE | RAFT TERM | ERRORS |
        +----------+----+---------+---------+-----------+--------+
        | node1    | xx |  3.5.12 |  1.9 GB |       412 | alarm: |
        |          |    |         |         |           | NOSPACE|
        +----------+----+---------+---------+-----------+--------+
        """,
        """
        ┌────────────────┬────────┬────────┬───────┐
        │    ENDPOINT    │ HEALTH │  TOOK  │ ERROR │
        ├────────────────┼────────┼────────┼───────┤
        │ 192.0.2.1:2379 │   true │ 9.41ms │       │
        └────────────────┴────────┴────────┴───────┘
        """,
        """
        | ID | STATUS | NAME | PEER ADDRS |
        |--|--|--|--|
        | 2c51e7a90b34d8f6 | started | m1 | https://192.0.2.1:2380 |
        """,
        """
        NODE        MEMBER             DB SIZE   RAFT INDEX   RAFT TERM
        192.0.2.1   2c51e7a90b34d8f6   640 MB    104233       6
        """,
        """
        192.0.2.1:2379, 2c51e7a90b34d8f6, 3.5.25, 52 MB, true, false, 6, 104233, 104233,
        2c51e7a90b34d8f6, started, m1, https://192.0.2.1:2380, https://192.0.2.1:2379, false
        192.0.2.1:2379 is healthy: successfully committed proposal: took = 9.41732ms
        """
      })
  void etcdctlsOutputTakesOneWarningWhereverItIs(String output) throws ImportException {
    for (String results : RESULTS) {
      for (String text :
          List.of(output + LOG + results, output + results, results + output + LOG)) {
        ImportedFile file = Fixtures.read("f", "> 7 nodes\n" + text);

        assertThat(file.rows())
            .as(text)
            .extracting(row -> row.scenario().members(), ScenarioResult::okPerSec)
            .containsExactly(tuple(7, 4000.0));
        assertThat(file.unknownWords()).as(text).isEmpty();
        assertThat(file.warnings())
            .as(text)
            .filteredOn(warning -> !warning.contains("histogram"))
            .hasSize(1);
      }
    }
  }

  @Test
  void aTableOfResultsMayHaveEtcdctlsColumns() throws ImportException {
    assertThat(Fixtures.read("f", "nodes,op,raft term,qps\n3,put,6,4000\n").rows()).hasSize(1);
  }
}
