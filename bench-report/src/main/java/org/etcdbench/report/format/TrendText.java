package org.etcdbench.report.format;

import java.io.IOException;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import org.etcdbench.core.internal.Units;
import org.etcdbench.report.format.terminal.Sparkline;
import org.etcdbench.report.format.terminal.TextGrid;
import org.etcdbench.report.format.terminal.Wrap;
import org.etcdbench.report.summary.TrendAnswer;
import org.etcdbench.report.trend.TestBed;
import org.etcdbench.report.trend.Trend;
import org.etcdbench.report.trend.TrendSeries;

/** A trend for people: what they must know first, in one sentence; then why. */
public final class TrendText {
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("yyyy-MM-dd", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Fewer points say little: with four on each side only large changes are found. */
  private static final int FEW_POINTS = 8;

  private static final int BARS = 40;

  /** So many rows are named in the first sentence. */
  private static final int NAMED_ROWS = 3;

  private final Trend trend;

  /** Of this trend. */
  public TrendText(Trend trend) {
    this.trend = trend;
  }

  /**
   * Writes it.
   *
   * @throws IOException if {@code out} does
   */
  public void write(Appendable out) throws IOException {
    Wrap.writeProse(sentence(), out);
    Wrap.writeProse(basis(), out);
    TrendChangesText.write(trend, out);
    writeSeries(out);
  }

  /**
   * Writes what it comes to, with the tests that changed and what that rests on.
   *
   * @throws IOException if {@code out} does
   */
  public void writeSummary(Appendable out) throws IOException {
    new TrendSummaryText(TrendAnswer.of(trend)).write(out);
    out.append('\n');
    Wrap.write("", 0, basis(), TrendSummaryText.WIDTH, out);
  }

  /** What became of it, in one sentence. */
  String sentence() {
    List<TrendSeries> worse = trend.regressions();
    List<TrendSeries> better = trend.improvements();
    List<TrendSeries> waiting = trend.waiting();
    List<TrendSeries> notRecovered = trend.notRecovered();
    int all = trend.measured();
    List<String> parts = new ArrayList<>();
    if (!worse.isEmpty()) {
      parts.add("worse in " + some(worse));
    }
    if (!better.isEmpty()) {
      parts.add("better in " + some(better));
    }
    if (!notRecovered.isEmpty()) {
      parts.add("but still worse than the earlier best in " + some(notRecovered));
    }
    String confirmed =
        parts.isEmpty()
            ? none(all)
            : "Latest confirmed changes across "
                + count(all, "series", "series")
                + ": "
                + String.join(", ", parts);
    return confirmed
        + (waiting.isEmpty() ? "." : "; more results are needed for " + some(waiting) + ".");
  }

  /** What is listed below must not be denied here, though it does not count. */
  private String none(int all) {
    List<TrendSeries> gone =
        trend.series().stream()
            .filter(series -> !series.current() && series.latestConfirmed().isPresent())
            .toList();
    String counted = count(all, "series", "series");
    return gone.isEmpty()
        ? "No confirmed change in " + counted
        : "No confirmed change in "
            + counted
            + " still measured; among those no longer measured, "
            + some(gone)
            + (gone.size() == 1 ? " changed but is ignored" : " changed but are ignored");
  }

  /** How many, and of which rows. */
  private static String some(List<TrendSeries> series) {
    List<String> rows = series.stream().map(TrendSeries::row).distinct().toList();
    String named = String.join(", ", rows.subList(0, Math.min(NAMED_ROWS, rows.size())));
    String more = rows.size() > NAMED_ROWS ? " and " + (rows.size() - NAMED_ROWS) + " more" : "";
    return series.size() + " (" + named + more + ")";
  }

  /** What that rests on. */
  String basis() {
    List<String> days =
        trend.results().stream().map(result -> DAY.format(result.startedAt())).toList();
    TreeSet<String> profiles = new TreeSet<>();
    trend.results().forEach(result -> profiles.add(result.profile().name()));
    int invalid = trend.series().stream().mapToInt(TrendSeries::invalid).sum();
    int unsupported = trend.series().stream().mapToInt(TrendSeries::unsupported).sum();
    int gone = trend.series().size() - trend.measured();
    long few = trend.series().stream().filter(s -> s.points().size() < FEW_POINTS).count();
    StringBuilder text = new StringBuilder();
    text.append(count(days.size(), "result", "results"))
        .append(" of ")
        .append(String.join(", ", profiles));
    if (!days.isEmpty()) {
      text.append(", ").append(days.get(0)).append(" to ").append(days.get(days.size() - 1));
    }
    text.append(" (UTC). A change must have p < ").append(trend.settings().pValue());
    text.append(" and exceed ").append(trend.settings().minChangePct()).append("%.");
    if (invalid > 0) {
      text.append(" Excluded: ")
          .append(count(invalid, "point", "points"))
          .append(" from invalid tests.");
    }
    if (unsupported > 0) {
      text.append(" Excluded: ").append(count(unsupported, "point", "points"));
      text.append(" based on too few requests, or withheld.");
    }
    if (gone > 0) {
      text.append(" Not counted: ").append(count(gone, "series", "series"));
      text.append(" missing from the newest result for the same profile and machine.");
    }
    if (few > 0) {
      text.append(' ').append(count((int) few, "series has", "series have"));
      text.append(" fewer than ")
          .append(FEW_POINTS)
          .append(" points, too few for a reliable trend.");
    }
    return text.toString();
  }

  private void writeSeries(Appendable out) throws IOException {
    Map<TestBed, List<TrendSeries>> ofBeds = new LinkedHashMap<>();
    trend.series().forEach(s -> ofBeds.computeIfAbsent(s.bed(), b -> new ArrayList<>()).add(s));
    for (Map.Entry<TestBed, List<TrendSeries>> bed : ofBeds.entrySet()) {
      out.append('\n');
      Wrap.writeProse(bed.getKey().label(), out);
      TextGrid grid = new TextGrid(6);
      grid.addCells(
          List.of("", "", "points", "current mean", "noise", "last " + BARS + " results"));
      String row = "";
      for (TrendSeries series : bed.getValue()) {
        boolean repeated = series.row().equals(row);
        row = series.row();
        grid.addCells(cells(series, repeated));
      }
      grid.write(out);
    }
  }

  private static List<String> cells(TrendSeries series, boolean repeated) {
    double[] values = series.points().stream().mapToDouble(point -> point.value()).toArray();
    String name = series.current() ? series.row() : series.row() + " (no longer measured)";
    return List.of(
        repeated ? "" : name,
        series.metric().name(),
        Integer.toString(values.length),
        values.length == 0 ? "" : TrendValue.of(series.metric(), series.latestLevel()),
        Units.percent(series.latestNoisePct(), 1),
        Sparkline.of(values, BARS));
  }

  private static String count(int number, String one, String several) {
    return number + " " + (number == 1 ? one : several);
  }
}
