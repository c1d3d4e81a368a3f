package org.etcdbench.report.trend;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.metric.MetricNames;
import org.etcdbench.report.util.Groups;

/**
 * The summary of a trend: confirmed and possible changes, with their dates and sizes.
 *
 * @param remarks the most urgent first; at least one
 * @param rows all tests that are still measured
 */
record TrendAnswer(List<Remark> remarks, List<TrendRow> rows) {
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("yyyy-MM-dd", Locale.ROOT).withZone(ZoneOffset.UTC);

  TrendAnswer {
    remarks = List.copyOf(remarks);
    rows = List.copyOf(rows);
  }

  /** The status of a remark. */
  enum Badge {
    /** A metric has a lasting regression. */
    WORSE,
    /** A metric may have changed, but more results are needed to confirm it. */
    WAIT,
    /** A metric improved, but is still worse than its earlier best. */
    NOT_RECOVERED,
    /** A metric has a lasting regression that a user accepted. */
    ACCEPTED,
    /** The newest result cannot be used, so the trend says nothing about it. */
    INVALID,
    /** A metric has a lasting improvement. */
    BETTER,
    /** No metric has a lasting change. */
    NOT_WORSE,
    /** The latest build is worse than its reference, but no change shows since when. */
    BEHIND;

    /** The status as it is displayed. */
    public String word() {
      return name().replace('_', ' ');
    }
  }

  /** A status and a short description of the change. */
  record Remark(Badge badge, String text) {}

  static TrendAnswer of(Trend trend) {
    List<TrendRow> rows = rows(trend);
    List<Remark> remarks = new ArrayList<>();
    boolean afterLoss = false;
    for (List<TrendFinding> group : TrendFinding.grouped(trend, rows)) {
      TrendFinding first = group.get(0);
      String text =
          first.badge() == Badge.BEHIND ? behind(group, rows, afterLoss) : text(group, rows);
      remarks.add(new Remark(first.badge(), text));
      afterLoss |= first.worse();
    }
    if (remarks.isEmpty()) {
      String tests = Units.count(rows.size(), "test");
      String since =
          rows.stream()
              .flatMap(row -> row.series().stream())
              .filter(one -> !one.points().isEmpty() && one.countedPoints().get(0) > 0)
              .findFirst()
              .map(one -> one.paired() ? "reference" : "measuring method")
              .map(what -> " since the " + what + " changed")
              .orElse("");
      remarks.add(new Remark(Badge.NOT_WORSE, "No lasting change in " + tests + since + "."));
    }
    return new TrendAnswer(remarks, rows);
  }

  /** Adds that the newest result is unusable, after only the losses that fail without it. */
  TrendAnswer withoutNewest(String name) {
    List<Remark> all = new ArrayList<>(remarks);
    all.removeIf(remark -> remark.badge() == Badge.NOT_WORSE);
    long failing =
        all.stream()
            .filter(
                remark -> remark.badge() == Badge.WORSE || remark.badge() == Badge.NOT_RECOVERED)
            .count();
    all.add(
        (int) failing,
        new Remark(
            Badge.INVALID,
            "The newest result, " + name + ", cannot be used. Repeat its run, or delete it."));
    return new TrendAnswer(all, rows);
  }

  /** The display name of a test, or its machine-readable name if it is no longer measured. */
  String nameOf(TrendSeries series) {
    return rows.stream()
        .filter(row -> row.bed().equals(series.bed()))
        .filter(row -> row.series().get(0).row().equals(series.row()))
        .findFirst()
        .map(TrendRow::fullName)
        .orElse(series.bed().qualified(series.row()));
  }

  /** Metrics whose loss an earlier remark dates are not among the parts. */
  private static String behind(List<TrendFinding> parts, List<TrendRow> all, boolean afterLoss) {
    return "On %s, %s were %sworse than the reference: %s."
        .formatted(
            DAY.format(parts.get(0).startedAt()),
            subject(parts, all),
            afterLoss ? "also " : "",
            by(parts));
  }

