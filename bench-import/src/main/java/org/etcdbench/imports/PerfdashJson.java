package org.etcdbench.imports;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.DecimalNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;

/**
 * Reads the JSON that etcd's {@code benchmark --report-perfdash} writes (its {@code
 * pkg/report/perfdash.go}): three percentiles for each operation, and nothing else.
 */
final class PerfdashJson {
  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
          .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
          .build();
  private static final Pattern QUOTED_NUMBER =
      Pattern.compile("\\s*\\d{1,18}(?:\\.\\d{1,18})?\\s*");
  private static final Pattern PERCENTILE = Pattern.compile("Perc(\\d{2}(?:\\.?\\d)?)");
  private static final Map<String, Operation> OPERATIONS =
      Map.of(
          "PUT", Operation.PUT,
          "TXN-PUT", Operation.TXN,
          "RANGE", Operation.RANGE,
          "TXN-MIXED-READ", Operation.LIST,
          "TXN-MIXED-WRITE", Operation.PUT);

  private PerfdashJson() {}

  /** Parses a file that begins like JSON. */
  static JsonNode parse(String file, String text) throws ImportException {
    try {
      return MAPPER.readTree(text);
    } catch (JsonProcessingException e) {
      String what = e instanceof JsonParseException ? "invalid JSON: " : "";
      throw new ImportException(
          e.getLocation() == null ? file : file + ", line " + e.getLocation().getLineNr(),
          what + e.getOriginalMessage());
    }
  }

  /**
   * Parses one row per data item.
   *
   * @throws ImportException with the file and field of the error
   */
  static List<RowDraft> rows(String file, JsonNode root, Notes notes) throws ImportException {
    if (!root.path("version").asText().equals("v1")) {
      throw new ImportException(
          file + ", version", "must be \"v1\", got: " + text(root.path("version")));
    }
    JsonNode items = root.path("dataItems");
    if (!items.isArray() || items.isEmpty()) {
      throw new ImportException(
          file + ", dataItems", "must be a non-empty list, got: " + text(items));
    }
    List<RowDraft> rows = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      rows.add(row(file + ", dataItems[" + i + "]", items.get(i), notes));
    }
    return rows;
  }

  private static String text(JsonNode node) {
    return node.isMissingNode() ? "nothing" : node.toString();
  }

  private static RowDraft row(String place, JsonNode item, Notes notes) throws ImportException {
    RowDraft row = new RowDraft(place);
    JsonNode label = item.path("labels").path("Operation");
    String name = label.asText().strip().toUpperCase(Locale.ROOT);
    Operation operation = OPERATIONS.get(name);
    if (operation == null) {
      throw new ImportException(
          place + ".labels.Operation", "must be \"PUT\" or \"RANGE\", got: " + text(label));
    }
    row.scenario().put(ScenarioKey.OPERATION, operation.label());
    if (operation == Operation.RANGE) {
      row.scenario().presumeRange();
    } else if (operation == Operation.TXN) {
      row.scenario().addVariant("txn-put");
    } else if (name.startsWith("TXN-MIXED")) {
      row.scenario().put(ScenarioKey.MIX, "txn-mixed");
    }
    JsonNode unitNode = item.path("unit");
    double unit =
        Cells.timeUnit(unitNode.asText())
            .orElseThrow(
                () ->
                    new ImportException(
                        place + ".unit", "must be ns, us, ms or s, got: " + text(unitNode)));
    JsonNode data = item.path("data");
    if (!data.isObject() || data.isEmpty()) {
      throw new ImportException(place + ".data", "must contain percentiles, got: " + text(data));
    }
    for (Map.Entry<String, JsonNode> figure : data.properties()) {
      take(
          place + ".data." + figure.getKey(), figure.getKey(), figure.getValue(), unit, row, notes);
    }
    return row;
  }

  private static void take(
      String place, String name, JsonNode written, double unit, RowDraft row, Notes notes)
      throws ImportException {
    Matcher matcher = PERCENTILE.matcher(name);
    boolean quoted = written.isTextual() && QUOTED_NUMBER.matcher(written.textValue()).matches();
    JsonNode value =
        quoted ? DecimalNode.valueOf(new BigDecimal(written.textValue().strip())) : written;
    if (!matcher.matches()) {
      notes.warn(place + ": ignored unrecognized field");
    } else if (!value.isNumber() || value.decimalValue().signum() < 0) {
      throw new ImportException(place, "must be a number >= 0, got: " + value);
    } else if (value.decimalValue().signum() > 0) {
      // benchmark writes 0 if there were too few requests for a percentile
      LatencyKind.ofDigits(matcher.group(1).replace(".", ""))
          .ifPresent(kind -> row.figures().latency(kind, Quantity.of(value.decimalValue(), unit)));
    }
  }
}
