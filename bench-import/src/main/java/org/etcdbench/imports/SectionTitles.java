package org.etcdbench.imports;

import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.imports.benchmark.Subcommand;
import org.jspecify.annotations.Nullable;

/** Tracks the titles that apply at the current line of a file, in any format. Not thread-safe. */
final class SectionTitles {
  /** Longer lines are prose. */
  static final int MAX_CHARS = 80;

  /** Only this many of the plain lines before a result can be its title. */
  private static final int MAX_PLAIN_LINES = 5;

  private static final Pattern FLAG = Pattern.compile("(?:^|[\\s`])--[a-z]");

  /** The operations of commands that have only one. A list may also be called a read. */
  private static final Map<Subcommand, Operation> OPERATIONS =
      Map.of(
          Subcommand.PUT,
          Operation.PUT,
          Subcommand.TXN_PUT,
          Operation.TXN,
          Subcommand.RANGE,
          Operation.LIST);

  /** Several plain lines share the lowest level. */
  private final NavigableMap<Integer, List<SectionTitle>> byLevel = new TreeMap<>();

  /** The last sentence in the section that mentions an operation. */
  private @Nullable SectionTitle remark;

  static boolean hasFlag(String line) {
    return FLAG.matcher(line).find();
  }

  /** Takes a line that may be a title. */
  void take(TextTable.Line line) {
    int level = Math.min(Titles.level(line.text()), Titles.NO_HEADING);
    if (level < Titles.NO_HEADING) {
      beginSection(level);
    }
    // the decoration of a title includes the dashes of a leading flag
    String text = line.text().replaceFirst("^[#>\\s]*(?:(?:[=-]{2,}|[-*]) )?", "");
    if (text.length() <= MAX_CHARS && (hasFlag(text) || !text.matches(".*[.。!?]"))) {
      add(level, SectionTitle.of(line.number(), text));
    } else if (level < Titles.NO_HEADING || text.endsWith(":")) {
      SectionTitle prose = SectionTitle.ofProse(line.number(), text);
      if (!prose.operations().isEmpty()) {
        add(level, prose);
      }
    } else {
      takeRemark(line);
    }
  }

  /** Takes a line that is no title. */
  void takeRemark(TextTable.Line line) {
    if (!OperationWords.measured(line.text()).isEmpty()) {
      remark = SectionTitle.ofRemark(line.number(), line.text());
    }
  }

  private void add(int level, SectionTitle title) {
    List<SectionTitle> section = byLevel.computeIfAbsent(level, any -> new ArrayList<>());
    if (section.size() == MAX_PLAIN_LINES) {
      section.remove(0);
    }
    section.add(title);
  }

  void beginSection(int level) {
    byLevel.tailMap(level, true).clear();
    byLevel.put(level, new ArrayList<>());
    remark = null;
  }

  /** Forgets all titles that are not headings. */
  void endPlainTitles() {
    byLevel.remove(Titles.NO_HEADING);
    remark = null;
  }

  /** Forgets the last title before this line that is not a heading. */
  void endPlainTitleBefore(int line) {
    List<SectionTitle> plain = byLevel.getOrDefault(Titles.NO_HEADING, List.of());
    Streams.findLast(plain.stream().filter(title -> title.line() < line)).ifPresent(plain::remove);
  }

  /** The level of the innermost heading; 0 before the first. */
  int headingLevel() {
    return Objects.requireNonNullElse(byLevel.lowerKey(Titles.NO_HEADING), 0);
  }

  List<SectionTitle> nearestFirst() {
    return Lists.reverse(
        Stream.concat(byLevel.values().stream().flatMap(List::stream), Stream.ofNullable(remark))
            .toList());
  }

  /** The last title of each level that is short enough to be a name. */
  Map<Integer, SectionTitle> names() {
    Map<Integer, SectionTitle> names = new HashMap<>();
    byLevel.forEach(
        (level, some) ->
            some.stream()
                .filter(title -> title.text().length() <= MAX_CHARS)
                .forEach(title -> names.put(level, title)));
    return names;
  }

  /** The title after a command that names another operation, and so ends the command's scope. */
  Optional<SectionTitle> contradicting(BenchmarkCall call, int line) {
    Operation sent = OPERATIONS.get(call.subcommand());
    return SectionTitle.ofOperation(nearestFirst())
        .filter(
            title ->
                sent != null
                    && title.line() > line
                    && OperationWords.exclude(title.operations(), sent));
  }
}
