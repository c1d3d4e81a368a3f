package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import org.etcdbench.report.summary.Sentences.Role;
import org.junit.jupiter.api.Test;

class SentencesTest {
  /** One sentence for each role but the answer, added in reverse order. */
  private final Sentences sentences =
      new Sentences()
          .add(Role.NEXT_STEP, "next")
          .add(Role.EXPLANATION, "explanation")
          .add(Role.REMARK, "remark")
          .add(Role.CONDITION, "condition")
          .add(Role.CONSEQUENCE, "consequence")
          .add(Role.CAUSE, "cause")
          .add(Role.PREMISE, "premise");

  @Test
  void rolesDecideTheOrder() {
    sentences.add(Role.ANSWER, "answer");

    assertThat(sentences.opening()).isEqualTo("premise answer cause consequence");
    assertThat(sentences.conditions()).containsExactly("condition");
    assertThat(sentences.remarks()).containsExactly("remark");
    assertThat(sentences.explanation()).containsExactly("explanation", "next");
  }

  @Test
  void thePremiseIsStillShownWithoutAnAnswer() {
    sentences.add(Role.ANSWER, "");

    assertThat(sentences.opening()).isEmpty();
    assertThat(sentences.conditions()).containsExactly("premise", "condition");
  }
}
