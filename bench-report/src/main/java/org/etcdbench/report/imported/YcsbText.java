package org.etcdbench.report.imported;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;

/** Reads the final summary of go-ycsb. Its operations are the parts of one load. */
final class YcsbText {
  private static final String FINISHED = "Run finished";
  private static final String ERRORS = "_ERROR";
  private static final Pattern THREADS = Pattern.compile("\"threadcount\"=\"(\\d{1,7})\"");
  private static final Pattern SUMMARY =
      Pattern.compile("\\s*([A-Z_]{1,30}) *- (Takes\\(s\\): .*)");
  private static final Pattern FIGURE =
      Pattern.compile("([\\w.]{1,10})(?:\\(u?s\\))?: (\\d{1,15}(?:\\.\\d{1,9})?)(?=,|\\s*$)");
  private static final Map<String, Operation> OPERATIONS =
      Map.of(
          "READ",
          Operation.RANGE,
          "SCAN",
          Operation.LIST,
          "UPDATE",
          Operation.PUT,
          "INSERT",
          Operation.PUT,
          "DELETE",
          Operation.DELETE);

  private YcsbText() {}

  static boolean in(String text) {
    return text.contains(" - Takes(s): ");
  }

  static List<RowDraft> rows(String file, List<String> lines, Notes notes) throws ImportException {
    int[] ends =
        IntStream.range(0, lines.size()).filter(i -> lines.get(i).contains(FINISHED)).toArray();
    if (ends.length != 1) {
      throw new ImportException(
          file,
          ends.length == 0
              ? "the output of go-ycsb ends before '"
                  + FINISHED
                  + "'; the lines before that are only progress"
              : "has the output of "
                  + ends.length
                  + " invocations of go-ycsb; save each in its own file");
    }
    Map<String, RowDraft> rows = new LinkedHashMap<>();
    Map<String, Long> counts = new HashMap<>();
    for (int i = ends[0] + 1; i < lines.size(); i++) {
      Matcher summary = SUMMARY.matcher(lines.get(i));
      if (!summary.matches()) {
        continue;
      }
      String name = summary.group(1);
      String place = file + ", line " + (i + 1);
      Map<String, BigDecimal> figures = new HashMap<>();
      FIGURE
          .matcher(summary.group(2))
          .results()
          .forEach(one -> figures.put(one.group(1), new BigDecimal(one.group(2))));
      if (!figures.keySet().containsAll(List.of("Count", "OPS", "Avg"))) {
        throw new ImportException(place, "the line is truncated: it needs Count, OPS and Avg(us)");
      }
      counts.put(name, figures.getOrDefault("Count", BigDecimal.ZERO).longValue());
      if (OPERATIONS.containsKey(name)) {
        rows.put(name, row(place, name, figures));
      } else if (!name.endsWith(ERRORS) && !name.equals("TOTAL")) {
        notes.warn(place + ": skipped " + name + ", which is not a single request");
      }
    }
    OPERATIONS.keySet().stream()
        .filter(name -> counts.containsKey(name + ERRORS) && !rows.containsKey(name))
        .sorted()
        .forEach(name -> notes.warn(file + ": every " + name + " failed"));
    Optional<String> threads =
        THREADS.matcher(String.join("\n", lines)).results().map(one -> one.group(1)).findFirst();
    for (Map.Entry<String, RowDraft> row : rows.entrySet()) {
      long errors = counts.getOrDefault(row.getKey() + ERRORS, 0L);
      row.getValue().figures().errors(errors);
      row.getValue().figures().requestsPerRun(counts.getOrDefault(row.getKey(), 0L) + errors);
      try {
        threads.ifPresent(count -> row.getValue().scenario().put(ScenarioKey.CLIENTS, count));
      } catch (IllegalArgumentException e) {
        throw new ImportException(file + ", threadcount", String.valueOf(e.getMessage()));
      }
    }
    return List.copyOf(rows.values());
  }

  private static RowDraft row(String place, String name, Map<String, BigDecimal> figures) {
    RowDraft row = new RowDraft(place);
    row.scenario().put(ScenarioKey.OPERATION, OPERATIONS.getOrDefault(name, Operation.PUT).label());
    row.scenario().put(ScenarioKey.MIX, "go-ycsb");
    if (name.equals("INSERT")) {
      // tells it from the updates of the same load
      row.scenario().put(ScenarioKey.KEY_SET, "inserted");
    }
    figures.forEach(
        (label, value) -> {
          Quantity ns = Quantity.of(value, Units.NS_PER_US);
          switch (label) {
            case "OPS" -> row.figures().okPerSec(Quantity.of(value, 1));
            case "Avg" -> row.figures().latency(LatencyKind.MEAN, ns);
            case "Min" -> row.figures().latency(LatencyKind.MIN, ns);
            case "Max" -> row.figures().latency(LatencyKind.MAX, ns);
            case "50th", "90th", "95th", "99th", "99.9th" ->
                LatencyKind.ofDigits(label.replaceAll("\\D", ""))
                    .ifPresent(kind -> row.figures().latency(kind, ns));
            default -> {}
          }
        });
    return row;
  }
}
