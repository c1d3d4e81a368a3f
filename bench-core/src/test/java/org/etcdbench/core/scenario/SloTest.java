package org.etcdbench.core.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SloTest {

  @ParameterizedTest
  @CsvSource({
    "put.p99<50ms,put.p99<50ms",
    "p99.9 < 1s,p99.9<1000ms",
    "range.mean<=500us,range.mean<0.5ms",
    "range.qps>1000,range.qps>1000",
    "errors<0.1%,errors<0.1%"
  })
  void readsATargetAndWritesItBack(String text, String written) {
    Slo slo = Slo.parse(text);

    assertThat(slo.text()).isEqualTo(written);
    assertThat(Slo.parse(written)).isEqualTo(slo);
  }

  @Test
  void timesAreLimitedFromAboveAndRatesFromBelow() {
    assertThat(Slo.parse("p99<50ms").isMetBy(50)).isTrue();
    assertThat(Slo.parse("p99<50ms").isMetBy(51)).isFalse();
    assertThat(Slo.parse("qps>1000").isMetBy(1000)).isTrue();
    assertThat(Slo.parse("qps>1000").isMetBy(999)).isFalse();
    assertThat(Slo.parse("p99<50ms").isMetBy(Double.NaN)).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "fast         | a target is a figure and its limit",
        "p95<1ms      | a target limits qps, mean, p50",
        "p99>50ms     | p99 is limited from above, by a time like <50ms",
        "p99<50       | p99 is limited from above",
        "errors<5     | errors are limited from above, by a share like <0.1%",
        "p99<5%       | p99 is limited from above, by a time",
        "qps<1000     | qps is limited from below",
        "erase.p99<1s | the operation of a target is one of put, range",
        "p99<0ms      | the limit of a target must be > 0"
      })
  void refusesWhatIsNoTarget(String text, String why) {
    assertThatThrownBy(() -> Slo.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(why);
  }
}
