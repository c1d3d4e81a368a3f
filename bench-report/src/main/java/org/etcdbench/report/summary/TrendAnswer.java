package org.etcdbench.report.summary;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.internal.Groups;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.trend.TestBed;
import org.etcdbench.report.trend.Trend;
import org.etcdbench.report.trend.TrendChange;
import org.etcdbench.report.trend.TrendChange.Meaning;
import org.etcdbench.report.trend.TrendEvent;
import org.etcdbench.report.trend.TrendSeries;
import org.etcdbench.report.trend.TrendSpike;

/**
 * The summary of a trend: confirmed and possible changes, with their dates and sizes.
 *
 * @param remarks the most urgent first; at least one
 * @param rows all tests that are still measured
 */
public record TrendAnswer(List<Remark> remarks, List<TrendRow> rows) {
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("yyyy-MM-dd", Locale.ROOT).withZone(ZoneOffset.UTC);

  public TrendAnswer {
    remarks = List.copyOf(remarks);
    rows = List.copyOf(rows);
  }

  /** The status of a remark, from most to least urgent. */
  public enum Badge {
    /** A metric has a lasting regression. */
    WORSE,
    /** A metric may have changed, but more results are needed to confirm it. */
    WAIT,
    /** A metric improved, but is still worse than its earlier best. */
    NOT_RECOVERED,
    /** A metric has a lasting improvement. */
    BETTER,
    /** No metric has a lasting change. */
    NOT_WORSE;

    /** The status as it is displayed. */
    public String word() {
      return name().replace('_', ' ');
    }
  }

  /** A status and a short description of the change. */
  public record Remark(Badge badge, String text) {}

  /** Groups changes that began with the same result and have the same status and direction. */
  private record Step(Badge badge, Instant startedAt, Meaning meaning) {}

  private record Part(TrendRow row, TrendSeries series, double changePct, int missing) {}

  public static TrendAnswer of(Trend trend) {
    List<TrendRow> rows = rows(trend);
    List<TrendSeries> notRecovered = trend.notRecovered();
    Map<Step, List<Part>> steps = new LinkedHashMap<>();
    for (TrendRow row : rows) {
      for (TrendSeries series : row.series()) {
        series
            .latestConfirmed()
            .ifPresent(
                change -> add(steps, confirmed(notRecovered, series, change), row, series, change));
        series
            .latestChange()
            .filter(TrendChange::waits)
            .ifPresent(change -> add(steps, Badge.WAIT, row, series, change));
        series.spikes().stream()
            .filter(TrendSpike::last)
            .forEach(spike -> add(steps, row, series, spike));
      }
    }
    List<Remark> remarks =
        steps.entrySet().stream()
            .sorted(
                Comparator.comparing((Map.Entry<Step, List<Part>> entry) -> entry.getKey().badge())
                    .thenComparing(entry -> entry.getKey().startedAt(), Comparator.reverseOrder()))
            .map(entry -> new Remark(entry.getKey().badge(), text(entry, rows)))
            .collect(Collectors.toCollection(ArrayList::new));
    if (remarks.isEmpty()) {
      String tests = Units.count(rows.size(), "test");
      remarks.add(new Remark(Badge.NOT_WORSE, "No lasting change in " + tests + "."));
    }
    return new TrendAnswer(remarks, rows);
  }

  /** The display name of a test, or its machine-readable name if it is no longer measured. */
  public String nameOf(TrendSeries series) {
    return rows.stream()
        .filter(row -> row.bed().equals(series.bed()))
        .filter(row -> row.series().get(0).row().equals(series.row()))
        .findFirst()
        .map(TrendRow::fullName)
        .orElse(series.row());
  }

  private static Badge confirmed(
      List<TrendSeries> notRecovered, TrendSeries series, TrendChange change) {
    if (change.meaning() == Meaning.WORSE) {
      return Badge.WORSE;
    }
    return notRecovered.contains(series) ? Badge.NOT_RECOVERED : Badge.BETTER;
  }

  private static void add(
      Map<Step, List<Part>> steps,
      Badge badge,
      TrendRow row,
      TrendSeries series,
      TrendChange change) {
    Step step = new Step(badge, series.points().get(change.index()).startedAt(), change.meaning());
    int missing = TrendChange.POINTS_TO_CONFIRM - change.pointsAfter();
    steps
        .computeIfAbsent(step, s -> new ArrayList<>())
        .add(new Part(row, series, change.changePct(), missing));
  }

  private static void add(
      Map<Step, List<Part>> steps, TrendRow row, TrendSeries series, TrendSpike spike) {
    boolean higher = series.metric().better() == Metric.Better.HIGHER;
    Meaning meaning = spike.changePct() > 0 == higher ? Meaning.BETTER : Meaning.WORSE;
    Step step = new Step(Badge.WAIT, series.points().get(spike.index()).startedAt(), meaning);
    steps
        .computeIfAbsent(step, s -> new ArrayList<>())
        .add(new Part(row, series, spike.changePct(), TrendChange.POINTS_TO_CONFIRM - 1));
  }

