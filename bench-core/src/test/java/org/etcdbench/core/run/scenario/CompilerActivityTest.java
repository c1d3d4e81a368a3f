package org.etcdbench.core.run.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.etcdbench.core.observe.GeneratorProbe;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompilerActivityTest {
  @ParameterizedTest
  @CsvSource({
    "95 95 95 95 95 95, false",
    "0 0, false",
    "0 0 0, true",
    "95 0 0, false",
    "95 8 2 2, true",
    "0 0 0 40, false"
  })
  void subsidesOnlyAfterAWholeQuietSpan(String percentBySecond, boolean subsided) {
    CompilerActivity compilers = new CompilerActivity(Duration.ofSeconds(3));

    for (String pct : percentBySecond.split(" ", -1)) {
      compilers.add(
          new GeneratorProbe.Stretch(1_000_000_000, 0, 0, Long.parseLong(pct) * 10_000_000, null));
    }

    assertThat(compilers.subsided()).isEqualTo(subsided);
  }
}
