package org.etcdbench.core.result.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class UsualFileTest {
  private static final String BEGIN = "\n      \"runs\": [\n";
  private static final String END = "\n      ]";

  private static String skimmed(String text) throws IOException {
    return new String(UsualFile.withoutRuns(new ByteArrayInputStream(text.getBytes(UTF_8))), UTF_8);
  }

  @Test
  void leavesOutRunsWhereverAPieceEnds() throws IOException {
    for (int before = UsualFile.PIECE_BYTES - 90; before <= UsualFile.PIECE_BYTES; before++) {
      String head = "h".repeat(before);
      assertThat(
              skimmed(head + BEGIN + "run" + END + "between" + BEGIN + END.substring(1) + "tail"))
          .isEqualTo(head + BEGIN + END + "between" + BEGIN + END + "tail");
    }
  }

  @Test
  void leavesOutRunsOfManyPieces() throws IOException {
    assertThat(skimmed(BEGIN + "\n        ]".repeat(UsualFile.PIECE_BYTES) + END + "}"))
        .isEqualTo(BEGIN + END + "}");
  }
}
