package org.etcdbench.diagnose.capture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeySampleTest {
  private static byte[] key(int number) {
    return ("/registry/pods/default/pod-" + number).getBytes(StandardCharsets.UTF_8);
  }

  private static KeySample of(int from, int to) {
    KeySample sample = new KeySample();
    for (int i = from; i < to; i++) {
      sample.offer(key(i));
    }
    return sample;
  }

  private static List<String> texts(KeySample sample) {
    return sample.keys().stream().map(key -> new String(key, StandardCharsets.UTF_8)).toList();
  }

  @Test
  void keepsAllOfFewKeys() {
    assertThat(of(0, 200).keys()).hasSize(200);
  }

  @Test
  void choosesEvenlyFromAllKeys() {
    List<Integer> numbers =
        texts(of(0, 20_000)).stream()
            .map(text -> Integer.valueOf(text.substring(text.lastIndexOf('-') + 1)))
            .toList();

    assertThat(numbers).hasSize(200).doesNotHaveDuplicates();
    for (int tenth = 0; tenth < 10; tenth++) {
      int from = tenth * 2000;
      // 20 on average, with a standard deviation of 4
      assertThat(numbers.stream().filter(n -> n >= from && n < from + 2000).count())
          .as("keys from %d on", from)
          .isBetween(6L, 34L);
    }
  }

  @Test
  void choosesTheSameKeysWhenMerged() {
    KeySample together = of(0, 3000);
    together.add(of(3000, 10_000));

    assertThat(texts(together)).containsExactlyInAnyOrderElementsOf(texts(of(0, 10_000)));
  }
}
