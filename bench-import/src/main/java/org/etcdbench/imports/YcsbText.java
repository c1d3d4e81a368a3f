package org.etcdbench.imports;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.util.ImportedVariant;

/** Reads the final summaries of go-ycsb. The operations of each are the parts of one load. */
final class YcsbText {
  private static final String FINISHED = "Run finished";
  private static final String ERRORS = "_ERROR";
  private static final Pattern PROPERTY = Pattern.compile("\"([\\w.]{1,60})\"=\"([^\"]*)\"");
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

  private final String file;
  private final Notes notes;
  private final OutputTitles titles;
  private final List<RowDraft> rows = new ArrayList<>();

  // the state of the current invocation
  private final Map<String, String> properties = new HashMap<>();
  private final Map<String, RowDraft> parts = new LinkedHashMap<>();
  private final Map<String, Long> counts = new HashMap<>();
  private boolean finished;

  /** Whether progress lines have not been followed by a final summary yet. */
  private boolean unfinished;

  private YcsbText(String file, Notes notes) {
    this.file = file;
    this.notes = notes;
    this.titles = new OutputTitles(file, notes);
  }

  static boolean in(String text) {
    return text.contains(" - Takes(s): ");
  }

  static List<RowDraft> rows(String file, List<String> lines, Notes notes) throws ImportException {
    YcsbText text = new YcsbText(file, notes);
    for (int i = 0; i < lines.size(); i++) {
      text.take(lines.get(i), i + 1);
    }
    if (text.unfinished || (text.rows.isEmpty() && !text.finished)) {
      throw text.unfinished(file);
    }
    text.close();
    return text.rows;
  }

  private ImportException unfinished(String place) {
    return new ImportException(
        place,
        "the output of go-ycsb ends before '"
            + FINISHED
            + "'; the lines before that are only progress");
  }

  private void take(String line, int number) throws ImportException {
    Matcher property = PROPERTY.matcher(line);
    Matcher summary = SUMMARY.matcher(line);
    String place = file + ", line " + number;
    if (line.contains(FINISHED)) {
      close();
      finished = true;
      unfinished = false;
    } else if (property.find()) {
      if (unfinished) {
        throw unfinished(place);
      }
      close();
      properties.put(property.group(1), property.group(2));
    } else if (summary.matches()) {
      notes.read(number);
      // each operation has one final line, so another is the progress of the next invocation
      if (counts.containsKey(summary.group(1))) {
        close();
      }
      if (finished) {
        takeFinal(summary.group(1), summary.group(2), place);
      } else {
        unfinished = true;
      }
    } else if (!line.isBlank() && !line.contains("*****")) {
      if (!counts.isEmpty() && OutputTitles.isTitle(line)) {
        close();
      }
      titles.take(line, number);
    }
  }

  private void takeFinal(String name, String text, String place) throws ImportException {
    Map<String, BigDecimal> figures = new HashMap<>();
    FIGURE
        .matcher(text)
        .results()
        .forEach(one -> figures.put(one.group(1), new BigDecimal(one.group(2))));
    if (!figures.keySet().containsAll(List.of("Count", "OPS", "Avg"))) {
      throw new ImportException(place, "the line is truncated: it needs Count, OPS and Avg(us)");
    }
    counts.put(name, figures.getOrDefault("Count", BigDecimal.ZERO).longValue());
    String operation = name.replace(ERRORS, "");
    if (OPERATIONS.containsKey(name)) {
      parts.put(name, row(place, name, figures));
    } else if (OPERATIONS.containsKey(operation)) {
      // an operation whose every request failed has no other line
      parts.putIfAbsent(operation, row(place, operation, Map.of()));
    } else if (!name.equals("TOTAL")) {
      notes.warn(place + ": skipped " + name + ", which is not a single request");
    }
  }

  /** Ends an invocation, if its final summary has begun. */
  private void close() throws ImportException {
    if (!finished) {
      return;
    }
    Map<String, String> settings = new HashMap<>(properties);
    settings.keySet().retainAll(ImportedVariant.YCSB_SETTINGS);
    Optional.ofNullable(properties.get("etcd.endpoints"))
        .ifPresent(list -> settings.put(Origin.ENDPOINTS, list));
    for (Map.Entry<String, RowDraft> part : parts.entrySet()) {
      RowDraft row = part.getValue();
      long errors = counts.getOrDefault(part.getKey() + ERRORS, 0L);
      row.figures().errors(errors);
      row.figures().requestsPerRun(counts.getOrDefault(part.getKey(), 0L) + errors);
      applyProperties(row.scenario());
      titles.describe(row, settings, !properties.isEmpty());
      rows.add(row);
    }
    parts.clear();
    counts.clear();
    properties.clear();
    finished = false;
  }

  private void applyProperties(ScenarioDraft scenario) throws ImportException {
    try {
      Optional.ofNullable(properties.get("threadcount"))
          .ifPresent(count -> scenario.put(ScenarioKey.CLIENTS, count));
    } catch (IllegalArgumentException e) {
      throw new ImportException(file + ", threadcount", String.valueOf(e.getMessage()));
    }
    if (Set.of("true", "1", "yes", "on")
        .contains(
            properties.getOrDefault("etcd.serializable_reads", "").toLowerCase(Locale.ROOT))) {
      scenario.fill(ScenarioKey.CONSISTENCY, Consistency.SERIALIZABLE.label());
    }
    String target = properties.getOrDefault("target", "0");
    if (target.matches("[1-9]\\d{0,8}")) {
      scenario.addVariant("limited to " + target + "/s");
    }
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
