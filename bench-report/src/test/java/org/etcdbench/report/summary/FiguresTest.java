package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.report.summary.internal.status.ProblemWords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class FiguresTest {
  @Test
  void theCodeDecidesOverloadWhateverTheWording() {
    assertThat(figures("too slow", List.of(Code.OVERLOADED)).fellBehind()).isTrue();
    assertThat(figures("overloaded", List.of(Code.ERRORS)).fellBehind()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"not overloaded", "overloaded network", "no data"})
  void aProblemThatOnlyMentionsOverloadDoesNotCountAsOverload(String problem) {
    assertThat(withoutCodes(problem).fellBehind()).isFalse();
    assertThat(withoutCodes(problem).problems()).containsExactly(problem);
  }

  @ParameterizedTest
  @EnumSource(value = Code.class, mode = EnumSource.Mode.EXCLUDE, names = "OVERLOADED")
  void figuresCreatedWithoutCodesRecognizeEachDescription(Code code) {
    List<Code> codes = List.of(code, Code.OVERLOADED);
    Figures figures = withoutCodes(ProblemWords.of(codes));

    assertThat(figures.invalidatedBy()).isEqualTo(codes);
    assertThat(figures.fellBehind()).isTrue();
    assertThat(figures.onlyOverloaded()).isFalse();
  }

  private static Figures withoutCodes(String problem) {
    return new Figures(
        "3", 5, 500, 1, 1000, 2, 9, 4, Change.NONE, Change.NONE, problem, List.of(), List.of());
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
        codes);
  }
}
