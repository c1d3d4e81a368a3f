package org.etcdbench.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProcessWindowTest {
  @Test
  void readsRowsBeforeColumnsAndIgnoresAnUnknownSize() {
    assertThat(ProcessWindow.parseSize("12 120\n")).contains(new Window.Size(120, 12));
    assertThat(ProcessWindow.parseSize("0 0\n")).isEmpty();
    assertThat(ProcessWindow.parseSize("")).isEmpty();
  }

  @Test
  void isInTheBackgroundOnlyIfAnotherProcessGroupHasItsTerminal() {
    assertThat(ProcessWindow.inForeground("41 (a) b) S 7 40 7 34816 40 4194304")).isTrue();
    assertThat(ProcessWindow.inForeground("41 (java) S 7 40 7 0 -1 4194304")).isTrue();
    assertThat(ProcessWindow.inForeground("41 (java) S 7 40 7 34816 7 4194304")).isFalse();
  }
}
