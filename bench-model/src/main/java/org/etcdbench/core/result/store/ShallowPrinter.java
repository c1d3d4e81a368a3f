package org.etcdbench.core.result.store;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import java.io.IOException;

/**
 * Indents JSON up to a fixed depth and writes deeper values on one line. This gives each member
 * metric one line and halves the size of {@code run.json}.
 */
final class ShallowPrinter extends DefaultPrettyPrinter {
  private static final long serialVersionUID = 1;

  /** The depth of {@code scenarios[].runs[].observed.members[].metrics}. */
  private static final int MAX_INDENTED_DEPTH = 9;

  private static final Separators SEPARATORS =
      Separators.createDefaultInstance()
          .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
          .withArrayEmptySeparator("")
          .withObjectEmptySeparator("");

  ShallowPrinter() {
    super(SEPARATORS);
    DefaultIndenter lines = new DefaultIndenter("  ", "\n");
    indentObjectsWith(lines);
    indentArraysWith(lines);
  }

  @Override
  public ShallowPrinter createInstance() {
    return new ShallowPrinter();
  }

  private boolean inOneLine() {
    return _nesting > MAX_INDENTED_DEPTH;
  }

  @Override
  public void beforeObjectEntries(JsonGenerator json) throws IOException {
    if (!inOneLine()) {
      super.beforeObjectEntries(json);
    }
  }

  @Override
  public void writeObjectEntrySeparator(JsonGenerator json) throws IOException {
    if (inOneLine()) {
      json.writeRaw(", ");
    } else {
      super.writeObjectEntrySeparator(json);
    }
  }

  @Override
  public void writeEndObject(JsonGenerator json, int entries) throws IOException {
    if (inOneLine()) {
      _nesting--;
      json.writeRaw('}');
    } else {
      super.writeEndObject(json, entries);
    }
  }

  @Override
  public void beforeArrayValues(JsonGenerator json) throws IOException {
    if (!inOneLine()) {
      super.beforeArrayValues(json);
    }
  }

  @Override
  public void writeArrayValueSeparator(JsonGenerator json) throws IOException {
    if (inOneLine()) {
      json.writeRaw(", ");
    } else {
      super.writeArrayValueSeparator(json);
    }
  }

  @Override
  public void writeEndArray(JsonGenerator json, int values) throws IOException {
    if (inOneLine()) {
      _nesting--;
      json.writeRaw(']');
    } else {
      super.writeEndArray(json, values);
    }
  }
}
