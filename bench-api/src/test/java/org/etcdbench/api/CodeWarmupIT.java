package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.api.Test;

/** The warm-up of custom code on real members. Its limit leaves time for exactly one turn. */
@QuickSystemTest
class CodeWarmupIT {
  private static final ByteSequence KEY = ByteSequence.from("key", StandardCharsets.UTF_8);

  private final AtomicInteger setUps = new AtomicInteger();

  private static Bench brief(Bench bench) {
    return bench
        .runs(1)
        .set("generator-warmup", "100ms")
        .set("warmup.iterations", 0)
        .time(Duration.ofMillis(50));
  }

  @Test
  void callsTheCodeOnMembersThatTheRunDoesNotUse() {
    List<Long> keysAtSetUp = new ArrayList<>();
    Set<Client> called = ConcurrentHashMap.newKeySet();

    Row row =
        brief(EtcdBench.local(1))
            .measureBlocking(
                "mine",
                test -> {
                  Client client = test.prefixedClient();
                  keysAtSetUp.add(client.getKVClient().get(KEY).get().getCount());
                  return client;
                },
                (client, i) -> {
                  called.add(client);
                  client.getKVClient().put(KEY, KEY).get();
                })
            .run()
            .row("mine");

    assertThat(called).hasSize(2);
    assertThat(keysAtSetUp).containsExactly(0L, 0L);
    assertThat(row.details().runs().get(0).iterations())
        .singleElement()
        .satisfies(
            window ->
                assertThat(window.recordedGenerator().orElseThrow().compilationNs()).isNotNull());
  }

  @Test
  void anAssertionThatFailsOnlyInTheWarmupFailsTheTest() {
    AssertionError failure = new AssertionError("lost update");

    Row row =
        brief(EtcdBench.local(1))
            .measureBlocking(
                "mine",
                test -> setUps.incrementAndGet(),
                (setUp, i) -> {
                  if (setUp == 1) {
                    throw failure;
                  }
                })
            .run()
            .row("mine");

    assertThat(row.details().errors()).isZero();
    assertThatThrownBy(row::perSec).isInstanceOf(BenchException.class).hasCause(failure);
  }

  @Test
  void membersThatOutliveTheBenchmarkGetNoWarmup() {
    try (Members members = EtcdBench.start(1, "")) {
      Result result =
          brief(members.bench())
              .measureBlocking("mine", test -> setUps.incrementAndGet(), (setUp, i) -> {})
              .run();

      assertThat(result.row("mine").details().runs()).hasSize(1);
      assertThat(setUps).hasValue(1);
    }
  }
}
