package org.etcdbench.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Completes the headings of a table that has a column for each cluster size, as in {@code |
 * operation | 3 nodes | 5 nodes |}, and names its figure only in its title or first heading.
 */
final class SizeColumns {
  private static final Pattern SIZE = Pattern.compile("(\\d{1,2})[- ]?(\\D{0,30})");
  private static final Pattern WORD = Pattern.compile("[^\\s#:,*]+");

  /** Bounds the search, which tries every run of words. */
  private static final int MAX_WORDS = 30;

  private SizeColumns() {}

  /** Returns the table with a figure in each such heading; empty if it has another layout. */
  static Optional<TextTable> of(TextTable table, Meanings meanings) {
    List<String> headings = new ArrayList<>(table.headings());
    if (headings.stream()
        .anyMatch(
            one -> meanings.namesFigure(one) || meanings.column(one) instanceof Column.Figure)) {
      return Optional.empty();
    }
    // a corner such as "operation \ members" names the rows and the columns
    List<String> corner = List.of(headings.get(0).split("\\s*\\\\+\\s*|\\s+/\\s+", -1));
    boolean bareNumbers = corner.size() == 2 && isMembers(corner.get(1));
    List<Integer> columns =
        IntStream.range(1, headings.size())
            .filter(column -> size(headings.get(column), bareNumbers).isPresent())
            .filter(column -> !meanings.has(headings.get(column)))
            .boxed()
            .toList();
    if (columns.size() < 2) {
      return Optional.empty();
    }
    return figureIn(corner.get(0))
        .or(() -> title(table).flatMap(SizeColumns::figureIn))
        .map(
            figure -> {
              if (!meanings.has(headings.get(0))) {
                headings.set(0, corner.get(0).equals(figure) ? "operation" : corner.get(0));
              }
              for (int column : columns) {
                String members = size(headings.get(column), bareNumbers).orElseThrow();
                headings.set(column, members + " members " + figure);
              }
              return new TextTable(
                  table.above(), table.headingLine(), headings, table.rows(), table.separator());
            });
  }

  private static boolean isMembers(String heading) {
    return Headings.of(heading).equals(Column.MEMBERS);
  }

  private static Optional<String> size(String heading, boolean bareNumbers) {
    Matcher size = SIZE.matcher(heading.replaceAll("[*`]", "").strip());
    return size.matches() && (size.group(2).isEmpty() ? bareNumbers : isMembers(size.group(2)))
        ? Optional.of(size.group(1))
        : Optional.empty();
  }

  private static Optional<String> title(TextTable table) {
    return table.above().stream()
        .map(TextTable.Line::text)
        .filter(text -> !text.isBlank())
        .reduce((earlier, later) -> later);
  }

  /** The longest run of words that names a figure, unless the text is about another quantity. */
  private static Optional<String> figureIn(String text) {
    List<String> words =
        WORD.matcher(text).results().limit(MAX_WORDS).map(MatchResult::group).toList();
    for (int length = words.size(); length > 0; length--) {
      for (int first = 0; first + length <= words.size(); first++) {
        String name = String.join(" ", words.subList(first, first + length));
        if (Headings.of(name) instanceof Column.Figure) {
          List<String> rest = new ArrayList<>(words);
          rest.subList(first, first + length).clear();
          return Optional.of(name)
              .filter(any -> !LabeledFigure.isOtherQuantity(String.join(" ", rest)));
        }
      }
    }
    return Optional.empty();
  }
}
