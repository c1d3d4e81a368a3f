package org.etcdbench.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramHintsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "at least 5 (--runs).           | at least 5 (runs(n)).",
        "Use --runs 4 or more.          | Use runs(4) or more.",
        "slow: --stop-if never          | slow: set(\"stop-if\", \"never\")",
        "--stop-if 'p99>$1ms'           | set(\"stop-if\", \"p99>$1ms\")",
        "with -p rate=N.                | with set(\"rate\", N).",
        "-p value-size=1,1KiB: too many | set(\"value-size\", 1, \"1KiB\"): too many",
        "use -p a.b=5s -p c=6.          | use set(\"a.b\", \"5s\").set(\"c\", 6).",
        "not checked without --saturate | not checked with gentle()",
        "use --etcd-version 3.5.30.     | use set(\"etcd.version\", \"3.5.30\").",
        "--full 3 times                 | as(\"text\") 3 times",
        "set --quota-backend-bytes=8    | set --quota-backend-bytes=8",
        "a--runs and cpu-p a=b          | a--runs and cpu-p a=b"
      })
  void namesTheMethodForAnOption(String text, String reworded) {
    assertThat(ProgramHints.PLAIN.reword(text)).isEqualTo(reworded);
  }

  @Test
  void keepsAnOptionThatTheUserWrote() {
    ProgramHints hints = new ProgramHints(List.of("unknown flag --runs"));

    assertThat(hints.reword("unknown flag --runs; see --full"))
        .isEqualTo("unknown flag --runs; see as(\"text\")");
  }
}
