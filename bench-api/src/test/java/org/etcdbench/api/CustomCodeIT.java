package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.options.GetOption;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.RequestImpact;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.time.Time;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.etcdbench.testing.tier.SystemTest;
import org.etcdbench.testing.tier.TimingTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Custom code on real members. */
class CustomCodeIT {
  private static final ByteSequence KEY = ByteSequence.from("key", StandardCharsets.UTF_8);

  private static Members members;

  @BeforeAll
  static void startOneMember() {
    members = EtcdBench.start(1, "");
  }

  @AfterAll
  static void stopIt() {
    members.close();
  }

  private static Bench brief(Bench bench) {
    return bench
        .runs(1)
        .set("generator-warmup", "0s")
        .set("warmup.iterations", 0)
        .set("measurement.iterations", 1);
  }

  private static Bench calls(int count) {
    return brief(members.bench()).set("measurement.requests", count);
  }

  private static Bench puts(Bench bench) {
    return bench.measureBlocking(
        "mine",
        test -> test.clientBuilder().build(),
        (client, i) -> client.getKVClient().put(KEY, KEY).get());
  }

  private static Stream<Finding.Code> codes(Row row) {
    return row.details().verdict().findings().stream().map(Finding::code);
  }

  @Test
  void theMembersListAResultUntilItsTargetsAreRead() {
    Bench bench = calls(5).measureBlocking("mine", i -> {});
    Result withoutTarget = bench.run();
    Result result = bench.slo(Slo.parse("qps>1")).run();

    assertThat(members.resultsWithUnreadTargets()).contains(result).doesNotContain(withoutTarget);
    assertThat(result.targets()).hasSize(1);
    assertThat(members.resultsWithUnreadTargets()).doesNotContain(result);
  }

  @Test
  void allClientsOfBlockingCodeRunAtOnceAndKeepTheirThreads() {
    CountDownLatch together = new CountDownLatch(10);
    Set<Thread> threads = ConcurrentHashMap.newKeySet();

    Row row =
        calls(1000)
            .clients(10)
            .measureBlocking(
                "mine",
                i -> {
                  threads.add(Thread.currentThread());
                  together.countDown();
                  together.await();
                })
            .run()
            .row("mine");

    assertThat(row.errors()).isZero();
    assertThat(threads).hasSize(10);
  }

  @Test
  @QuickSystemTest
  void aCallThatHangsTimesOutAndIsInterruptedWhileItsClientContinues() throws Exception {
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();

    Row row =
        calls(20)
            .set("timeout", "1s")
            .measureBlocking(
                "mine",
                i -> {
                  if (i == 10) {
                    try {
                      new CountDownLatch(1).await();
                    } finally {
                      interrupted.complete(true);
                    }
                  }
                })
            .run()
            .row("mine");

    assertThat(interrupted.get()).isTrue();
    assertThat(row.errors()).isEqualTo(1);
    assertThat(row.details().requests()).isEqualTo(20);
  }

  @Test
  void blockingInTheAsynchronousFormFailsAndNamesTheOtherForm() {
    try (Client client = members.clientBuilder().build()) {
      KV kv = client.getKVClient();

      Result result =
          calls(100)
              .measure("mine", i -> CompletableFuture.completedFuture(kv.put(KEY, KEY).join()))
              .run();

      assertThat(codes(result.row("mine"))).contains(Finding.Code.CODE_BLOCKED);
      assertThatThrownBy(result.row("mine")::perSec).isInstanceOf(BenchException.class);
      assertThat(result.toString()).contains("measureBlocking");
    }
  }

  @Test
  @QuickSystemTest
  void anAsynchronousCallThatNeverReturnsEndsTheRunAsBlocked() {
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    AtomicInteger started = new AtomicInteger();

    Row row =
        calls(5)
            .clients(2)
            .set("timeout", "1s")
            .measure(
                "mine",
                i -> {
                  started.incrementAndGet();
                  return CompletableFuture.completedFuture(released.join());
                })
            .run()
            .row("mine");
    released.complete(true);

    assertThat(codes(row)).contains(Finding.Code.CODE_BLOCKED);
    assertThat(started).hasValue(1);
  }

  @Test
  void anOpenLoadRecordsEveryBlockingCallAndQuotesItsErrorUnchanged() {
    AtomicLong calls = new AtomicLong();
    BlockingOperation everySecondFails =
        i -> {
          if (calls.incrementAndGet() % 2 == 1) {
            throw new IOException("unknown flag --runs");
          }
        };

    Result result =
        brief(members.bench())
            .time(Duration.ofMillis(200))
            .rate(100)
            .measureBlocking("mine", everySecondFails)
            .run();

    assertThat(result.row("mine").details().ok().count()).isEqualTo(calls.get() / 2);
    assertThat(result.row("mine").errors()).isEqualTo((calls.get() + 1) / 2);
    assertThat(result.toString()).contains("--runs");
  }

