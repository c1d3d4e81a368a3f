package org.etcdbench.jmh.paired;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A simple table.
 *
 * @param words the number of leading text columns; the rest are right-aligned numbers
 */
record Grid(int words, List<String> head, List<List<String>> rows) {

  String text() {
    int[] widths =
        IntStream.range(0, head.size())
            .map(i -> all().mapToInt(row -> row.get(i).length()).max().orElse(0))
            .toArray();
    return all()
        .map(
            row ->
                IntStream.range(0, row.size())
                    .mapToObj(i -> pad(row.get(i), widths[i], i < words))
                    .collect(Collectors.joining("  "))
                    .stripTrailing())
        .collect(Collectors.joining("\n", "", "\n"));
  }

  private Stream<List<String>> all() {
    return Stream.concat(Stream.of(head), rows.stream());
  }

  private static String pad(String word, int width, boolean left) {
    String blanks = " ".repeat(width - word.length());
    return left ? word + blanks : blanks + word;
  }

  String markdown() {
    List<String> rule =
        IntStream.range(0, head.size()).mapToObj(i -> i < words ? "---" : "---:").toList();
    return Stream.concat(Stream.of(head, rule), rows.stream())
        .map(row -> "| " + String.join(" | ", row) + " |")
        .collect(Collectors.joining("\n", "", "\n"));
  }
}