  private static String text(Map.Entry<Step, List<Part>> entry, List<TrendRow> all) {
    Step step = entry.getKey();
    List<Part> parts = entry.getValue();
    Set<TrendRow> changed =
        parts.stream().map(Part::row).collect(Collectors.toCollection(LinkedHashSet::new));
    String since = "Since " + DAY.format(step.startedAt()) + ", ";
    String how = step.meaning() == Meaning.WORSE ? "worse" : "better";
    String what = since + subject(changed, all);
    String by = ": " + by(parts) + ".";
    if (step.badge() == Badge.WAIT) {
      int missing = parts.stream().mapToInt(Part::missing).max().orElse(1);
      String more = Units.count(missing, "more result");
      return what + " may be " + how + by + " " + more + " needed to confirm.";
    }
    String still =
        step.badge() == Badge.NOT_RECOVERED ? ", but not back to their earlier best" : "";
    return what + " are " + how + still + by + events(parts, step);
  }

  /** Names the changed tests, such as {@code all writes} or {@code 2 of 7 tests}. */
  private static String subject(Set<TrendRow> changed, List<TrendRow> all) {
    if (changed.size() == 1) {
      return changed.iterator().next().fullName();
    }
    Set<String> operations =
        changed.stream().map(TrendAnswer::operation).collect(Collectors.toSet());
    boolean whole =
        all.stream().filter(row -> operations.contains(operation(row))).allMatch(changed::contains);
    if (whole && operations.size() == 1) {
      return "all " + operations.iterator().next();
    }
    return changed.size() == all.size()
        ? "all " + all.size() + " tests"
        : changed.size() + " of " + all.size() + " tests";
  }

  private static String operation(TrendRow row) {
    return RowWords.operation(unmeasured(row.series().get(0)));
  }

  /** The size of the change in each metric, such as {@code requests/s -20 to -21%}. */
  private static String by(List<Part> parts) {
    return Groups.by(parts, part -> name(part.series().metric())).entrySet().stream()
        .map(metric -> metric.getKey() + " " + range(metric.getValue()))
        .collect(Collectors.joining(", "));
  }

  private static String range(List<Part> parts) {
    List<Double> pcts =
        parts.stream().map(Part::changePct).sorted(Comparator.comparing(Math::abs)).toList();
    double mostPct = pcts.get(pcts.size() - 1);
    String least = Units.signed(pcts.get(0), 0);
    String most = Units.signedPercent(mostPct, 0);
    return least.equals(Units.signed(mostPct, 0)) ? most : least + " to " + most;
  }

  /** The display name of a metric, such as {@code p99}. */
  public static String name(Metric metric) {
    if (metric.unit() == Metric.Unit.NS) {
      return metric.name().replace("latency.", "").replace('.', ' ');
    }
    return isCapacity(metric) || metric.cost().isPresent() ? metric.name() : "requests/s";
  }

  private static String events(List<Part> parts, Step step) {
    String events =
        parts.stream()
            .flatMap(
                part ->
                    part.series().latestConfirmed().stream()
                        .flatMap(change -> part.series().eventsNear(change).stream()))
            .map(TrendEvent::text)
            .distinct()
            .collect(Collectors.joining("; "));
    return events.isEmpty() || step.badge() == Badge.WAIT
        ? ""
        : " At about the same time: " + events + ".";
  }

  private static List<TrendRow> rows(Trend trend) {
    List<TrendSeries> current = trend.series().stream().filter(TrendSeries::current).toList();
    return Groups.by(current, TrendSeries::bed).entrySet().stream()
        .flatMap(bed -> rows(bed.getKey(), bed.getValue(), quota(trend, bed.getKey())))
        .toList();
  }

  private static boolean isCapacity(Metric metric) {
    return "capacity".equals(metric.name());
  }

  private static Optional<MemberCpus> quota(Trend trend, TestBed bed) {
    return trend.results().stream()
        .filter(result -> TestBed.of(result).equals(bed))
        .findFirst()
        .flatMap(result -> result.environment().sharesOfMembers())
        .filter(MemberCpus::throttles);
  }

  private static Stream<TrendRow> rows(
      TestBed bed, List<TrendSeries> current, Optional<MemberCpus> quota) {
    Collection<List<TrendSeries>> tests = Groups.by(current, TrendSeries::row).values();
    List<ScenarioResult> all = tests.stream().map(test -> unmeasured(test.get(0))).toList();
    boolean sizes = all.stream().map(row -> row.scenario().members()).distinct().count() > 1;
    Set<ScenarioKey> elsewhere = EnumSet.noneOf(ScenarioKey.class);
    if (sizes) {
      elsewhere.add(ScenarioKey.MEMBERS);
    }
    if (current.stream().anyMatch(series -> isCapacity(series.metric()))) {
      elsewhere.addAll(Set.of(ScenarioKey.RATE, ScenarioKey.ARRIVAL, ScenarioKey.CONNS));
    }
    RowWords words = RowWords.of(all, elsewhere);
    return tests.stream()
        .map(
            test -> {
              ScenarioResult row = unmeasured(test.get(0));
              String members = sizes ? Integer.toString(row.scenario().members()) : "";
              boolean throttled = quota.filter(cpus -> cpus.appliesTo(row.scenario())).isPresent();
              return new TrendRow(
                  bed, words.of(row) + (throttled ? " under a CPU quota" : ""), members, test);
            });
  }

  /** A row without runs, which is enough to derive the test's name. */
  private static ScenarioResult unmeasured(TrendSeries series) {
    return new ScenarioResult(
        series.scenario(), List.of(), new Verdict(List.of()), null, null, null);
  }
}
