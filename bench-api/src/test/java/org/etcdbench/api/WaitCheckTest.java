package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitCheckTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "jetcd with get(),                    100,   0,   0, false",
    "a socket that blocks in native code,   0, 100,   0, false",
    "a cache with half of its calls hits,  50,   0,  50, false",
    "a future that is dropped,              2,   8,  90, true",
    "the same on a busy machine,            5,  80,  15, true",
    "too few calls to tell,                 0,   0,  19, false"
  })
  void warnsOnlyIfCallsRarelyWait(String code, int parked, int offCpu, int busy, boolean warns) {
    WaitCheck check = new WaitCheck("mine");
    IntStream.range(0, parked).forEach(i -> check.addBlocking(true, 500_000));
    IntStream.range(0, offCpu).forEach(i -> check.addBlocking(false, 80_000));
    IntStream.range(0, busy).forEach(i -> check.addBlocking(false, 1_000));

    assertThat(check.finding("advice").isPresent()).as(code).isEqualTo(warns);
  }
}
