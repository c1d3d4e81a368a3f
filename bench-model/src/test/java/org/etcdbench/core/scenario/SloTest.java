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
    "errors<0.1%,errors<0.1%",
    "call(casLoop_2).P99<1s,call(casLoop_2).p99<1000ms"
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
        "fast         | a target must be a metric and a limit",
        "p95<1ms      | the metric of a target must be one of qps, mean, p50",
        "p99>50ms     | p99 needs an upper limit with a time unit, like <50ms",
        "p99<50       | p99 needs an upper limit",
        "errors<5     | errors needs an upper limit in percent, like <0.1%",
        "p99<5%       | p99 needs an upper limit with a time unit",
        "qps<1000     | qps needs a lower limit",
        "erase.p99<1s | the operation of a target must be one of put, range",
        "p99<0ms      | the limit of a target must be > 0"
      })
  void rejectsInvalidObjectives(String text, String why) {
    assertThatThrownBy(() -> Slo.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(why);
  }
}
