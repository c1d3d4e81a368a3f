package org.etcdbench.core.result.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.util.List;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.MetricReading.Bucket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FastMetricReaderTest {

  @Test
  void readsEveryKindOfMetricAsItIsWritten() throws JsonProcessingException {
    for (MetricReading reading :
        List.of(
            new MetricReading.Counter(1.25e10),
            new MetricReading.Gauge(2, 3, -1, 5, 0.1 + 0.2),
            new MetricReading.Histogram(0, 0, List.of()),
            new MetricReading.Histogram(9, 0.5, List.of(new Bucket(1e-4, 2), new Bucket(1, 9))),
            new MetricReading.Histogram(9, 900, List.of(new Bucket(1, 1))))) {
      String json = RunJson.MAPPER.writeValueAsString(reading);
      assertThat(RunJson.FAST.readValue(json, MetricReading.class)).isEqualTo(reading);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1",
        "{}",
        "{'increase': '1.0'}",
        "{'increase': null}",
        "{'increase': 1.0, 'unknown': 1}",
        "{'first': 1.0, 'min': 1.0, 'last': 1.0, 'max': 1.0, 'mean': 1.0}",
        "{'count': 1, 'sum': 1.0}",
        "{'count': 1.5, 'sum': 1.0, 'buckets': []}",
        "{'count': 1, 'sum': 1.0, 'increase': 1.0, 'buckets': []}",
        "{'count': 1, 'sum': 1.0, 'mean': {}, 'buckets': []}",
        "{'count': 1, 'sum': 1.0, 'buckets': [null]}",
        "{'count': 1, 'sum': 1.0, 'buckets': [{'le': 1.0}]}",
        "{'count': 1, 'sum': 1.0, 'mean'",
      })
  void leavesEverythingElseToTheGeneralMapping(String json) {
    assertThatThrownBy(() -> RunJson.FAST.readValue(json.replace('\'', '"'), MetricReading.class))
        .isInstanceOf(JsonProcessingException.class);
  }
}
