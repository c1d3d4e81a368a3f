package org.etcdbench.report.write;

import com.fasterxml.jackson.core.PrettyPrinter;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.io.CharStreams;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;

/** Pretty-prints JSON, with two-space indentation and one value per line. */
public final class JsonText {
  private static final ObjectWriter WRITER = writer(printer("  ", Separators.Spacing.AFTER, ""));

  private JsonText() {}

  /** Writes a value followed by a newline. */
  public static void write(JsonNode value, Appendable out) throws IOException {
    WRITER.writeValue(CharStreams.asWriter(out), value);
    out.append('\n');
  }

  /** Serializes maps, lists and scalars, with keys in alphabetical order. */
  public static String of(Map<String, ?> value) {
    try {
      return WRITER.with(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS).writeValueAsString(value)
          + "\n";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Quotes text as a JSON string, which is also valid YAML. */
  public static String quoted(String text) {
    return TextNode.valueOf(text).toString();
  }

  /** A writer that neither closes nor flushes its target. */
  public static ObjectWriter writer(PrettyPrinter printer) {
    return JsonMapper.builder()
        // JDKs before 19 print some doubles with extra digits; this writer never does
        .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
        .disable(StreamWriteFeature.AUTO_CLOSE_TARGET, StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
        .build()
        .writer(printer);
  }

  /** Prints one value per line. */
  public static PrettyPrinter printer(
      String indent, Separators.Spacing aroundColon, String inEmptyObject) {
    DefaultIndenter indenter = new DefaultIndenter(indent, "\n");
    Separators separators =
        Separators.createDefaultInstance()
            .withObjectFieldValueSpacing(aroundColon)
            .withArrayEmptySeparator("")
            .withObjectEmptySeparator(inEmptyObject);
    return new DefaultPrettyPrinter(separators)
        .withArrayIndenter(indenter)
        .withObjectIndenter(indenter);
  }
}
