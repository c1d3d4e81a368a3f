package org.etcdbench.imports;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.primitives.Doubles;
import java.math.BigDecimal;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.access.Secrets;
import org.etcdbench.core.scenario.ScenarioKey;

/**
 * Warns about throughputs in the lines that a file's reader passed over. Every reader skips titles
 * and prose, so it also skips a fragment of an output, or the results of another format.
 */
final class UnreadThroughputs {
  private static final String NUMBER =
      "(?<![\\w.])(\\d[\\d.,]{0,30}+(?: \\d{3}(?!\\d)){0,4}+(?:e[+-]?\\d{1,2})?+)( ?k(?![a-z]))?+";
  private static final String REQUESTS =
      "(?:req(?:uest)?|op(?:eration)?|write|read|put|get|txn|transaction|quer(?:y|ie))s?|次";
  private static final String PER_SECOND = " ?(?:/ ?|per )(?:s(?:ec(?:ond)?)?(?![a-z])|秒)";
  private static final String NAME =
      "(?:(?<![a-z-])(?:[qrt]ps|(?-i:OPS)|throughput|(?:"
          + REQUESTS
          + ")"
          + PER_SECOND
          + ")(?![a-z])|吞吐量?)";

  /** As in {@code 9,950 writes/s} and {@code 2.1k QPS}. */
  private static final Pattern WITH_UNIT =
      Pattern.compile(
          "(?i)" + NUMBER + "[*` ]{0,3}(?:[qrt]ps\\b|(?:" + REQUESTS + ")?" + PER_SECOND + ")");

  /** As in {@code Requests/sec: 9950}, but not {@code QPS, 7 nodes}. */
  private static final Pattern WITH_LABEL =
      Pattern.compile(
          "(?i)"
              + NAME
              + "(?: ?\\([^()]{0,20}\\))?(?:[\\s:：=|,;\"*`~≈约为)]|is|was|of|about){0,100}+"
              + NUMBER
              + "(?![ -]?(?:node|member|client|conn|byte|[kmg]?i?b\\b|ms\\b|x\\b|%|个|节点))");

  private static final Pattern HEADING = Pattern.compile("(?i)" + NAME);
  private static final Pattern NUMBER_CELL = Pattern.compile("\"?\\d[\\d.,]*\"?");
  private static final Splitter CELLS =
      Splitter.onPattern("[,;|\t│，]| {2,}").trimResults().omitEmptyStrings();

  /** A table may have a rule and a row of units between its headings and its figures. */
  private static final int LINES_TO_FIGURES = 3;

  private static final int MAX_QUOTED_CHARS = 60;
  private static final int MAX_LISTED_LINES = 20;

  private final List<String> lines;
  private final Notes notes;

  /** Titles and prose often repeat a row's throughput, or state its rate. */
  private final NavigableSet<Double> imported;

  private UnreadThroughputs(List<String> lines, List<RowDraft> rows, Notes notes) {
    this.lines = lines;
    this.notes = notes;
    this.imported =
        rows.stream()
            .flatMap(
                row ->
                    Stream.of(
                        row.figures().perSec(),
                        row.scenario().get(ScenarioKey.RATE).map(Doubles::tryParse)))
            .flatMap(Optional::stream)
            .collect(Collectors.toCollection(TreeSet::new));
  }

  static void warn(String file, List<String> lines, List<RowDraft> rows, Notes notes) {
    UnreadThroughputs unread = new UnreadThroughputs(lines, rows, notes);
    List<Integer> numbers =
        IntStream.rangeClosed(1, lines.size())
            .filter(number -> !notes.wasRead(number))
            .filter(number -> unread.statesOther(number) || unread.beginsTable(number))
            .boxed()
            .toList();
    if (!numbers.isEmpty()) {
      notes.warn(
          "%s, line %d: the throughput in %s is not imported%s; put it in a table with headings or in a tool's whole output, with one format in each file"
              .formatted(
                  file,
                  numbers.get(0),
                  unread.quoted(numbers.get(0)),
                  others(numbers.subList(1, numbers.size()))));
    }
  }

  private String quoted(int number) {
    String text = Secrets.hiddenInQuote(line(number)).strip().replaceAll("\\s+", " ");
    return notes.mayQuote(number)
        ? "'" + Ascii.truncate(text, MAX_QUOTED_CHARS, "...") + "'"
        : "this line";
  }

  private static String others(List<Integer> numbers) {
    if (numbers.isEmpty()) {
      return "";
    }
    int more = numbers.size() - MAX_LISTED_LINES;
    return numbers.stream()
        .limit(MAX_LISTED_LINES)
        .map(String::valueOf)
        .collect(
            Collectors.joining(
                ", ",
                numbers.size() == 1 ? ", nor is that in line " : ", nor are those in lines ",
                more > 0 ? " and " + more + " more" : ""));
  }

  private String line(int number) {
    return lines.get(number - 1);
  }

  /** Whether the line states a throughput that no row has. */
  private boolean statesOther(int number) {
    return Stream.of(WITH_UNIT, WITH_LABEL)
        .flatMap(pattern -> pattern.matcher(line(number)).results())
        .anyMatch(found -> !isImported(found.group(1), found.group(2) != null));
  }

  private boolean isImported(String text, boolean thousands) {
    // the number may end a clause
    Numeral numeral = Numeral.of(text.replaceFirst("[.,]+$", "")).orElseThrow();
    return Stream.of('.', ',')
        .flatMap(decimal -> value(numeral, decimal).stream())
        .map(value -> thousands ? value.scaleByPowerOfTen(3) : value)
        .anyMatch(this::isImported);
  }

  /** Allows for the rounding of the stated number. */
  private boolean isImported(BigDecimal stated) {
    double value = stated.doubleValue();
    double rounding = stated.ulp().doubleValue() / 2;
    return Stream.of(imported.floor(value), imported.ceiling(value))
        .anyMatch(perSec -> perSec != null && Math.abs(perSec - value) <= rounding);
  }

  private static Optional<BigDecimal> value(Numeral numeral, char decimal) {
    try {
      return Optional.of(numeral.value(decimal));
    } catch (IllegalArgumentException e) {
      // the number has the other decimal separator
      return Optional.empty();
    }
  }

  /** Whether the line is the header row of an unread table that has a column of throughputs. */
  private boolean beginsTable(int number) {
    if (!HEADING.matcher(line(number)).find()) {
      return false;
    }
    List<String> headings = CELLS.splitToList(line(number));
    return headings.stream().noneMatch(NUMBER_CELL.asMatchPredicate())
        && IntStream.rangeClosed(number + 1, Math.min(lines.size(), number + LINES_TO_FIGURES))
            .filter(next -> !notes.wasRead(next))
            .mapToObj(next -> CELLS.splitToList(line(next)))
            .filter(cells -> cells.size() >= headings.size())
            .anyMatch(cells -> cells.stream().anyMatch(NUMBER_CELL.asMatchPredicate()));
  }
}
