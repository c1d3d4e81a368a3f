package org.etcdbench.core.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.result.MemberCpus.Method;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MemberCpusTest {

  private static String fingerprint(@Nullable Method method) {
    return new MemberCpus(0.2, "by a test", method).fingerprint();
  }

  @Test
  void resultsOfDifferentMethodsAreNotComparable() {
    assertThat(
            List.of(
                fingerprint(null),
                fingerprint(Method.ALTERNATING_QUOTA),
                fingerprint(Method.SIMULTANEOUS_QUOTA)))
        .doesNotHaveDuplicates();
  }

  @Test
  void aShareThatAppliesToEveryTestStaysComparableWithOlderResults() {
    assertThat(
            List.of(
                fingerprint(null),
                fingerprint(Method.REQUESTED_QUOTA),
                fingerprint(Method.DEDICATED)))
        .containsOnly("0.2");
  }
}
