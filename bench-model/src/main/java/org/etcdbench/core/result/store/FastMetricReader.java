package org.etcdbench.core.result.store;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.result.MetricReading;

/**
 * Reads members' metrics, which are most of a result, without a JSON tree or reflection. Accepts
 * only the fields that this version writes, in their order, so the caller must retry a failure with
 * the general mapping.
 */
final class FastMetricReader extends JsonDeserializer<MetricReading> {

  @Override
  public MetricReading deserialize(JsonParser parser, DeserializationContext context)
      throws IOException {
    require(parser, parser.isExpectedStartObjectToken() && parser.nextFieldName() != null);
    MetricReading reading =
        switch (parser.currentName()) {
          case "increase" -> new MetricReading.Counter(decimal(parser));
          case "first" ->
              new MetricReading.Gauge(
                  decimal(parser),
                  decimal(field(parser, "last")),
                  decimal(field(parser, "min")),
                  decimal(field(parser, "max")),
                  decimal(field(parser, "mean")));
          case "count" ->
              new MetricReading.Histogram(
                  integer(parser), decimal(field(parser, "sum")), buckets(parser));
          default -> throw unusual(parser);
        };
    next(parser, JsonToken.END_OBJECT);
    return reading;
  }

  private static List<MetricReading.Bucket> buckets(JsonParser parser) throws IOException {
    // skip the derived fields
    while (!"buckets".equals(parser.nextFieldName())) {
      require(parser, parser.hasToken(JsonToken.FIELD_NAME) && derived(parser.currentName()));
      require(parser, parser.nextToken().isNumeric());
    }
    next(parser, JsonToken.START_ARRAY);
    List<MetricReading.Bucket> buckets = new ArrayList<>();
    while (parser.nextToken() == JsonToken.START_OBJECT) {
      buckets.add(
          new MetricReading.Bucket(decimal(field(parser, "le")), integer(field(parser, "count"))));
      next(parser, JsonToken.END_OBJECT);
    }
    require(parser, parser.hasToken(JsonToken.END_ARRAY));
    return buckets;
  }

  private static boolean derived(String name) {
    return name.equals("mean") || name.startsWith("p50") || name.startsWith("p99");
  }

  private static JsonParser field(JsonParser parser, String name) throws IOException {
    require(parser, name.equals(parser.nextFieldName()));
    return parser;
  }

  private static double decimal(JsonParser parser) throws IOException {
    next(parser, JsonToken.VALUE_NUMBER_FLOAT);
    return parser.getDoubleValue();
  }

  private static long integer(JsonParser parser) throws IOException {
    next(parser, JsonToken.VALUE_NUMBER_INT);
    return parser.getLongValue();
  }

  private static void next(JsonParser parser, JsonToken expected) throws IOException {
    require(parser, parser.nextToken() == expected);
  }

  private static void require(JsonParser parser, boolean usual) throws JsonParseException {
    if (!usual) {
      throw unusual(parser);
    }
  }

  private static JsonParseException unusual(JsonParser parser) {
    return new JsonParseException(parser, "not a metric as this version writes it");
  }
}
