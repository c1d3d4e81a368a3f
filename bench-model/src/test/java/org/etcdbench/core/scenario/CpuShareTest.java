package org.etcdbench.core.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CpuShareTest {

  @ParameterizedTest
  @ValueSource(strings = {"equal", "shared", "0.5", "2"})
  void readsWhatItWrites(String text) {
    assertThat(CpuShare.parse(text).label()).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "even", "0,5", "50%", "1e1", "NaN"})
  void saysWhatAShareMayBe(String text) {
    assertThatThrownBy(() -> CpuShare.parse(text))
        .hasMessage(
            "member-cpus must be equal, shared or a number of CPUs like 0.5 or 500m, got: '"
                + text
                + "'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "0.04", "-1"})
  void refusesAShareThatIsTooSmallForHeartbeats(String text) {
    assertThatThrownBy(() -> CpuShare.parse(text)).hasMessageContaining("must be >= 0.05");
  }
}
