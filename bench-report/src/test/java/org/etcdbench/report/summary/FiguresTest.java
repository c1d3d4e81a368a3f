package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.result.Finding.Code;
import org.junit.jupiter.api.Test;

class FiguresTest {
  @Test
  void theCodeDecidesOverloadWhateverTheWording() {
    assertThat(figures("too slow", List.of(Code.OVERLOADED)).fellBehind()).isTrue();
    assertThat(figures("overloaded", List.of(Code.ERRORS)).fellBehind()).isFalse();
  }

  private static Figures figures(String problem, List<Code> codes) {
    return new Figures(
        "3",
        5,
        500,
        1,
        1000,
        2,
        9,
        4,
        Change.NONE,
        Change.NONE,
        problem,
        List.of(),
        List.of(),
        2,
        500,
        codes,
        false);
  }
}
