package org.etcdbench.core.result.store;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.MemberCosts;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.scenario.Target;

/** Converts a {@link BenchResult} to and from JSON. Thread-safe. */
final class RunJson {
  private static final String SCHEMA_VERSION = "schemaVersion";
  private static final JsonInclude.Value NO_NULLS =
      JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS);
  static final JsonMapper MAPPER = mapper().build();

  /** For {@link #readCurrentFormat}, which leaves it to {@link #MAPPER} to describe errors. */
  static final JsonMapper FAST =
      mapper()
          .addModule(
              new SimpleModule("fast").addDeserializer(MetricReading.class, new FastMetricReader()))
          .enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER)
          .build();

  private static final JsonFactory SKIMMER = new JsonFactory();

  /** Reads a value in the middle of a document. */
  private static final ObjectReader VALUES =
      MAPPER.reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  /** Skips duplicate detection, which would keep every field name of an object in memory. */
  private static final SummaryOnlyParser SUMMARIES =
      new SummaryOnlyParser(MAPPER.reader().without(StreamReadFeature.STRICT_DUPLICATE_DETECTION));

  private RunJson() {}

  /**
   * Serializes a result deterministically as indented UTF-8 with a final newline.
   *
   * @throws IllegalArgumentException if a histogram is invalid or the schema version is not {@link
   *     BenchResult#SCHEMA_VERSION}
   */
  static byte[] write(BenchResult result) {
    if (result.schemaVersion() != BenchResult.SCHEMA_VERSION) {
      throw new IllegalArgumentException(
          "schemaVersion must be "
              + BenchResult.SCHEMA_VERSION
              + ", got: "
              + result.schemaVersion());
    }
    try {
      String json = MAPPER.writer(new ShallowPrinter()).writeValueAsString(result);
      return (json + "\n").getBytes(StandardCharsets.UTF_8);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("cannot save the result: " + reason(e), e);
    }
  }

  /**
   * Reads a result, ignoring unknown fields.
   *
   * @throws ResultFormatException if the file is missing, malformed or from a newer version
   */
  static BenchResult read(Path file) throws IOException {
    RunJsonSource content = RunJsonSource.of(file);
    try {
      Optional<BenchResult> usual = readCurrentFormat(content);
      if (usual.isPresent()) {
        return usual.get();
      }
      requireObject(content);
      int version = version(content);
      if (version < BenchResult.SCHEMA_VERSION) {
        try (Reader text = content.text()) {
          JsonNode root = MAPPER.readTree(text);
          SchemaUpgrade.apply(root, version);
          return MAPPER.treeToValue(root, BenchResult.class);
        }
      }
      // Bind directly, because a JSON tree needs many times the memory of the result.
      try (Reader text = content.text()) {
        return MAPPER.readValue(text, BenchResult.class);
      }
    } catch (JsonProcessingException e) {
      throw new ResultFormatException(file, reason(e), e);
    } catch (CharacterCodingException e) {
      throw new ResultFormatException(
          file, "is not UTF-8 text: it uses a different character encoding", e);
    }
  }

  /** Makes Jackson inspect the records of a result, which it otherwise does while reading one. */
  static void prepare() {
    var unused = FAST.readerFor(BenchResult.class);
  }

  /** Like {@link #prepare}, for writing a result and reading its summary back. */
  static void prepareToWrite() {
    var unusedWriter = MAPPER.writerFor(BenchResult.class);
    var unusedReader = MAPPER.readerFor(ResultSummary.class);
  }

  /** Reads a current-format file in one pass; empty if the file is different or malformed. */
  private static Optional<BenchResult> readCurrentFormat(RunJsonSource content) throws IOException {
    if (!FastRunJsonReader.supports(content.file())) {
      return Optional.empty();
    }
    try (Reader text = content.text()) {
      return Optional.of(FAST.readValue(text, BenchResult.class));
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  /** A syntax error helps only if the file is meant to be JSON, unlike a report or a table. */
  private static void requireObject(RunJsonSource content) throws IOException {
    if (content.file().toString().endsWith(".json")) {
      return;
    }
    try (Reader text = content.text()) {
      int first = text.read();
      while (Character.isWhitespace(first)) {
        first = text.read();
      }
      if (first != '{') {
        throw new ResultFormatException(
            content.file(), "not an etcd-bench result; " + ResultPaths.WHAT_TO_NAME);
      }
    }
  }

  /** Returns the schema version. Scans the whole file to reject bad JSON before loading it. */
  private static int version(RunJsonSource content) throws IOException {
    try (Reader text = content.text();
        JsonParser parser = SKIMMER.createParser(text)) {
      JsonNode version = MissingNode.getInstance();
      if (parser.nextToken() == JsonToken.START_OBJECT) {
        while (parser.nextToken() != JsonToken.END_OBJECT) {
          boolean named = parser.currentName().equals(SCHEMA_VERSION);
          JsonToken value = parser.nextToken();
          if (named && value.isScalarValue()) {
            version = VALUES.readTree(parser);
          } else {
            parser.skipChildren();
          }
        }
      } else {
        parser.skipChildren();
      }
      if (parser.nextToken() != null) {
        throw new JsonParseException(parser, "unexpected content after the result");
      }
      return checkedVersion(content.file(), version);
    }
  }

  /**
   * Reads the scenario totals from the derived fields. Runs are checked only for JSON syntax, and
   * imported rows are omitted.
   *
   * @throws ResultFormatException if the file is missing, malformed, from a newer version or lacks
   *     a derived field
   */
  static ResultSummary readSummary(Path file) throws IOException {
    try (InputStream content = RunJsonSource.of(file).bytes()) {
      return summary(file, content);
    } catch (JsonProcessingException e) {
      throw new ResultFormatException(file, reason(e), e);
    } catch (CharConversionException e) {
      throw new ResultFormatException(file, "not UTF-8: " + e.getMessage(), e);
    }
  }

  static ResultSummary summary(Path file, InputStream content) throws IOException {
    JsonNode root = SUMMARIES.read(content);
    SchemaUpgrade.apply(root, checkedVersion(file, root.path(SCHEMA_VERSION)));
    collectMemberIds(root);
    removeImportedRows(root);
    return MAPPER.treeToValue(root, ResultSummary.class);
  }

  private static void collectMemberIds(JsonNode root) {
    if (root instanceof ObjectNode fields) {
      ArrayNode ids = fields.putArray(SummaryOnlyParser.MEMBER_IDS);
      root.path("scenarios")
          .forEach(row -> row.path(SummaryOnlyParser.MEMBER_IDS).forEach(ids::add));
    }
  }

  /** Removes imported rows, which lack the derived totals. */
  private static void removeImportedRows(JsonNode root) {
    Iterator<JsonNode> rows = root.path("scenarios").iterator();
    while (rows.hasNext()) {
      if (rows.next().hasNonNull("imported")) {
        rows.remove();
      }
    }
  }

  private static int checkedVersion(Path file, JsonNode version) throws ResultFormatException {
    if (!version.isInt() || version.intValue() < 1) {
      throw new ResultFormatException(
          file,
          version.isMissingNode()
              ? "not an etcd-bench result: it has no " + SCHEMA_VERSION
              : "not an etcd-bench result: its " + SCHEMA_VERSION + " is " + version);
    }
    if (version.intValue() > BenchResult.SCHEMA_VERSION) {
      throw new ResultFormatException(
          file,
          "written by a newer etcd-bench (schema "
              + version
              + "); this version supports up to schema "
              + BenchResult.SCHEMA_VERSION);
    }
    return version.intValue();
  }

  /** Describes an error with its line and column for bad syntax, or else its field path. */
  private static String reason(JsonProcessingException e) {
    if (e instanceof JsonParseException || e.getCause() instanceof JsonParseException) {
      JsonProcessingException broken = e.getCause() instanceof JsonParseException cause ? cause : e;
      JsonLocation at = broken.getLocation();
      return "invalid JSON at line "
          + at.getLineNr()
          + ", column "
          + at.getColumnNr()
          + ": "
          + broken.getOriginalMessage();
    }
    return e instanceof JsonMappingException mapping && !mapping.getPath().isEmpty()
        ? path(mapping) + ": " + what(e)
        : what(e);
  }

  /** Prefers the message of a record's validation error to Jackson's. */
  private static String what(JsonProcessingException e) {
    String causeMessage = e.getCause() == null ? null : e.getCause().getMessage();
    return causeMessage == null ? e.getOriginalMessage() : causeMessage;
  }

  private static String path(JsonMappingException e) {
    return e.getPath().stream()
        .map(at -> at.getFieldName() == null ? "[" + at.getIndex() + "]" : "." + at.getFieldName())
        .collect(Collectors.joining())
        .substring(1);
  }

  private static JsonMapper.Builder mapper() {
    return unchecked()
        .addModule(new SimpleModule("checks").setDeserializerModifier(new LatencyCheck()))
        .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION);
  }

  /** The mapping without its two slowest checks: those of histograms, and for duplicate fields. */
  static JsonMapper.Builder unchecked() {
    SimpleModule module = new SimpleModule("run.json");
    StringMapping.add(module, Instant.class, Instant::toString, Instant::parse);
    StringMapping.add(module, Duration.class, Durations::format, Durations::parse);
    StringMapping.add(module, Target.class, Target::label, Target::of);
    StringMapping.add(module, Slo.class, Slo::text, Slo::parse);
    IterationLengthMapping.add(module);
    SealedTypeMapping.add(module, Load.class, "rate", OpenLoad.class, ClosedLoad.class);
    SealedTypeMapping.add(
        module,
        MetricReading.class,
        Map.of("increase", MetricReading.Counter.class, "buckets", MetricReading.Histogram.class),
        MetricReading.Gauge.class);
    SealedTypeMapping.add(module, Rate.class, "phases", Rate.Phases.class, Rate.Constant.class);
    module.addDeserializer(MemberCosts.class, new CostsReader());
    module.setSerializerModifier(new DerivedValues());
    return JsonMapper.builder()
        .addModule(module)
        .annotationIntrospector(
            AnnotationIntrospector.pair(
                new RecordIntrospector(), new JacksonAnnotationIntrospector()))
        .defaultPropertyInclusion(NO_NULLS)
        .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
        .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
        .defaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.FAIL, Nulls.FAIL));
  }

  private static final class CostsReader extends JsonDeserializer<MemberCosts> {
    @Override
    public MemberCosts deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      JsonNode figures = context.readTree(parser);
      return MemberCosts.from(name -> figures.path(name).asDouble(Double.NaN));
    }
  }
}
