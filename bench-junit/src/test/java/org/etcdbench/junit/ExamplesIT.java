package org.etcdbench.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.etcdbench.api.Bench;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.api.InconclusiveException;
import org.etcdbench.api.Members;
import org.etcdbench.api.Ratio;
import org.etcdbench.api.Result;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples of the README and {@code docs/guides/library.md}. */
@org.etcdbench.junit.EtcdBench(members = 3, failIfInconclusive = false)
class ExamplesIT {
  @TempDir private Path folder;

  @SystemTest
  @Test
  void aCounterCostsLessThanTwentyWrites(Bench bench, Members members) {
    try (Client client = Client.builder().endpoints(members.endpoints()).build()) {
      KV kv = client.getKVClient();
      ByteSequence key = ByteSequence.from("counter", UTF_8);

      Result result =
          bench
              .measure("put")
              .measure("counter", i -> kv.get(key).thenCompose(read -> kv.put(key, key)))
              .warmup(ofMillis(200))
              .time(ofMillis(500))
              .runs(4)
              .run();

      result.row("counter").against(result.row("put")).p50().assertBelow(20);
    }
  }

  @SystemTest
  @Test
  void aTargetIsMetMissedOrUndecided(Bench bench) {
    Throwable thrown =
        catchThrowable(
            () -> {
              bench
                  .measure("put")
                  .rate(200)
                  .runs(1)
                  .slo(Slo.Figure.P99, ofMillis(50))
                  .run()
                  .assertTargets();
            });

    // a busy machine may miss the target
    assertThat(thrown)
        .satisfiesAnyOf(
            met -> assertThat(met).isNull(),
            missed -> assertThat(missed).hasMessageStartingWith("FAIL p99<50ms"),
            undecided -> assertThat(undecided).isInstanceOf(InconclusiveException.class));
  }

  @SystemTest
  @Test
  void sizesTakeTurnsAndTheResultIsKept() {
    Result result =
        EtcdBench.local(1, 3)
            .measure("put")
            .clients(10)
            .warmup(ofSeconds(5))
            .time(ofSeconds(5))
            .runs(1)
            .run();

    Path kept = result.keep(folder);
    double writesPerSec = result.row("put", 3).perSec();

    assertThat(EtcdBench.load(kept).row("put", 3).perSec()).isPositive().isEqualTo(writesPerSec);
    assertThat(kept.resolve("report.html")).content().contains("3 members compared with 1");
  }

  @SystemTest
  @Test
  void comparesTwoSizesInAJmhTable() {
    Result result =
        EtcdBench.local(3, 7)
            .measure("put")
            .clients(100)
            .warmup(ofMillis(500))
            .time(ofSeconds(1))
            .runs(2)
            .run();

    Ratio cost = result.row("put", 7).against(result.row("put", 3)).throughput();

    assertThat(cost.value()).isBetween(cost.low(), cost.high());
    assertThat(result.jmhTable())
        .containsPattern(" 7 +thrpt +10 ")
        .containsPattern(":p0.99 +7 +sample ");
  }

  @Test
  void theDocumentShowsThese() throws IOException {
    StringBuilder sources =
        new StringBuilder(
            Files.readString(Path.of("src/test/java/org/etcdbench/junit/ExamplesIT.java")));
    try (DirectoryStream<Path> others =
        Files.newDirectoryStream(
            Path.of("../bench-api/src/test/java/org/etcdbench/api"), "*Example*.java")) {
      for (Path example : others) {
        sources.append(Files.readString(example));
      }
    }
    try (DirectoryStream<Path> samples =
        Files.newDirectoryStream(Path.of("../docs/samples/src/main/java/samples"))) {
      for (Path sample : samples) {
        sources.append(Files.readString(sample));
      }
    }
    sources.append(
        Files.readString(Path.of("../docs/samples/src/test/java/samples/ReadsTest.java")));
    String source = sources.toString();

    assertThat(
            Pattern.compile("(?s)```java(.*?)```")
                .matcher(
                    Files.readString(Path.of("../docs/guides/library.md"))
                        + Files.readString(Path.of("../README.md")))
                .results())
        .hasSize(8)
        .allSatisfy(block -> assertThat(source).containsIgnoringWhitespaces(block.group(1)));
  }
}
