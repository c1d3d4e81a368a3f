package org.etcdbench.core.result.store;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.MapType;
import com.google.common.base.Suppliers;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.GeneratorPauses;
import org.etcdbench.core.result.MemberCosts;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.ResultSummary;
import org.jspecify.annotations.Nullable;

/**
 * Summarizes one side of a pair from its runs. Skips the parts of a run that no summary uses, which
 * are most of it, and checks them only for JSON syntax. Thread-safe.
 */
final class RunFigures {
  /** Built on first use, because most results are no side of a pair. */
  private static final Supplier<JsonMapper> MAPPER = Suppliers.memoize(RunFigures::mapper);

  private RunFigures() {}

  /**
   * Empty unless the file is an intact side of a pair in the current format. Also empty for an
   * existing cluster, whose member IDs are in the skipped parts.
   */
  static Optional<ResultSummary> ofSide(Path file, boolean withService) {
    try {
      if (!FastRunJsonReader.supports(file) || !namesPartner(file)) {
        return Optional.empty();
      }
      try (InputStream in = Files.newInputStream(file)) {
        return Optional.of(
                ResultSummary.of(MAPPER.get().readValue(in, BenchResult.class), withService))
            .filter(summary -> summary.isSide() && !summary.environment().existingCluster());
      }
    } catch (IOException | IllegalArgumentException e) {
      // The general reader describes the damage.
      return Optional.empty();
    }
  }

  /** Reads only as far as the profile, which precedes the runs. */
  private static boolean namesPartner(Path file) throws IOException {
    try (JsonParser parser = RunJson.MAPPER.createParser(Files.newInputStream(file))) {
      return enters(parser, "profile") && enters(parser, "pair");
    }
  }

  /** Moves to a field of the next object. */
  private static boolean enters(JsonParser parser, String field) throws IOException {
    if (parser.nextToken() != JsonToken.START_OBJECT) {
      return false;
    }
    for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
      if (name.equals(field)) {
        return true;
      }
      parser.nextToken();
      parser.skipChildren();
    }
    return false;
  }

  private static JsonMapper mapper() {
    SimpleModule module = new SimpleModule("run figures");
    module.addDeserializer(ClusterSnapshot.class, new Skipped<>(ClusterSnapshot.NONE));
    module.addDeserializer(Cause.class, new Skipped<>(null));
    module.addDeserializer(GeneratorPauses.class, new Skipped<>(null));
    module.setDeserializerModifier(
        new BeanDeserializerModifier() {
          @Override
          public JsonDeserializer<?> modifyMapDeserializer(
              DeserializationConfig config,
              MapType type,
              BeanDescription bean,
              JsonDeserializer<?> usual) {
            return type.getContentType().hasRawClass(MetricReading.class)
                ? new CostMetrics()
                : usual;
          }
        });
    return RunJson.unchecked()
        .addModule(module)
        .enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER)
        .build();
  }

  private static final class Skipped<T> extends JsonDeserializer<T> {
    private final @Nullable T replacement;

    Skipped(@Nullable T replacement) {
      this.replacement = replacement;
    }

    @Override
    public @Nullable T deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      parser.skipChildren();
      return replacement;
    }
  }

  private static final class CostMetrics extends JsonDeserializer<Map<String, MetricReading>> {
    private final FastMetricReader reader = new FastMetricReader();

    @Override
    public Map<String, MetricReading> deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      Map<String, MetricReading> metrics = new HashMap<>();
      for (String key = parser.nextFieldName(); key != null; key = parser.nextFieldName()) {
        parser.nextToken();
        if (MemberCosts.needs(key)) {
          metrics.put(key, reader.deserialize(parser, context));
        } else {
          parser.skipChildren();
        }
      }
      return metrics;
    }
  }
}