  @Test
  void aTargetThatNamesATestIsCheckedOnlyForThatTest() {
    Result result =
        calls(5)
            .measureBlocking("good", i -> {})
            .measure("bad", i -> CompletableFuture.failedFuture(new IOException()))
            .set("slo", "good.errors<1%", "bad.errors<1%")
            .run();

    assertThat(Summary.of(result.details()).objectives())
        .extracting(target -> target.outcomes().get(0).worst())
        .containsExactly(0.0, 100.0);
  }

  @Test
  void eachCombinationIsSetUpAndClosedOnceAndNamedInEveryFormat() {
    List<String> steps = new CopyOnWriteArrayList<>();
    SetUp<AutoCloseable> setUp =
        test -> {
          steps.add("open " + test.intParam("keys"));
          return () -> steps.add("close " + test.param("keys"));
        };

    Result result =
        calls(50).measureBlocking("casLoop", setUp, (state, i) -> {}).param("keys", 1, 10).run();

    assertThat(steps).containsExactly("open 1", "close 1", "open 10", "close 10");
    Row ten = result.row("casLoop", Map.of("keys", 10));
    assertThat(ten.nameBeside(result.row("casLoop", Map.of("keys", 1))))
        .isEqualTo("casLoop (keys=10)");
    assertThat(result.jmhTable()).contains("(keys)").containsPattern("etcd.casLoop +10 +thrpt");
    assertThat(result.as("csv").lines())
        .extracting(line -> line.substring(line.lastIndexOf(',') + 1))
        .containsExactly("param_keys", "1", "10");
    for (String text : List.of(result.toString(), result.as("text"), result.as("md"))) {
      assertThat(text)
          .contains("casLoop", "keys=10")
          .doesNotContain("etcd-bench run", "etcd.call", "over all members", "target = all");
    }
  }

