package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.time.Time;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlockingCheckTest {
  private static final long MS = 1_000_000;

  private final BlockingCheck check = new BlockingCheck("mine", Time.SYSTEM);

  /** Makes 100 calls, one every 10 ms, of which every nth has the given costs. */
  private boolean blocks(int nth, boolean waited, long tookNs, long offCpuNs) {
    for (int i = 0; i < 100; i++) {
      boolean affected = i % nth == 0;
      check.add(affected && waited, affected ? tookNs : 0, affected ? offCpuNs : 0, i * 10L * MS);
    }
    return check.finding().isPresent();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "every call waits briefly, 1, true, 200, 200, true",
    "few calls wait for a large share of the time, 25, true, 100000, 100000, true",
    "every call waits in native code, 1, false, 2000, 2000, true",
    "a lock is contended now and then, 10, true, 200, 200, false",
    "only the first call waits, 1000, true, 900000, 900000, false",
    "a busy machine delays half of the calls, 2, false, 3000, 3000, false",
    "every call computes, 1, false, 5000, 0, false"
  })
  void tellsBlockingFromDelays(
      String name, int nth, boolean waited, long tookUs, long offCpuUs, boolean expected) {
    assertThat(blocks(nth, waited, tookUs * 1000, offCpuUs * 1000)).as(name).isEqualTo(expected);
  }

  @Test
  void seesAThreadThatWaitsForAFuture() {
    for (int i = 0; i < 5; i++) {
      check.around(
          () -> new CompletableFuture<>().completeOnTimeout(1, 20, TimeUnit.MILLISECONDS).join());
    }

    assertThat(check.finding().orElseThrow().code()).isEqualTo(Finding.Code.CODE_BLOCKED);
  }
}
