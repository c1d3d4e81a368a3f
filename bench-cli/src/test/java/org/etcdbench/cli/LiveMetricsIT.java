package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.observe.Prometheus;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.FreePorts;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scrapes a run and its member with a real Prometheus. */
@SystemTest
class LiveMetricsIT {
  @TempDir private Path directory;

  @Test
  void prometheusHasWhatTheResultHasAndAnswersEachQueryOfTheDashboard() throws Exception {
    String served = "127.0.0.1:" + FreePorts.next();
    try (LocalClusters clusters = EtcdForTests.clusters("live");
        Cluster cluster = clusters.open(1, "live");
        Prometheus prometheus =
            Prometheus.start(
                directory.resolve("prometheus"),
                Map.of(
                    "m1",
                    cluster.endpoints().get(0).uri(),
                    "bench",
                    URI.create("http://" + served)))) {
      Await.until("the first scrape", () -> !prometheus.query("up == 1").isEmpty());
      Path profile =
          Files.writeString(
              directory.resolve("live.yaml"),
              "{ runs: 1, generator-warmup: 0s, stop-if: never, measurement: { iterations: 2, time: 2s },"
                  + " scenarios: [{ mix: { put: 30, range: 70 }, rate: 200, key-space: 100 }] }");

      CliRun.run(
              "run",
              profile.toString(),
              "--endpoints",
              cluster.endpoints().get(0).uri().toString(),
              "--prometheus",
              served,
              "--out",
              directory.toString())
          .measures(directory);

      assertThat(ResultStore.load(directory.resolve("latest")).scenarios().subList(1, 3))
          .allSatisfy(
              row -> {
                assertThat(last(prometheus, "requests_total", row))
                    .isPositive()
                    .isEqualTo((double) row.requests());
                assertThat(last(prometheus, "response_seconds_sum", row))
                    .isCloseTo(row.ok().sumNs() / 1e9, withinPercentage(0.01));
              });
      List<String> queries =
          new ObjectMapper()
              .readTree(Repo.root().resolve("docs/grafana-dashboard.json").toFile())
              .findValuesAsText("expr");
      assertThat(queries)
          .hasSize(12)
          .allSatisfy(
              query ->
                  assertThat(
                          prometheus.query(
                              "("
                                  + query.replace("$__rate_interval", "1m").replace("$job", "etcd")
                                  + ")[2m:1s]"))
                      .as(query)
                      .isNotEmpty());
    }
  }

  private static double last(Prometheus prometheus, String metric, ScenarioResult row)
      throws Exception {
    return prometheus
        .query(
            "sum(max_over_time(etcd_bench_%s{phase='measurement',test='%s'}[1h]))"
                .formatted(metric, row.scenario().id()))
        .at("/0/value/1")
        .asDouble();
  }
}
