package org.etcdbench.report.trend;

import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.metric.Metric;

/** Writes a trend as JSON. The fields are listed in {@code docs/reference/fields.md}. */
public final class TrendJson {
  private static final ObjectWriter JSON = JsonMapper.builder().build().writer(printer());

  private TrendJson() {}

  /** Writes a trend, with the names of the results that could not be used. */
  public static void write(Trend trend, Skipped skipped, Appendable out) throws IOException {
    out.append(JSON.writeValueAsString(document(trend, skipped))).append('\n');
  }

  private static DefaultPrettyPrinter printer() {
    DefaultPrettyPrinter printer =
        new DefaultPrettyPrinter(
            Separators.createDefaultInstance()
                .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                .withArrayEmptySeparator(""));
    printer.indentObjectsWith(new DefaultIndenter("  ", "\n"));
    printer.indentArraysWith(new DefaultIndenter("  ", "\n"));
    return printer;
  }

  private static Map<String, Object> document(Trend trend, Skipped skipped) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("results", trend.results().size());
    document.put("pValue", trend.settings().pValue());
    document.put("minChangePct", trend.settings().minChangePct());
    document.put("worse", trend.regressions().size());
    document.put("better", trend.improvements().size());
    document.put("notRecovered", trend.notRecovered().size());
    document.put("accepted", trend.accepted().size());
    document.put("waiting", trend.waiting().size());
    document.put("pairs", new Pairs(trend.results()).count());
    document.put("behind", BehindReference.of(trend).size());
    document.put("skipped", skipped.names());
    skipped.newest().ifPresent(name -> document.put("newestSkipped", name));
    document.put("series", trend.series().stream().map(TrendJson::series).toList());
    return document;
  }

  private static Map<String, Object> series(TrendSeries series) {
    Metric metric = series.metric();
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("row", series.row());
    fields.put("scenario", keys(series.scenario()));
    fields.put("metric", metric.name());
    fields.put("unit", metric.unit().symbol());
    fields.put("betterIs", metric.better().name().toLowerCase(Locale.ROOT));
    fields.put("profile", series.bed().profile());
    fields.put("cluster", series.bed().cluster());
    fields.put("machine", series.bed().machine());
    if (!series.bed().setup().isEmpty()) {
      fields.put("setup", series.bed().setup());
    }
    fields.put("status", series.standing().kind().label());
    fields.put("current", series.current());
    fields.put("paired", series.paired());
    fields.put("invalid", series.invalid());
    fields.put("unsupported", series.unsupported());
    fields.put("changes", series.changes().stream().map(change -> change(series, change)).toList());
    fields.put("spikes", series.spikes().stream().map(spike -> spike(series, spike)).toList());
    fields.put("events", series.events().stream().map(event -> event(series, event)).toList());
    if (series.paired()) {
      fields.put(
          "referenceChanges",
          series.referenceChanges().stream().map(index -> reference(series, index)).toList());
    }
    fields.put("points", series.points().stream().map(TrendJson::point).toList());
    return fields;
  }

  private static Map<String, String> keys(Scenario scenario) {
    Map<String, String> keys = new LinkedHashMap<>();
    for (ScenarioKey key : ScenarioKey.values()) {
      key.of(scenario).ifPresent(value -> keys.put(key.label(), value));
    }
    return keys;
  }

  private static Map<String, Object> at(TrendSeries series, int index) {
    TrendPoint point = series.points().get(index);
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("index", index);
    fields.put("id", point.resultId());
    fields.put("startedAt", point.startedAt().toString());
    return fields;
  }

  private static Map<String, Object> point(TrendPoint point) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("id", point.resultId());
    fields.put("startedAt", point.startedAt().toString());
    fields.put("value", point.value());
    point.gitSha().ifPresent(sha -> fields.put("gitSha", sha));
    point.pair().ifPresent(pair -> putRatio(fields, pair));
    return fields;
  }

  private static void putRatio(Map<String, Object> fields, PairRatio pair) {
    fields.put("referenceId", pair.referenceId());
    fields.put("referenceValue", pair.referenceValue());
    fields.put("ratio", pair.ratio());
    pair.interval95()
        .ifPresent(
            interval -> {
              fields.put("ratioLow", interval.low());
              fields.put("ratioHigh", interval.high());
            });
  }

  private static Map<String, Object> reference(TrendSeries series, int index) {
    Map<String, Object> fields = at(series, index);
    ReferenceBuild reference = series.points().get(index).pair().orElseThrow().reference();
    fields.put("etcdVersion", reference.version());
    reference.gitSha().ifPresent(sha -> fields.put("gitSha", sha));
    return fields;
  }

  /** The factor that turns the scores at this point into the metric's unit. */
  private static double scale(TrendSeries series, int index) {
    TrendPoint point = series.points().get(index);
    return series.paired() ? point.value() / point.score() : 1;
  }

  private static Map<String, Object> end(ChangeWindow.End end) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("id", end.resultId());
    fields.put("startedAt", end.startedAt().toString());
    end.gitSha().ifPresent(sha -> fields.put("gitSha", sha));
    return fields;
  }

  private static Map<String, Object> change(TrendSeries series, TrendChange change) {
    Map<String, Object> fields = at(series, change.index());
    fields.put("meaning", change.meaning().name().toLowerCase(Locale.ROOT));
    fields.put("confirmed", change.confirmed());
    fields.put("accepted", series.accepted(change));
    fields.put("before", change.before() * scale(series, change.index()));
    fields.put("after", change.after() * scale(series, change.index()));
    fields.put("changePct", change.changePct());
    fields.put("pValue", change.pValue());
    fields.put("pointsBefore", change.pointsBefore());
    fields.put("pointsAfter", change.pointsAfter());
    List<String> near = series.eventsNear(change).stream().map(TrendEvent::text).toList();
    fields.put("eventsNear", near);
    ChangeWindow window = series.window(change.index());
    fields.put("beganAfter", end(window.before()));
    fields.put("beganBy", end(window.after()));
    window.commits().ifPresent(range -> fields.put("commits", range));
    if (series.paired()) {
      fields.put("ratioBefore", change.before());
      fields.put("ratioAfter", change.after());
    }
    return fields;
  }

  private static Map<String, Object> spike(TrendSeries series, TrendSpike spike) {
    Map<String, Object> fields = at(series, spike.index());
    fields.put("value", series.points().get(spike.index()).value());
    fields.put("usual", spike.usual() * scale(series, spike.index()));
    fields.put("changePct", spike.changePct());
    fields.put("last", spike.last());
    if (series.paired()) {
      fields.put("ratio", series.points().get(spike.index()).score());
      fields.put("usualRatio", spike.usual());
    }
    return fields;
  }

  private static Map<String, Object> event(TrendSeries series, TrendEvent event) {
    Map<String, Object> fields = at(series, event.index());
    fields.put("text", event.text());
    return fields;
  }
}
