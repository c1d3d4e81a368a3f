package org.etcdbench.api;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;

/** Exercises calls that {@code docs/guides/library.md} lists. */
@SystemTest
class WorkersExampleIT {

  private static Optional<Result> worker(int number, String... urls) {
    Optional<Result> result =
        EtcdBench.existing(urls)
            .measure("put")
            .conns(2)
            .rate(100)
            .warmup(ofMillis(200))
            .time(ofSeconds(1))
            .runs(1)
            .runAsWorker(number, 2, "nightly-42");
    return result;
  }

  @Test
  void twoWorkersMakeOneResult() throws Exception {
    try (Members members = EtcdBench.start(1)) {
      String url = members.endpoints().get(0).toString();
      FutureTask<Optional<Result>> second = new FutureTask<>(() -> worker(2, url));
      new Thread(second, "worker-2").start();

      Result result = worker(1, url).orElseThrow();

      assertThat(second.get()).isEmpty();
      assertThat(result.row("put").details().runs().get(0).byWorker().orElseThrow().started())
          .isEqualTo(2);
    }
  }
}
