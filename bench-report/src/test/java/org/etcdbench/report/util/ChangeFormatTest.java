package org.etcdbench.report.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeFormatTest {
  @ParameterizedTest
  @CsvSource({
    "0.48, 0.45, 0.52, -52%, -55% to -48%",
    "8.5, 6, 9.9, +750%, +500% to +890%",
    "11, 8.53, 15, 11x, 8.5x to 15x",
    "12, 1.02, 140, 12x, 1.02x to 140x",
    "10, 0.003, 30000, 10x, '0.003x to 30,000x'",
    "4, 1.02, 16, +300%, +2% to +1500%",
    "0.5, 0.001, 250, -50%, -99.9% to over +9999%",
    "13, NaN, NaN, 13x, ''",
    "NaN, NaN, NaN, '', ''"
  })
  void theIntervalHasTheUnitOfTheChange(
      double ratio, double low, double high, String change, String interval) {
    ChangeFormat format = new ChangeFormat(ratio, low, high);

    assertThat(format.change()).isEqualTo(change);
    assertThat(format.interval()).isEqualTo(interval);
  }

  @Test
  void aChangeAndItsIntervalNeverMixUnits() {
    Random random = new Random(1);
    for (int i = 0; i < 2_000; i++) {
      double ratio = Math.exp(2 * random.nextGaussian());
      double factor = Math.exp(2 * random.nextDouble());
      ChangeFormat format = new ChangeFormat(ratio, ratio / factor, ratio * factor);

      assertThat(format.change() + " " + format.interval()).matches("[^x]+|[^%]+");
      assertThat(format.fineChange() + " " + format.fineInterval()).matches("[^x]+|[^%]+");
    }
  }

  @Test
  void marksOnlyAnUnconfirmedChange() {
    assertThat(ChangeFormat.marked("-18%", true)).isEqualTo("-18%");
    assertThat(ChangeFormat.marked("-18%", false)).isEqualTo("-18%?");
    assertThat(ChangeFormat.marked("", false)).isEmpty();
  }
}
