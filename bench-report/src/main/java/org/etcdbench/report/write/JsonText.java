package org.etcdbench.report.write;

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
  private static final ObjectWriter WRITER =
      JsonMapper.builder()
          // JDKs before 19 print some doubles with extra digits; this writer never does
          .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
          .disable(StreamWriteFeature.AUTO_CLOSE_TARGET, StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
          .build()
          .writer(printer());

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

  private static DefaultPrettyPrinter printer() {
    DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
    Separators separators =
        Separators.createDefaultInstance()
            .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
            .withArrayEmptySeparator("")
            .withObjectEmptySeparator("");
    DefaultPrettyPrinter printer = new DefaultPrettyPrinter(separators);
    printer.indentArraysWith(indenter);
    printer.indentObjectsWith(indenter);
    return printer;
  }
}
