package org.etcdbench.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ScenarioResult;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LittlesLawTest {
  /** The files are outputs of etcd's benchmark 3.4.23 against three healthy members. */
  @ParameterizedTest
  @CsvSource({
    "keepalive.txt, 10194.0627, true",
    "put-1.txt, 708.2481, false",
    "put-10.txt, 574.0278, false",
    "put-1000.txt, 11627.1707, true",
    "put-precise.txt, 7503.2683036207645, false",
    "put-rate.txt, 500.0462, false",
    "range-l.txt, 20858.0326, true",
    "txn-put.txt, 5708.0846, false"
  })
  void acceptsOutputsFromHealthyMembers(String file, double perSec, boolean idle)
      throws ImportException {
    ScenarioResult row = Fixtures.fixture("healthy/" + file, "members=3").rows().get(0);

    assertThat(row.okPerSec()).isEqualTo(perSec);
    assertThat(Fixtures.codes(row))
        .isEqualTo(idle ? List.of(Finding.Code.CLIENTS_IDLE) : List.of());
  }

  @Test
  void namesTheErrorIfAllRequestsFailed() throws ImportException {
    ScenarioResult row = Fixtures.fixture("healthy/put-too-large.txt", "members=3").rows().get(0);

    assertThat(Fixtures.codes(row)).containsExactly(Finding.Code.ERRORS);
    assertThat(Fixtures.figures(row).errors()).isEqualTo(5);
    assertThat(row.verdict().findings().get(0).message())
        .endsWith("etcdserver: request is too large");
  }

  @ParameterizedTest
  @CsvSource({
    // clients, requests, errors, qps, mean, maximum, finding
    "100, -, -, 1000.0, 101.0, -,",
    "100, -, -, 1000.0, 103.0, -, LITTLES_LAW",
    "100, -, -, 1000.0, 94.5, -, CLIENTS_IDLE",
    "100, -, -, 1000.0, 21.0, -, CLIENTS_IDLE",
    "100, -, -, 1000.0, 19.0, -, LITTLES_LAW",
    // a misplaced decimal point, seconds in a column of milliseconds, and a missing k
    "100, 10000, 0, 1000.0, 10.0, 30, LITTLES_LAW",
    "100, 10000, 0, 1000.0, 0.100, 0.3, LITTLES_LAW",
    "100, 10000, 0, 1.000, 100.0, 300, LITTLES_LAW",
    // most clients had no request
    "1000, 100, 0, 5000.0, 6.0, -, CLIENTS_IDLE",
    "1000, 100, 0, 5000.0, 0.006, -, LITTLES_LAW",
    // all clients waited 9 of 10 s for the last request
    "100, 10000, 0, 1000.0, 10.0, 9000, CLIENTS_IDLE",
    // the latency was rounded to zero
    "1, -, -, 30000.0, 0.0, -,",
  })
  void rejectsOnlyWhatIdleClientsCannotExplain(
      String clients,
      String requests,
      String errors,
      String perSec,
      String meanMs,
      String maxMs,
      Finding.@Nullable Code code)
      throws ImportException {
    String table =
        "clients,requests,errors,qps,mean (ms),max (ms)\n"
            + String.join(",", clients, requests, errors, perSec, meanMs, maxMs);
    ScenarioResult row = Fixtures.read("t", table, "members=3", "operation=put").rows().get(0);

    assertThat(Fixtures.codes(row)).isEqualTo(Stream.ofNullable(code).toList());
    assertThat(row.breaksLittlesLaw()).isEqualTo(code == Finding.Code.LITTLES_LAW);
  }
}
