package org.etcdbench.core.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.BitSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestNumbersTest {
  private static final int EACH = 200_000;

  private static long[] take(RequestNumbers numbers) {
    return LongStream.generate(numbers::next).limit(EACH).toArray();
  }

  private static BitSet byFourThreads(RequestNumbers numbers) {
    BitSet seen = new BitSet();
    Stream.generate(
            () ->
                CompletableFuture.supplyAsync(
                    () -> take(numbers), task -> new Thread(task).start()))
        .limit(4)
        .toList()
        .forEach(taken -> Arrays.stream(taken.join()).forEach(number -> seen.set((int) number)));
    return seen;
  }

  @Test
  void oneThreadGetsThemInOrder() {
    RequestNumbers numbers = RequestNumbers.inBlocks();
    numbers.beginAt(7);
    assertThat(take(numbers)).isEqualTo(LongStream.range(7, 7 + EACH).toArray());
    assertThat(numbers.given()).isEqualTo(7 + EACH);
  }

  @Test
  void threadsGetNoneTwiceAndEachLeavesOutLessThanOneInTenThousand() {
    RequestNumbers numbers = RequestNumbers.inBlocks();
    BitSet seen = byFourThreads(numbers);
    assertThat(seen.cardinality()).isEqualTo(4 * EACH);
    assertThat(numbers.given()).isEqualTo(4 * EACH);
    assertThat(seen.length() - seen.cardinality()).isLessThan(4 * seen.length() / 10_000);
  }

  @Test
  void inOrderNoneIsLeftOut() {
    assertThat(byFourThreads(RequestNumbers.inOrder()).nextClearBit(0)).isEqualTo(4 * EACH);
  }
}
