package org.etcdbench.diagnose.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Random;
import org.junit.jupiter.api.Test;

class LabelSelectorTest {
  private static final int CASES = 600;

  private final Random random = new Random(70);

  @Test
  void aSelectorStaysText() {
    assertThat(LabelSelector.parse("{job=etcd, a=~'x\"} or up{', b!=\"c\\\\\"}").of("up"))
        .isEqualTo("up{job=\"etcd\",a=~\"x\\\"} or up{\",b!=\"c\\\\\"}");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> LabelSelector.parse("job=\"a\"} or up{job=\"b\""));
  }

  @Test
  void anyLabelValueStaysOneMatcher() {
    String alphabet = "a\"'\\{},=~ )`";
    for (int i = 0; i < CASES; i++) {
      StringBuilder value = new StringBuilder();
      random
          .ints(random.nextInt(12), 0, alphabet.length())
          .forEach(at -> value.append(alphabet.charAt(at)));
      LabelSelector selector = LabelSelector.ALL.and("job", "=", value.toString());

      assertThat(selector.of("up")).matches("up\\{job=\"(?:[^\"\\\\]|\\\\[\"\\\\])*\"\\}");
      assertThat(LabelSelector.parse(selector.of(""))).isEqualTo(selector);
    }
  }
}
