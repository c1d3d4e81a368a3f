package org.etcdbench.report.format;

import java.io.IOException;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.table.TrendLine;
import org.etcdbench.report.trend.Trend;
import org.etcdbench.report.trend.TrendChange;
import org.etcdbench.report.trend.TrendChange.Meaning;
import org.etcdbench.report.trend.TrendEvent;
import org.etcdbench.report.trend.TrendSpike;

/** The changes and spikes of a trend, by the result at which they came, latest first. */
final class TrendChangesText {
  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Older ones interest nobody each morning; {@code --json} has them. */
  private static final int MOST_SPIKES = 10;

  private TrendChangesText() {}

  static void write(Trend trend, Appendable out) throws IOException {
    writeChanges(trend, out);
    writeSpikes(trend, out);
  }

  private static void writeChanges(Trend trend, Appendable out) throws IOException {
    Map<String, List<TrendLine<TrendChange>>> changes = new LinkedHashMap<>();
    for (TrendLine<TrendChange> line : TrendLine.changes(trend)) {
      String result = MINUTE.format(line.point().startedAt()) + "  " + line.point().resultId();
      changes.computeIfAbsent(result, key -> new ArrayList<>()).add(line);
    }
    TextGrid grid = new TextGrid(6);
    changes.forEach(
        (result, entries) -> {
          grid.addText("");
          grid.addText(result);
          entries.forEach(entry -> grid.addCells(changeCells(entry)));
          events(entries).forEach(event -> grid.addText("  " + event));
        });
    if (!changes.isEmpty()) {
      out.append(
          "\nChanges, newest first (confirmation needs 3 results before the change and 3 after)\n");
      grid.write(out);
    }
  }

  private static List<String> changeCells(TrendLine<TrendChange> entry) {
    TrendChange change = entry.finding();
    String meaning = change.meaning() == Meaning.WORSE ? "WORSE" : "better";
    return List.of(
        String.format(Locale.ROOT, "  %-7s %s", meaning, entry.series().row()),
        entry.series().metric().name(),
        TrendValue.of(entry.series().metric(), entry.before(), entry.after()),
        entry.change(),
        TrendValue.pValue(change.pValue()),
        confirmation(change));
  }

  private static String confirmation(TrendChange change) {
    if (change.confirmed()) {
      return "confirmed: " + change.pointsBefore() + " before, " + change.pointsAfter() + " after";
    }
    return change.waits()
        ? "not yet confirmed: only " + change.pointsAfter() + " after"
        : "unconfirmed: only " + change.pointsBefore() + " before";
  }

  /** What else changed there, with how far away. */
  private static Set<String> events(List<TrendLine<TrendChange>> entries) {
    Set<String> texts = new LinkedHashSet<>();
    for (TrendLine<TrendChange> entry : entries) {
      for (TrendEvent event : entry.series().eventsNear(entry.finding())) {
        int distance = event.index() - entry.finding().index();
        String results = Math.abs(distance) == 1 ? " result " : " results ";
        String where =
            distance == 0
                ? "at the same time: "
                : Math.abs(distance) + results + (distance < 0 ? "earlier: " : "later: ");
        texts.add(where + event.text());
      }
    }
    return texts;
  }

  private static void writeSpikes(Trend trend, Appendable out) throws IOException {
    List<TrendLine<TrendSpike>> spikes = TrendLine.spikes(trend);
    if (spikes.isEmpty()) {
      return;
    }
    out.append("\nSpikes (single outliers, not counted as changes and excluded from the means)\n");
    TextGrid grid = new TextGrid(5);
    for (TrendLine<TrendSpike> spike : spikes.subList(0, Math.min(MOST_SPIKES, spikes.size()))) {
      grid.addCells(spikeCells(spike));
    }
    grid.write(out);
    if (spikes.size() > MOST_SPIKES) {
      out.append("  and " + (spikes.size() - MOST_SPIKES) + " earlier ones\n");
    }
  }

  private static List<String> spikeCells(TrendLine<TrendSpike> entry) {
    return List.of(
        "  " + entry.point().resultId() + "  " + entry.series().row(),
        entry.series().metric().name(),
        TrendValue.of(entry.series().metric(), entry.before(), entry.after()),
        entry.change(),
        entry.finding().last() ? "latest result: may be the start of a change" : "");
  }
}
