package org.etcdbench.report.scaleout;

import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.etcdbench.core.util.Words;

/** Names several members briefly. */
final class MemberNames {
  private static final Pattern NUMBERED = Pattern.compile("(?s)(.*?)(\\d{1,9})");
  private static final int MIN_RANGE = 3;

  private MemberNames() {}

  /** Such as {@code cp-4 to cp-7} if they are numbered without a gap, and otherwise a list. */
  static String of(Collection<String> names) {
    List<String> sorted = names.stream().sorted().toList();
    boolean range =
        sorted.size() >= MIN_RANGE
            && IntStream.range(1, sorted.size())
                .allMatch(i -> follows(sorted.get(i - 1), sorted.get(i)));
    return range ? sorted.get(0) + " to " + sorted.get(sorted.size() - 1) : Words.list(sorted);
  }

  private static boolean follows(String name, String next) {
    Matcher first = NUMBERED.matcher(name);
    Matcher second = NUMBERED.matcher(next);
    return first.matches()
        && second.matches()
        && first.group(1).equals(second.group(1))
        && Integer.parseInt(first.group(2)) + 1 == Integer.parseInt(second.group(2));
  }
}
