package org.etcdbench.testing.tier;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

class ComponentsTest {
  @Test
  void aMissingComponentSkipsTheTestOutsideCi() {
    assertThat(Components.missing("fio is missing", Map.of()))
        .isInstanceOf(TestAbortedException.class)
        .hasMessage("fio is missing");
  }

  @Test
  void aMissingComponentFailsTheTestInCi() {
    assertThat(Components.missing("fio is missing", Map.of("CI", "true")))
        .isNotInstanceOf(TestAbortedException.class)
        .hasMessageContaining("fio is missing");
  }
}
