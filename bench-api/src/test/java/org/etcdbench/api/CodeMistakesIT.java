package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.MemberSetup;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.runner.OwnClusters;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

  /** Requests that a test did not wait for must not reach the members during the next one. */
  @AfterEach
  void awaitEarlierRequests() {
    kv.put(KEY, KEY).join();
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
  void onlyCodeThatSendsRequestsWithoutWaitingIsInvalid() {
    Result result =
        calls(150)
            .measureBlocking("returns", i -> {})
            .measure("completes", i -> CompletableFuture.completedFuture(i))
            .measureBlocking("waits", i -> kv.put(KEY, KEY).get())
            .measure("composes", i -> kv.get(KEY).thenCompose(read -> kv.put(KEY, KEY)))
            .run();
    Result nests =
        calls(150).measure("nests", i -> kv.get(KEY).thenApply(read -> kv.put(KEY, KEY))).run();

    assertThat(result.rows())
        .filteredOn(row -> codes(row).contains(Finding.Code.CODE_SENT_NOTHING))
        .extracting(Row::name)
        .containsExactly("returns", "completes");
    assertThat(result.rows())
        .flatExtracting(CodeMistakesIT::codes)
        .doesNotContain(Finding.Code.CODE_DID_NOT_WAIT, Finding.Code.REQUESTS_NOT_AWAITED);
    assertThat(codes(nests.row("nests"))).contains(Finding.Code.REQUESTS_NOT_AWAITED);
    assertThat(nests.toString()).contains("thenCompose");
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the mistake under test
  private static Bench withoutGet(Bench bench) {
    return bench.measureBlocking("forgets", i -> kv.put(KEY, KEY)).slo(Slo.parse("p50<60s"));
  }

  @Test
  @QuickSystemTest
  void aPutWithoutGetIsInvalidAlsoWhenItIsStored(@TempDir Path folder) {
    Result result = EtcdBench.load(withoutGet(calls(150)).run().keep(folder));

    assertThat(codes(result.row("forgets"))).contains(Finding.Code.REQUESTS_NOT_AWAITED);
    assertThat(result.targets()).noneMatch(Objective::met);
    assertThatThrownBy(result::assertTargets).isInstanceOf(BenchException.class);
  }

  @Test
  @QuickSystemTest
  void onMembersThatSomeoneElseStartedItIsANoteAndMeetsNoTarget() {
    Bench bench = withoutGet(calls(150));
    OwnClusters.stopped(members.endpoints());
    try {
      Result result = bench.saturate().run();

      assertThat(codes(result.row("forgets")))
          .contains(Finding.Code.CODE_DID_NOT_WAIT)
          .doesNotContain(Finding.Code.REQUESTS_NOT_AWAITED);
      assertThat(result.targets()).noneMatch(Objective::met);
    } finally {
      OwnClusters.started(members.endpoints(), new MemberSetup(true, null, null, null));
    }
  }

  @Test
  @SystemTest
  void aPutWithoutGetEndsACapacitySearch() {
    Bench bench = withoutGet(members.bench().set("generator-warmup", "0s"));

    BenchException thrown =
        catchThrowableOfType(
            BenchException.class,
            () -> bench.capacity(CapacitySearch.meeting("p90<60s").quick().atLeast(50)));

    assertThat(thrown.partialResult().orElseThrow().capacityPerSec()).isEmpty();
  }
}
