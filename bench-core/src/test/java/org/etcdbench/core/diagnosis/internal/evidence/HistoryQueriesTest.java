package org.etcdbench.core.diagnosis.internal.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryQueriesTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "static pods, 3, 3, pod",
    "a StatefulSet whose pods restarted, 9, 3, pod",
    "proxies that restarted, 3, 9, instance",
    "one proxy for all members, 3, 1, instance",
    "no Kubernetes, 3, 0, instance"
  })
  void namesThreeMembersByTheLabelThatMatchesThemBest(
      String setup, int instances, int pods, String label) {
    List<JsonNode> series = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      ObjectNode labels =
          JsonNodeFactory.instance
              .objectNode()
              .put("server_id", "a" + i % 3)
              .put("instance", "i" + i % instances);
      series.add(pods == 0 ? labels : labels.put("pod", "p" + i % pods));
    }

    assertThat(HistoryQueries.memberLabel(series)).as(setup).isEqualTo(label);
  }
}
