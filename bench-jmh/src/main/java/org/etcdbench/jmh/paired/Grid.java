package org.etcdbench.jmh.paired;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.report.write.TextGrid;

/**
 * A simple table.
 *
 * @param words the number of leading text columns; the rest are right-aligned numbers
 */
record Grid(int words, List<String> head, List<List<String>> rows) {

  String text() {
    TextGrid grid =
        new TextGrid(head.size(), IntStream.range(0, words).boxed().collect(Collectors.toSet()));
    grid.addCells(head);
    rows.forEach(grid::addCells);
    return String.join("\n", grid.lines()) + "\n";
  }

  String markdown() {
    List<String> rule =
        IntStream.range(0, head.size()).mapToObj(i -> i < words ? "---" : "---:").toList();
    return Stream.concat(Stream.of(head, rule), rows.stream())
        .map(row -> "| " + String.join(" | ", row) + " |")
        .collect(Collectors.joining("\n", "", "\n"));
  }
}
