package org.etcdbench.cluster.ssh;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Expands Ansible's ranges in a host name: {@code [01:07]}, {@code [a:c]} and {@code [1:9:2]}. */
final class HostRange {
  private static final int MAX_HOSTS = 10_000;
  private static final String LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
  private static final Pattern RANGE =
      Pattern.compile("\\[(?:(\\d{1,6}):(\\d{1,6})|([a-zA-Z]):([a-zA-Z]))(?::([1-9]\\d{0,5}))?\\]");

  private HostRange() {}

  /** The names that the first word of a line stands for. */
  static List<String> expand(HostLine line) {
    String pattern = line.first();
    List<String> names = List.of("");
    int end = 0;
    for (Matcher range = RANGE.matcher(pattern); range.find(); end = range.end()) {
      String before = pattern.substring(end, range.start());
      List<String> values = values(range).limit(MAX_HOSTS + 1L).toList();
      if (values.isEmpty() || names.size() * values.size() > MAX_HOSTS) {
        throw line.error(
            "a range must ascend and have at most " + MAX_HOSTS + " hosts, got: " + range.group());
      }
      names =
          names.stream()
              .flatMap(name -> values.stream().map(value -> name + before + value))
              .toList();
    }
    String rest = pattern.substring(end);
    return names.stream().map(name -> name + rest).toList();
  }

  /** Numbers keep their leading zeros. */
  private static Stream<String> values(Matcher range) {
    int step = range.group(5) == null ? 1 : Integer.parseInt(range.group(5));
    if (range.group(1) == null) {
      int last = LETTERS.indexOf(range.group(4));
      return IntStream.iterate(LETTERS.indexOf(range.group(3)), i -> i <= last, i -> i + step)
          .mapToObj(i -> LETTERS.substring(i, i + 1));
    }
    int last = Integer.parseInt(range.group(2));
    String form = "%0" + range.group(1).length() + "d";
    return IntStream.iterate(Integer.parseInt(range.group(1)), n -> n <= last, n -> n + step)
        .mapToObj(n -> String.format(Locale.ROOT, form, n));
  }
}
