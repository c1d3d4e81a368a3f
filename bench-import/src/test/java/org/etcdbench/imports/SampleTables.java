package org.etcdbench.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.ImportedFigures;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;

/** Imports tables that are written on one line, and describes their rows. */
final class SampleTables {
  private SampleTables() {}

  /** A tilde ends a line, and the rule below the headings is left out. */
  static String markdown(String text) {
    StringBuilder file = new StringBuilder();
    boolean within = false;
    for (String line : text.split(" ?~ ?", -1)) {
      boolean row = line.startsWith("|");
      file.append(line).append(row && !within ? "\n|--|--|\n" : "\n");
      within = row;
    }
    return file.toString();
  }

  /** Imports a table of 3 members, with arguments such as {@code -p conns=1 --as a b=clients}. */
  static ImportedFile read(String table, String arguments) throws ImportException {
    List<String> settings = new ArrayList<>(List.of("members=3"));
    List<String> meanings = new ArrayList<>();
    for (String argument : arguments.split(" (?=-p |--as )", -1)) {
      if (argument.startsWith("-p ")) {
        settings.add(argument.substring("-p ".length()));
      } else if (argument.startsWith("--as ")) {
        meanings.add(argument.substring("--as ".length()));
      }
    }
    return new Importer(GivenKeys.parse(settings), null)
        .withMeanings(meanings)
        .read(List.of(Map.entry("t", markdown(table))))
        .get(0);
  }

  static String said(ImportedFile file) {
    return file.rows().stream().map(SampleTables::said).collect(Collectors.joining("; "));
  }

  /** The keys other than the size, the runs, the throughput and the latencies in milliseconds. */
  static String said(ScenarioResult row) {
    ImportedFigures figures = Fixtures.figures(row);
    return Stream.of(
            Stream.of(ScenarioKey.values())
                .filter(key -> key != ScenarioKey.DRIVER && key != ScenarioKey.MEMBERS)
                .flatMap(
                    key ->
                        row
                            .key(key)
                            .map(
                                value ->
                                    key == ScenarioKey.OPERATION
                                        ? value
                                        : key.label() + "=" + value)
                            .stream()),
            Stream.of(row.runCount()).filter(runs -> runs > 1).map(runs -> runs + " runs"),
            Stream.ofNullable(figures.okPerSec()).map(perSec -> Math.round(perSec) + "/s"),
            Stream.ofNullable(figures.meanNs()).map(ns -> "mean " + ms(ns)),
            figures.quantilesNs().entrySet().stream()
                .map(one -> "p" + one.getKey() + " " + ms(one.getValue())))
        .flatMap(parts -> parts)
        .collect(Collectors.joining(" "));
  }

  private static double ms(double ns) {
    return Math.rint(ns / 1e3) / 1e3;
  }
}
