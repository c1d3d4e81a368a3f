package samples;

import static java.time.Duration.ofSeconds;

import org.etcdbench.api.Bench;
import org.etcdbench.api.Result;
import org.etcdbench.junit.EtcdBench;
import org.junit.jupiter.api.Test;

/** Asserts a ratio in a JUnit test, on members that run as long as the test class does. */
@EtcdBench(members = 3)
class ReadsTest {
  @Test
  void areFasterThanWrites(Bench bench) {
    Result result =
        bench.measure("put", "range").warmup(ofSeconds(5)).time(ofSeconds(5)).runs(4).run();

    result.row("range").against(result.row("put")).p50().assertBelow(1);
  }
}
