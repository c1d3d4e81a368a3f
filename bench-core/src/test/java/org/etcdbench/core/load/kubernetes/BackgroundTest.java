package org.etcdbench.core.load.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.StorageClient;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.time.ManualTime;
import org.junit.jupiter.api.Test;

/** Counts the requests of an API server over simulated time. */
class BackgroundTest {
  private final ManualTime time = new ManualTime();
  private final List<String> calls = new ArrayList<>();
  private final StorageClient client = recording(StorageClient.class);

  /** Every request succeeds at once; revisions and lease IDs count up. */
  private <T> T recording(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, args) -> {
              calls.add(method.getName());
              return switch (method.getName()) {
                case "watch" -> recording(StorageClient.Watch.class);
                case "get", "grant" -> CompletableFuture.completedFuture((long) calls.size());
                case "update" -> CompletableFuture.completedFuture(new StorageClient.Written(1, 0));
                default -> CompletableFuture.completedFuture(null);
              };
            }));
  }

  private Background after(int seconds, boolean mayCompact) {
    ApiServer server = new ApiServer(1, client, recording(Connection.class), List.of(), "p/", true);
    Background background = new Background(List.of(server), true, mayCompact, time);
    IntStream.range(0, seconds).forEach(background::tick);
    return background;
  }

  private long count(String... methods) {
    return calls.stream().filter(List.of(methods)::contains).count();
  }

  @Test
  void fiveMinutesHaveTheRequestsOfARealServer() {
    after(300, true).close();

    assertThat(count("watch")).isEqualTo(56);
    assertThat(count("requestProgress")).isEqualTo(254);
    assertThat(count("grant")).isEqualTo(30);
    assertThat(count("update")).isEqualTo(60);
    assertThat(count("compact")).isOne();
    assertThat(count("get", "list") / 300.0).isCloseTo(ApiServers.READS_PER_SEC, within(0.05));
  }

  @Test
  void withoutPermissionItDoesNotCompactAndSaysSo() {
    try (Background background = after(300, false)) {
      assertThat(count("compact")).isZero();
      assertThat(background.report()).anyMatch(part -> part.contains("--allow-compact"));
    }
  }

  @Test
  void eventsShareALeaseForAMinuteOrAThousandObjects() {
    EventLeases leases = new EventLeases(time);

    assertThat(Stream.generate(() -> leases.take(client).join()).limit(1001))
        .doesNotHaveDuplicates();
    assertThat(count("grant")).isEqualTo(2);
    time.advance(Duration.ofSeconds(59));
    assertThat(leases.take(client).join().number()).isOne();
    time.advance(Duration.ofSeconds(1));
    assertThat(leases.take(client).join().number()).isZero();
    assertThat(leases.live()).hasSize(3);
  }
}
