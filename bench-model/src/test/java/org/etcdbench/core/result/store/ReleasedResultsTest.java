package org.etcdbench.core.result.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.etcdbench.core.result.BenchResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Results that releases stored, from real members: see each release's {@code README.md} among the
 * resources. The files never change.
 */
@ParameterizedClass(name = "{0}")
@ValueSource(
    strings = {
      "e668f1c/capacity",
      "e668f1c/disturb",
      "e668f1c/watch",
      "e668f1c/workers",
      "8f97aa79/kubernetes",
      "8f97aa79/ssh",
      "8f97aa79/storage"
    })
class ReleasedResultsTest {
  private static final Path STORED = Path.of("src/test/resources/org/etcdbench/core/result/store");

  @Parameter String kind;

  @Test
  void losesNoValueOfRunJson() throws IOException {
    Path directory = STORED.resolve(kind);
    ObjectMapper json = new ObjectMapper();
    Map<String, JsonNode> stored =
        values(json.readTree(directory.resolve(ResultStore.RUN_JSON).toFile()));
    // a later release writes its own format version
    stored.remove("/schemaVersion");

    Map<String, JsonNode> rewritten =
        values(json.readTree(RunJson.write(ResultStore.load(directory))));

    assertThat(stored).hasSizeGreaterThan(500);
    assertThat(stored.keySet())
        .filteredOn(pointer -> !same(pointer, stored.get(pointer), rewritten.get(pointer)))
        .as("values that were lost or changed")
        .isEmpty();
  }

  /** Another zlib may compress the same histogram to other bytes. */
  private static boolean same(String pointer, JsonNode stored, JsonNode rewritten) {
    return pointer.endsWith("/histogram") ? rewritten != null : stored.equals(rewritten);
  }

  /** Each value in a document, by its JSON pointer. */
  private static Map<String, JsonNode> values(JsonNode document) {
    Map<String, JsonNode> values = new TreeMap<>();
    collect("", document, values);
    return values;
  }

  private static void collect(String pointer, JsonNode node, Map<String, JsonNode> values) {
    if (node.isValueNode()) {
      values.put(pointer, node);
    }
    node.properties()
        .forEach(field -> collect(pointer + "/" + field.getKey(), field.getValue(), values));
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      collect(pointer + "/" + i, node.get(i), values);
    }
  }

  @Test
  void readsEachLineOfTheTimeSeries() throws IOException {
    Path directory = STORED.resolve(kind);

    assertThat(StoreSamples.loadSeries(directory))
        .isNotEmpty()
        .hasSize(Files.readAllLines(directory.resolve("timeseries.csv")).size() - 1);
  }

  @Test
  void readsTheHistogramLog() throws IOException {
    List<IntervalEntry> intervals = new ArrayList<>();
    Path directory = STORED.resolve(kind);

    IntervalReader.read(directory.resolve(ResultStore.LATENCY_LOG), intervals::addAll);

    assertThat(intervals)
        .hasSize(
            (int)
                Files.readAllLines(directory.resolve(ResultStore.LATENCY_LOG)).stream()
                    .filter(line -> line.startsWith("Tag="))
                    .count());
  }

  @Test
  void keepingAllRunsLosesNothing() throws IOException {
    BenchResult result = ResultStore.load(STORED.resolve(kind));

    assertThat(result.withFirstRuns(Integer.MAX_VALUE)).isEqualTo(result);
  }
}
