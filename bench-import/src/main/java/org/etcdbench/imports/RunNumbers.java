package org.etcdbench.imports;

import com.google.common.base.CharMatcher;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes the columns that number the runs of a test. */
final class RunNumbers {
  private static final String RUN =
      "(?:run|repetition|repeat|rep|round|iteration|iter|attempt|trial|try|pass|sample)";

  private static final Pattern HEADING =
      Pattern.compile(
          "(?:test[ _])?"
              + RUN
              + "[ _]?(?:#|no\\.?|nr\\.?|num|number|id|index)?|(?:测试)?(?:轮次|第几[次轮])");

  private static final Pattern LABEL = Pattern.compile(RUN + "[ _#-]{0,2}\\d{1,9}|第\\d{1,9}[次轮]");
  private static final Pattern NUMBER = Pattern.compile("#?(\\d{1,9})(?:[.,]0{0,2}|st|nd|rd|th)?");
  private static final CharMatcher DIGIT = CharMatcher.inRange('0', '9');

  /** Some runs may have been left out, but numbers that lie further apart are a setting. */
  private static final int MAX_SPAN_PER_RUN = 2;

  private RunNumbers() {}

  /** Whether the text names one run, as in {@code Run 2}. */
  static boolean isLabel(String text) {
    return LABEL.matcher(CellText.heading(text)).matches();
  }

  /** Whether a cell can identify a run, unlike the cell that begins a row of averages. */
  static boolean isNumbered(String cell) {
    return DIGIT.matchesAnyOf(cell);
  }

  /** Whether the heading or the cells say that the column numbers runs. */
  static boolean named(String heading, List<String> cells) {
    List<String> numbered = cells.stream().filter(RunNumbers::isNumbered).toList();
    if (!numbered.isEmpty() && numbered.stream().allMatch(RunNumbers::isLabel)) {
      return true;
    }
    NavigableSet<Integer> numbers = numbers(numbered);
    return HEADING.matcher(CellText.heading(heading)).matches()
        && !numbers.isEmpty()
        && numbers.last() - numbers.first() <= MAX_SPAN_PER_RUN * numbers.size();
  }

  /** Whether the cells are several consecutive integers, of which {@code first} is the lowest. */
  static boolean countFrom(int first, List<String> cells) {
    NavigableSet<Integer> numbers = numbers(cells);
    return numbers.size() > 1
        && numbers.first() == first
        && numbers.last() == first + numbers.size() - 1;
  }

  /** Empty unless every cell is an integer. */
  private static NavigableSet<Integer> numbers(List<String> cells) {
    NavigableSet<Integer> numbers = new TreeSet<>();
    for (String cell : cells) {
      Matcher number = NUMBER.matcher(cell);
      if (!number.matches()) {
        return new TreeSet<>();
      }
      numbers.add(Integer.valueOf(number.group(1)));
    }
    return numbers;
  }
}
