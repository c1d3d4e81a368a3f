package org.etcdbench.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SoftWrapTest {
  @Test
  void addsOnlySpacesAndSplitsNoWordThatFitsARow() {
    Random random = new Random(160);
    for (int i = 0; i < 300; i++) {
      int columns = 20 + random.nextInt(100);
      List<String> words =
          Stream.generate(() -> "$".repeat(1 + random.nextInt(18))).limit(40).toList();

      String wrapped = SoftWrap.at(columns, String.join(" ", words));

      assertThat(
              Splitter.fixedLength(columns)
                  .splitToStream(wrapped)
                  .flatMap(Splitter.on(' ').omitEmptyStrings()::splitToStream))
          .isEqualTo(words);
    }
  }

  @Test
  void keepsShortLinesTabsAndWordsLongerThanARow() {
    String text =
        "short\n\n  indented \n\tat a frame of a stack trace\nsee " + "x".repeat(30) + "\n";

    assertThat(SoftWrap.at(20, text)).isEqualTo(text);
  }
}
