package org.etcdbench.cli.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.etcdbench.cli.console.Screen;
import org.junit.jupiter.api.Test;

class PromptsTest {
  @Test
  void aQuestionIsNotVisibleIfStderrIsRedirected() {
    assertThat(Prompts.visible(Map.of(Screen.VARIABLE, "out 120"))).isFalse();
    assertThat(Prompts.visible(Map.of())).isTrue();
  }
}
