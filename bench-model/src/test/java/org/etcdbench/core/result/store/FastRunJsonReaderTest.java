package org.etcdbench.core.result.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class FastRunJsonReaderTest {
  private static final String BEGIN = "\n      \"runs\": [\n";
  private static final String END = "\n      ]";

  private static String skimmed(String text) throws IOException {
    return new String(
        FastRunJsonReader.withoutRuns(new ByteArrayInputStream(text.getBytes(UTF_8))), UTF_8);
  }

  @Test
  void skipsRunsAtAnyBufferBoundary() throws IOException {
    for (int before = FastRunJsonReader.BUFFER_BYTES - 90;
        before <= FastRunJsonReader.BUFFER_BYTES;
        before++) {
      String head = "h".repeat(before);
      assertThat(
              skimmed(head + BEGIN + "run" + END + "between" + BEGIN + END.substring(1) + "tail"))
          .isEqualTo(head + BEGIN + END + "between" + BEGIN + END + "tail");
    }
  }

  @Test
  void skipsRunsThatSpanSeveralBuffers() throws IOException {
    assertThat(skimmed(BEGIN + "\n        ]".repeat(FastRunJsonReader.BUFFER_BYTES) + END + "}"))
        .isEqualTo(BEGIN + END + "}");
  }
}