  @Test
  void aFailedSetUpEndsTheBenchmarkWithItsCause() {
    Bench bench = calls(1).measureBlocking("mine", test -> test.param("absent"), (text, i) -> {});

    assertThatThrownBy(bench::run)
        .isInstanceOf(BenchException.class)
        .hasMessageContainingAll("mine", "unknown parameter 'absent'")
        .hasCauseInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void keysUnderThePrefixAreDeletedFromAnExistingCluster() throws Exception {
    List<ByteSequence> keys = new ArrayList<>();
    try (Client client = members.clientBuilder().build()) {
      KV kv = client.getKVClient();
      SetUp<Boolean> setUp =
          test -> keys.add(ByteSequence.from(test.keyPrefix() + "a", StandardCharsets.UTF_8));

      Result result = calls(5).measure("mine", setUp, (state, i) -> kv.put(keys.get(0), KEY)).run();

      assertThat(result.row("mine").details().ok().count()).isEqualTo(5);
      assertThat(kv.get(keys.get(0)).get().getCount()).isZero();
    }
  }

  @Test
  void aPrefixedClientLeavesNoKeyOnAnExistingCluster() throws Exception {
    ByteSequence own = ByteSequence.from("own", StandardCharsets.UTF_8);
    GetOption all = GetOption.builder().withRange(ByteSequence.from(new byte[1])).build();
    SetUp<Client> setUp =
        test -> {
          assertThat(test.endpoints()).isEqualTo(members.endpoints());
          assertThat(test.access()).isEqualTo(members.access());
          return test.prefixedClient();
        };
    try (Client observer = members.clientBuilder().build()) {
      long before =
          observer.getKVClient().get(ByteSequence.from(new byte[1]), all).get().getCount();

      Result result =
          calls(5)
              .measureBlocking(
                  "mine", setUp, (client, i) -> client.getKVClient().put(own, KEY).get())
              .run();

      assertThat(result.row("mine").details().ok().count()).isEqualTo(5);
      assertThat(observer.getKVClient().get(ByteSequence.from(new byte[1]), all).get().getCount())
          .isEqualTo(before);
    }
  }

  @SystemTest
  @Test
  void theSameCodeRunsOnEachSizeAndVersionWithTlsAndAUser() {
    Bench bench =
        puts(brief(EtcdBench.local(1, 3)))
            .set("measurement.requests", 100)
            .set("etcd.tls", true)
            .set("etcd.auth", true);

    assertThat(bench.compareVersions("3.4", "3.5"))
        .hasSize(2)
        .flatExtracting(Result::rows)
        .extracting(row -> row.details().ok().count())
        .containsExactly(100L, 100L, 100L, 100L);
  }

  @SystemTest
  @Test
  void everyCallOfASizeComparisonCountsTowardTheMembersCosts() {
    LongAdder calls = new LongAdder();

    Result result =
        brief(EtcdBench.local(1, 3))
            .time(Duration.ofMillis(500))
            .clients(32)
            .measureBlocking(
                "mine",
                test -> test.clientBuilder().build(),
                (client, i) -> {
                  calls.increment();
                  client.getKVClient().put(KEY, KEY).get();
                })
            .run();

    assertThat(
            result.rows().stream()
                .flatMap(
                    row ->
                        Stream.concat(
                            Stream.of(row.details()), Stream.ofNullable(row.details().onOneCpu())))
                .flatMap(row -> row.runs().stream())
                .mapToLong(run -> run.observations().orElseThrow().sent().orElseThrow())
                .sum())
        .isEqualTo(calls.sum());
  }

  @SystemTest
  @Test
  void aSearchSetsUpItsClusterOnce() {
    AtomicInteger setUps = new AtomicInteger();

    Result result =
        EtcdBench.local(1)
            .measureBlocking("mine", test -> setUps.incrementAndGet(), (state, i) -> {})
            .warmup(Duration.ofMillis(200))
            .set("generator-warmup", "0s")
            .capacity(CapacitySearch.meeting("p50<1s").quick().atLeast(4));

    assertThat(result.capacityPerSec()).hasValue(4);
    assertThat(setUps).hasValue(1);
  }

  @SystemTest
  @Test
  void aDisturbanceReportsEachTestAndAuditsWritesBesideThem() {
    Result result =
        puts(EtcdBench.local(3))
            .param("n", 1, 2)
            .rate(50)
            .warmup(Duration.ofMillis(200))
            .disturb("kill-leader@2s");

    assertThat(result.lostWrites()).isZero();
    assertThat(result.details().disturbed().orElseThrow().steps().get(0).impacts())
        .extracting(RequestImpact::test)
        .containsExactly(null, "mine (n=1)", "mine (n=2)");
    assertThat(result.as("text")).contains("calls of mine (n=2)");
    assertThat(result.toString()).doesNotContain("--runs", "--full");
  }

  /** A sleep takes longer than requested, so the code times itself to get the known answer. */
  @TimingTest
  @ParameterizedTest
  @CsvSource({"1,1", "1,10", "1,100", "20,1", "20,10", "20,100"})
  void measuresASleepWithinFivePercent(int ms, int clients) {
    LongAdder count = new LongAdder();
    LongAdder sleptNs = new LongAdder();
    BlockingOperation sleep =
        i -> {
          long beganNs = Time.SYSTEM.nanoTime();
          Time.SYSTEM.sleep(Duration.ofMillis(ms));
          sleptNs.add(Time.SYSTEM.nanoTime() - beganNs);
          count.increment();
        };

    Row row = timed().measureBlocking("sleep", sleep).clients(clients).run().row("sleep");

    double meanNs = sleptNs.doubleValue() / count.sum();
    assertThat(row.perSec()).isCloseTo(clients * 1e9 / meanNs, withinPercentage(5));
    assertThat((double) row.details().ok().sumNs() / row.details().ok().count())
        .isCloseTo(meanNs, withinPercentage(5));
  }

  /**
   * One second of five is a fifth of the requests, so p90 is half of the stall. The 200 threads
   * take some time to wake up, which the code measures itself.
   */
  @TimingTest
  @Test
  void aStallUnderAnOpenLoadCountsForEveryRequestThatWasDue() {
    AtomicLong resumeNs = new AtomicLong(Time.SYSTEM.nanoTime());
    LongAccumulator wakeUpNs = new LongAccumulator(Math::max, 0);
    BlockingOperation stalling =
        i -> {
          if (i == 300) {
            resumeNs.set(Time.SYSTEM.nanoTime() + 1_000_000_000);
          }
          if (resumeNs.get() - Time.SYSTEM.nanoTime() > 0) {
            Time.SYSTEM.sleepUntil(resumeNs.get());
            wakeUpNs.accumulate(Time.SYSTEM.nanoTime() - resumeNs.get());
          }
        };

    Row row = timed().measureBlocking("stall", stalling).rate(200).run().row("stall");

    assertThat(row.details().ok().percentileNs(90)).isBetween(0.49e9, 0.525e9 + wakeUpNs.get());
    assertThat(row.details().ok().percentileNs(99)).isBetween(0.94e9, 0.9975e9 + wakeUpNs.get());
  }

  private static Bench timed() {
    return members.bench().warmup(Duration.ofMillis(500)).time(Duration.ofSeconds(5)).runs(1);
  }
}
