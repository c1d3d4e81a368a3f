package org.etcdbench.cli.imports;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.util.Units;
import org.etcdbench.imports.StatedSize;
import org.etcdbench.imports.TableReading;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.write.Wrap;

/** Shows how imported files were read, in lines for standard error. */
final class ReadingLines {
  /** 80 columns, less the mark with which a message starts. */
  private static final int WIDTH = 78;

  private static final String INDENT = " ";
  private static final int MAX_READINGS = 3;
  private static final int MAX_IGNORED = 6;
  private static final int MAX_HEADING_CHARS = 24;

  /** From this code point on, terminals give most characters two columns. */
  private static final int FIRST_WIDE = 0x2e80;

  private ReadingLines() {}

  /**
   * Describes tables with equal columns together.
   *
   * @param full whether to show all tables and ignored columns, however many they are
   */
  static List<String> of(List<TableReading> readings, boolean full) {
    List<List<TableReading>> groups =
        List.copyOf(Groups.by(readings, table -> List.of(table.roles(), table.ignored())).values());
    int shown = full ? groups.size() : Math.min(groups.size(), MAX_READINGS);
    List<String> lines = new ArrayList<>();
    groups.subList(0, shown).forEach(tables -> lines.addAll(describe(tables, full)));
    int others = groups.stream().skip(shown).mapToInt(List::size).sum();
    if (others > 0) {
      lines.add("Use --full for the columns of " + Units.count(others, "more table") + ".");
    }
    return lines;
  }

  /** Names the first title or name that gave each cluster size; empty if none did. */
  static List<String> sizes(List<StatedSize> sizes) {
    List<String> items =
        Groups.by(sizes, StatedSize::members).values().stream()
            .map(
                alike ->
                    alike.get(0).members()
                        + " from '"
                        + shortened(alike.get(0).text())
                        + (alike.size() == 1 ? "'" : "' and " + (alike.size() - 1) + " more"))
            .toList();
    return items.isEmpty() ? List.of() : wrapped("Members:", items);
  }

  private static List<String> describe(List<TableReading> tables, boolean full) {
    TableReading first = tables.get(0);
    String more =
        tables.size() == 1 ? "" : ", and of " + Units.count(tables.size() - 1, "more table");
    List<String> lines = new ArrayList<>(List.of("Columns of " + first.place() + more + ":"));
    lines.addAll(wrapped(INDENT, first.roles().stream().map(ReadingLines::role).toList()));
    List<String> ignored = ignored(tables, full);
    if (!ignored.isEmpty()) {
      lines.addAll(wrapped(INDENT + " Ignored:", ignored));
    }
    return lines;
  }

  private static String role(TableReading.Role role) {
    return role.heading().equalsIgnoreCase(role.name())
        ? role.name()
        : shortened(role.heading()) + "=" + role.name();
  }

  private static List<String> ignored(List<TableReading> tables, boolean full) {
    List<String> headings = tables.get(0).ignored();
    int shown = full ? headings.size() : Math.min(headings.size(), MAX_IGNORED);
    List<String> items =
        new ArrayList<>(headings.stream().limit(shown).map(ReadingLines::shortened).toList());
    if (shown < headings.size()) {
      items.add(Units.count(headings.size() - shown, "more column"));
    }
    int rows = tables.stream().mapToInt(TableReading::ignoredRows).sum();
    if (rows > 0) {
      items.add(Units.count(rows, "row"));
    }
    return items;
  }

  private static String shortened(String heading) {
    return Wrap.shorten(
        heading, width(heading) > heading.length() ? MAX_HEADING_CHARS : 2 * MAX_HEADING_CHARS);
  }

  /** Lists the items after the start of a line, and breaks lines only between them. */
  private static List<String> wrapped(String start, List<String> items) {
    List<String> lines = new ArrayList<>();
    String line = start;
    for (int i = 0; i < items.size(); i++) {
      String item = " " + items.get(i) + (i + 1 < items.size() ? "," : "");
      if (i > 0 && width(line + item) > WIDTH) {
        lines.add(line);
        line = INDENT;
      }
      line += item;
    }
    lines.add(line);
    return lines;
  }

  private static int width(String text) {
    return text.codePoints().map(character -> character < FIRST_WIDE ? 1 : 2).sum();
  }
}
