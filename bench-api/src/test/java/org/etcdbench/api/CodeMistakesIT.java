package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.etcdbench.core.result.Finding;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The reports and exceptions for custom code that fails, or does not wait for its requests. */
class CodeMistakesIT {
  private static final ByteSequence KEY = ByteSequence.from("key", StandardCharsets.UTF_8);
  private static Members members;
  private static Client client;
  private static KV kv;

  @BeforeAll
  static void startOneMember() {
    members = EtcdBench.start(1);
    client = members.clientBuilder().build();
    kv = client.getKVClient();
  }

  @AfterAll
  static void stopIt() {
    client.close();
    members.close();
  }

  private static Bench calls(int count) {
    return members
        .bench()
        .runs(1)
        .set("generator-warmup", "0s")
        .set("warmup.iterations", 0)
        .set("measurement.iterations", 1)
        .set("measurement.total", count);
  }

  private static List<Finding.Code> codes(Row row) {
    return row.details().verdict().findings().stream().map(Finding::code).toList();
  }

  private static BlockingOperation throwingAt(long index, Exception thrown) {
    return i -> {
      if (i == index) {
        throw thrown;
      }
    };
  }

  @Test
  @QuickSystemTest
  void theFirstExceptionOfEachTestIsTheCause() {
    IOException first = new IOException("first");
    IllegalStateException other = new IllegalStateException("other");

    Result result =
        calls(5)
            .measureBlocking(
                "mine",
                i -> {
                  throw i == 0 ? first : new IOException("later");
                })
            .measure(
                "async", i -> kv.get(KEY).thenCompose(r -> CompletableFuture.failedStage(other)))
            .run();

    assertThatThrownBy(result.row("mine")::perSec)
        .isInstanceOf(BenchException.class)
        .hasMessageNotContaining("LITTLES_LAW")
        .cause()
        .isSameAs(first);
    assertThatThrownBy(result.row("async")::max).cause().isSameAs(other);
    assertThatThrownBy(() -> result.gate(result)).cause().isIn(first, other);
  }

  @Test
  void oneFailedAssertionInvalidatesTheTestAndIsTheCause() {
    AssertionError lost = new AssertionError("lost\n update");

    Result result =
        calls(5000)
            .measureBlocking(
                "mine",
                i -> {
                  throwingAt(3, new IOException("earlier")).call(i);
                  if (i == 2000) {
                    throw lost;
                  }
                })
            .run();

    assertThat(result.valid()).isFalse();
    assertThat(codes(result.row("mine")))
        .contains(Finding.Code.ASSERTION_FAILED)
        .doesNotContain(Finding.Code.ERRORS);
    assertThatThrownBy(result.row("mine")::perSec).cause().isSameAs(lost);
    assertThat(result.toString()).containsIgnoringWhitespaces("AssertionError: lost update");
  }

  @Test
  void aFailedAssertionInAStageDuringWarmUpInvalidatesTheTest() {
    Row row =
        calls(20)
            .set("warmup.iterations", 1)
            .set("warmup.requests", 20)
            .measure("mine", i -> kv.get(KEY).thenAccept(read -> assertThat(i).isNotEqualTo(5)))
            .run()
            .row("mine");

    assertThat(row.errors()).isZero();
    assertThatThrownBy(row::perSec)
        .isInstanceOf(BenchException.class)
        .hasCauseInstanceOf(AssertionError.class);
  }

  @SystemTest
  @Test
  void aFailedAssertionEndsACapacitySearch() {
    Bench bench =
        members
            .bench()
            .set("generator-warmup", "0s")
            .measureBlocking("mine", i -> assertThat(i).isNotZero());

    BenchException thrown =
        catchThrowableOfType(
            BenchException.class,
            () -> bench.capacity(CapacitySearch.meeting("p50<1s").quick().atLeast(20)));

    assertThat(thrown).hasCauseInstanceOf(AssertionError.class);
    assertThat(thrown.partialResult().orElseThrow().capacityPerSec()).isEmpty();
  }

  @Test
  void oneFailedCallOfThousandsIsInTheSummaryAndTheJmhTable() {
    Result result =
        calls(5000).measureBlocking("mine", throwingAt(2000, new IOException("once"))).run();

    assertThat(codes(result.row("mine"))).contains(Finding.Code.SOME_ERRORS);
    assertThat(List.of(result.toString(), result.jmhTable(), result.as("md")))
        .allSatisfy(text -> assertThat(text).contains("1 of 5,000", "once"));
  }

  @Test
  void aCallThatFailsDuringWarmUpIsInTheSummary() {
    Result result =
        calls(20)
            .set("warmup.iterations", 1)
            .set("warmup.requests", 20)
            .measureBlocking("mine", throwingAt(5, new IOException("early")))
            .run();

    assertThat(result.row("mine").errors()).isZero();
    assertThat(result.toString()).contains("early");
  }

  @Test
  @SuppressWarnings("FutureReturnValueIgnored") // the mistake under test
  @QuickSystemTest
  void onlyCodeThatDoesNotWaitGetsTheWarning() {
    Result result =
        calls(150)
            .measureBlocking("waits", i -> kv.put(KEY, KEY).get())
            .measureBlocking("returns", i -> {})
            .measure("composes", i -> kv.get(KEY).thenCompose(read -> kv.put(KEY, KEY)))
            .measure("nests", i -> kv.get(KEY).thenApply(read -> kv.put(KEY, KEY)))
            .measure("completes", i -> CompletableFuture.completedFuture(i))
            .run();

    assertThat(result.rows())
        .filteredOn(row -> codes(row).contains(Finding.Code.CODE_DID_NOT_WAIT))
        .extracting(Row::name)
        .containsExactly("returns", "nests", "completes");
    assertThat(result.toString()).contains("thenCompose");
  }
}