  private static String text(List<TrendFinding> parts, List<TrendRow> all) {
    TrendFinding first = parts.get(0);
    String since = "Since " + DAY.format(first.startedAt()) + ", ";
    String how = first.worse() ? "worse" : "better";
    String what = since + subject(parts, all);
    String by = ": " + by(parts) + ".";
    if (first.badge() == Badge.WAIT) {
      int missing =
          TrendChange.POINTS_TO_CONFIRM
              - parts.stream().mapToInt(TrendFinding::pointsAfter).min().orElseThrow();
      String more = Units.count(missing, "more result");
      return what + " may be " + how + by + " " + more + " needed to confirm. " + began(parts);
    }
    String still =
        switch (first.badge()) {
          case NOT_RECOVERED -> ", but not back to their earlier best";
          case ACCEPTED -> ", which was accepted";
          default -> "";
        };
    return what + " are " + how + still + by + " " + began(parts) + events(parts);
  }

  /** The sentence that says when the change began. */
  static String began(List<TrendFinding> parts) {
    return WindowText.sentence(
        parts.stream()
            .map(part -> part.series().window(part.index()))
            .reduce(ChangeWindow::within)
            .orElseThrow());
  }

  /** Names the changed tests, such as {@code all writes} or {@code 2 of 7 tests}. */
  private static String subject(List<TrendFinding> parts, List<TrendRow> rows) {
    TestBed bed = parts.get(0).row().bed();
    List<TrendRow> all =
        rows.stream().filter(row -> row.bed().setup().equals(bed.setup())).toList();
    Set<TrendRow> changed =
        parts.stream().map(TrendFinding::row).collect(Collectors.toCollection(LinkedHashSet::new));
    if (changed.size() == 1) {
      return changed.iterator().next().fullName();
    }
    Set<String> operations =
        changed.stream().map(TrendAnswer::operation).collect(Collectors.toSet());
    boolean whole =
        all.stream().filter(row -> operations.contains(operation(row))).allMatch(changed::contains);
    if (whole && operations.size() == 1) {
      return bed.qualified("all " + operations.iterator().next());
    }
    return bed.qualified(
        changed.size() == all.size()
            ? "all " + all.size() + " tests"
            : changed.size() + " of " + all.size() + " tests");
  }

  private static String operation(TrendRow row) {
    return RowWords.operation(unmeasured(row.series().get(0)));
  }

  /** The size of the change in each metric, such as {@code requests/s -20 to -21%}. */
  private static String by(List<TrendFinding> parts) {
    return Groups.by(parts, part -> MetricNames.of(part.series().metric())).entrySet().stream()
        .map(metric -> metric.getKey() + " " + range(metric.getValue()))
        .collect(Collectors.joining(", "));
  }

  private static String range(List<TrendFinding> parts) {
    Comparator<TrendFinding> bySize =
        Comparator.comparingDouble(part -> Math.abs(part.changePct()));
    TrendFinding smallest = Collections.min(parts, bySize);
    TrendFinding largest = Collections.max(parts, bySize);
    String least = Units.signed(smallest.changePct(), smallest.decimals());
    String most = Units.signed(largest.changePct(), largest.decimals());
    return (least.equals(most) ? most : least + " to " + most) + "%";
  }

  private static String events(List<TrendFinding> parts) {
    String events =
        parts.stream()
            .flatMap(
                part ->
                    part.series().latestConfirmed().stream()
                        .flatMap(change -> part.series().eventsNear(change).stream()))
            .map(TrendEvent::text)
            .distinct()
            .collect(Collectors.joining("; "));
    return events.isEmpty() ? "" : " At about the same time: " + events + ".";
  }

  private static List<TrendRow> rows(Trend trend) {
    List<TrendSeries> current = trend.series().stream().filter(TrendSeries::current).toList();
    return Groups.by(current, TrendSeries::bed).entrySet().stream()
        .flatMap(bed -> rows(bed.getKey(), bed.getValue(), quota(trend, bed.getKey())))
        .toList();
  }

  private static Optional<MemberCpus> quota(Trend trend, TestBed bed) {
    TestBed alone = new TestBed(bed.profile(), bed.where(), OptionalInt.empty(), "");
    return trend.results().stream()
        .filter(result -> TestBed.of(result).equals(alone))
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
    if (current.stream().anyMatch(series -> MetricNames.isCapacity(series.metric()))) {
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

  private static ScenarioResult unmeasured(TrendSeries series) {
    return ScenarioResult.withoutRuns(series.scenario());
  }
}
