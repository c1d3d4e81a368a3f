package org.etcdbench.report.write;

import com.fasterxml.jackson.core.PrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The output of an operator command, as rows that can be written in any format. In JSON it is an
 * object with an array of rows. Unknown values are null in JSON and empty elsewhere.
 *
 * @param <R> the row type
 */
public final class Listing<R> {
  private static final PrettyPrinter PRINTER =
      JsonText.printer("  ", Separators.Spacing.AFTER, " ");

  private final String rowsName;
  private final List<Field<R>> fields;
  private final List<R> rows;
  private final Function<R, String> line;
  private final Map<String, @Nullable Object> facts;
  private final String remark;

  private Listing(
      String rowsName,
      List<Field<R>> fields,
      List<R> rows,
      Function<R, String> line,
      Map<String, @Nullable Object> facts,
      String remark) {
    this.rowsName = rowsName;
    this.fields = List.copyOf(fields);
    this.rows = List.copyOf(rows);
    this.line = line;
    this.facts = facts;
    this.remark = remark;
  }

  /** Creates a listing whose simple format joins each row's cells with commas. */
  public static <R> Listing<R> of(String rowsName, List<Field<R>> fields, List<R> rows) {
    return new Listing<>(
        rowsName, fields, rows, row -> String.join(", ", cells(fields, row)), Map.of(), "");
  }

  /** Returns a copy that uses {@code other} to print rows in the simple format. */
  public Listing<R> withLines(Function<R, String> other) {
    return new Listing<>(rowsName, fields, rows, other, facts, remark);
  }

  /**
   * Returns a copy with information about the whole listing.
   *
   * @param more top-level JSON fields
   * @param inWords a line to print below the rows; empty for none
   */
  public Listing<R> withFacts(Map<String, @Nullable Object> more, String inWords) {
    return new Listing<>(rowsName, fields, rows, line, new LinkedHashMap<>(more), inWords);
  }

  /**
   * Returns a copy with one more top-level JSON field.
   *
   * @param value null if unknown
   */
  public Listing<R> withFact(String name, @Nullable Object value) {
    Map<String, @Nullable Object> all = new LinkedHashMap<>(facts);
    all.put(name, value);
    return new Listing<>(rowsName, fields, rows, line, all, remark);
  }

  public void write(OperatorFormat format, Appendable out) throws IOException {
    switch (format) {
      case TABLE -> writeTable(out);
      case SIMPLE -> writeLines(out);
      case JSON ->
          out.append(new JsonMapper().writer(PRINTER).writeValueAsString(document())).append('\n');
    }
  }

  /** If there are no rows, the remark replaces the empty table. */
  private void writeTable(Appendable out) throws IOException {
    if (!rows.isEmpty() || remark.isEmpty()) {
      table().write(out);
    }
    if (!remark.isEmpty()) {
      out.append(remark).append('\n');
    }
  }

  private void writeLines(Appendable out) throws IOException {
    for (R row : rows) {
      out.append(Field.oneLine(line.apply(row))).append('\n');
    }
    if (!rows.isEmpty() && !remark.isEmpty()) {
      out.append(remark).append('\n');
    }
  }

  private BorderedTable table() {
    return new BorderedTable(
        shown(fields).stream().map(Field::header).toList(),
        rows.stream().map(row -> cells(fields, row)).toList());
  }

  private static <R> List<Field<R>> shown(List<Field<R>> fields) {
    return fields.stream().filter(field -> !field.header().isEmpty()).toList();
  }

  private static <R> List<String> cells(List<Field<R>> fields, R row) {
    return shown(fields).stream().map(field -> field.text().apply(row)).toList();
  }

  private Map<String, @Nullable Object> document() {
    Map<String, @Nullable Object> document = new LinkedHashMap<>(facts);
    List<Map<String, @Nullable Object>> objects = new ArrayList<>();
    for (R row : rows) {
      Map<String, @Nullable Object> object = new LinkedHashMap<>();
      fields.forEach(field -> object.put(field.name(), field.value().apply(row)));
      objects.add(object);
    }
    document.put(rowsName, objects);
    return document;
  }
}
