package org.etcdbench.core.util;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * A range such as {@code 3-7}, written where a list is expected. It is refused, because it does not
 * say which of the numbers between its ends are meant.
 */
public record NumberRange(long first, long last) {
  private static final Pattern FORM =
      Pattern.compile("(\\d{1,9})\\s*(?:-|\u2013|\\.\\.|to)\\s*(\\d{1,9})");

  private static final int MAX_LISTED = 5;

  /** Empty if the text is not a range of whole numbers. */
  public static Optional<NumberRange> of(String text) {
    Matcher range = FORM.matcher(text.strip());
    return range.matches()
        ? Optional.of(
            new NumberRange(Long.parseLong(range.group(1)), Long.parseLong(range.group(2))))
        : Optional.empty();
  }

  /** The two ends as a list: {@code 1,100}. */
  public String asEnds() {
    return first + "," + last;
  }

  /** The ends and the odd sizes between them, which are the usual ones: {@code 3,5,7}. */
  public String asClusterSizes() {
    if (first >= last || last - first >= 2 * MAX_LISTED) {
      return asEnds();
    }
    return LongStream.rangeClosed(first, last)
        .filter(size -> size % 2 == 1 || size == first || size == last)
        .mapToObj(Long::toString)
        .collect(Collectors.joining(","));
  }
}
