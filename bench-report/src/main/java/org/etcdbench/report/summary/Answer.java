package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.digits.Amounts;
import org.etcdbench.report.digits.Decimals;
import org.etcdbench.report.metric.Metric;

/** Says all tests in a sentence: what another value costs, or how much a cluster takes. */
final class Answer {
  /** Of more values only the last is told: the table has them all. */
  private static final int MOST_STEPS = 2;

  /** More tests at the same rate are summarized instead of listed. */
  private static final int MOST_LISTED = 2;

  private static final double PERCENT = 100;

  private final ComparedKey key;
  private final List<String> values;
  private final String members;
  private final String latencyName;
  private final List<TestRow> tests;

  /**
   * Of some tests.
   *
   * @param members how many the cluster has; empty where that varies or is not known
   */
  Answer(
      ComparedKey key, List<String> values, String members, Metric latency, List<TestRow> tests) {
    this.key = key;
    this.values = List.copyOf(values);
    this.members = members.isEmpty() ? "The cluster" : members;
    this.latencyName = latency.name().replace("latency.", "");
    this.tests = List.copyOf(tests);
  }

  /** The answer; empty where no figures can be used. */
  String text() {
    if (byRate()) {
      return rates();
    }
    List<String> others = values.subList(Math.min(1, values.size()), values.size());
    List<String> steps =
        others.stream()
            .skip(Math.max(0, others.size() - MOST_STEPS))
            .flatMap(value -> step(value).stream())
            .toList();
    if (steps.isEmpty()) {
      return sameRate().orElseGet(this::alone);
    }
    // events have nothing to be compared with where the base has no watchers
    String besides =
        Times.sentence(
            tests.stream()
                .filter(test -> !test.times().isEmpty() && test.of(values.get(0)).isEmpty())
                .toList());
    return (String.join(" ", steps) + " " + besides).strip();
  }

  private boolean byRate() {
    return key.ofScenario().filter(ScenarioKey.RATE::equals).isPresent();
  }

  /** What another value than the base changes. */
  private Optional<String> step(String value) {
    List<String> parts = new ArrayList<>();
    changes(value, tests, Answer::kind)
        .forEach(
            (what, of) -> {
              if (both(of)) {
                changes(value, tests, Answer::operation)
                    .forEach(
                        (finer, each) -> {
                          if (finer.endsWith(what)) {
                            parts.add(finer + " is " + extent(each));
                          }
                        });
              } else {
                parts.add(what + " is " + extent(of));
              }
            });
    return parts.isEmpty()
        ? Optional.empty()
        : Optional.of(with(value) + ", " + Title.listed(parts) + ".");
  }

  private Map<String, List<Change>> changes(
      String value, List<TestRow> of, Function<TestRow, String> name) {
    Map<String, List<Change>> changes = new LinkedHashMap<>();
    for (TestRow test : of) {
      String what =
          name.apply(test) + (test.open() ? " latency (" + latencyName + ")" : " throughput");
      test.of(value)
          .filter(figures -> usablePair(test, figures))
          .map(test::telling)
          .filter(change -> change.kind() != Change.Kind.UNKNOWN)
          .ifPresent(change -> changes.computeIfAbsent(what, w -> new ArrayList<>()).add(change));
    }
    return changes;
  }

  /** Whether some are lower and others higher, so that one range says little. */
  private static boolean both(List<Change> changes) {
    List<Change> told = told(changes);
    return !told.isEmpty() && told.get(0).ratio() < 1 && told.get(told.size() - 1).ratio() > 1;
  }

  /** Those that a sentence speaks of, the lowest first. */
  private static List<Change> told(List<Change> changes) {
    return changes.stream()
        .filter(change -> change.significant() || change.kind() == Change.Kind.PRELIMINARY)
        .sorted(Comparator.comparingDouble(Change::ratio))
        .toList();
  }

  /** {@code linearizable read}. */
  private static String operation(TestRow test) {
    return test.operation().toLowerCase(Locale.ROOT).replaceFirst("s (?:of|by|at|while) .*|s$", "");
  }

  private boolean usablePair(TestRow test, Figures other) {
    return other.usable() && test.of(values.get(0)).filter(Figures::usable).isPresent();
  }

  private static String kind(TestRow test) {
    return operation(test).replaceFirst("^(?:linearizable|serializable) ", "");
  }

  private String with(String value) {
    if (Title.counts(key)) {
      return "With " + value + " " + key.label();
    }
    return key instanceof ComparedKey.OfResult
        ? "In " + value
        : "With " + key.label().replace('_', ' ') + " " + value;
  }

  /** How far changes reach: {@code 58-60% lower}; in how many tests, unless in all. */
  private static String extent(List<Change> changes) {
    List<Change> told = told(changes);
    if (told.isEmpty()) {
      return "not significantly different";
    }
    double least = told.get(0).ratio();
    double most = told.get(told.size() - 1).ratio();
    boolean rough = told.stream().anyMatch(change -> change.kind() == Change.Kind.PRELIMINARY);
    String which =
        told.size() == changes.size()
            ? ""
            : " in " + told.size() + " of " + Decimals.count(changes.size(), "test");
    if (least < 1 && most > 1) {
      return "between " + one(least) + " and " + one(most) + which;
    }
    return (rough ? "about " : "")
        + (most <= 1 ? range(most, least) + " lower" : range(least, most) + " higher")
        + which;
  }

  private static String one(double ratio) {
    return percent(ratio) + "% " + (ratio < 1 ? "lower" : "higher");
  }

  private static String range(double nearer, double farther) {
    String from = percent(nearer);
    String to = percent(farther);
    return (from.equals(to) ? from : from + "-" + to) + "%";
  }

  private static String percent(double ratio) {
    return Decimals.format(Math.abs(ratio - 1) * PERCENT, 0);
  }

  /** The highest rate of each test that the cluster kept up with, and one that was too much. */
  private String rates() {
    List<String> kept = new ArrayList<>();
    List<String> tooMuch = new ArrayList<>();
    tests.stream()
        .filter(test -> !test.part())
        .forEach(test -> rates(test, test.figures(), kept, tooMuch));
    return keepsUp(kept, tooMuch);
  }

  private void rates(TestRow test, List<Figures> figures, List<String> kept, List<String> tooMuch) {
    String what = " " + requestsPerSecond(test);
    figures.stream()
        .filter(Figures::keptUp)
        .max(Comparator.comparingDouble(Figures::offeredPerSec))
        .ifPresent(most -> kept.add(Amounts.number(most.offeredPerSec()) + what + latency(most)));
    figures.stream()
        .filter(Figures::fellBehind)
        .min(Comparator.comparingDouble(Figures::offeredPerSec))
        .ifPresent(least -> tooMuch.add(Amounts.number(least.offeredPerSec()) + what));
  }

  /**
   * Such as {@code writes/s}, with whatever distinguishes the test from others of its operation.
   */
  private String requestsPerSecond(TestRow test) {
    List<TestRow> alike =
        tests.stream().filter(other -> other.operation().equals(test.operation())).toList();
    boolean byTarget = alike.stream().map(TestRow::target).distinct().count() > 1;
    String requests =
        RowWords.perSecond((byTarget ? test.name() : test.operation()).toLowerCase(Locale.ROOT));
    boolean byLoad = byRate() && alike.stream().map(TestRow::load).distinct().count() > 1;
    return requests + (byLoad && !test.load().isEmpty() ? " with " + test.load() : "");
  }

  /** One sentence for several tests that all sustained the same rate, as a gentle run's do. */
  private Optional<String> sameRate() {
    List<Figures> all = tests.stream().flatMap(test -> test.figures().stream()).toList();
    boolean plain =
        tests.stream().allMatch(test -> test.open() && test.times().isEmpty())
            && all.stream().allMatch(one -> one.keptUp() && one.phases().isEmpty())
            && all.stream().map(one -> Amounts.number(one.offeredPerSec())).distinct().count() == 1;
    if (!plain || tests.size() <= MOST_LISTED) {
      return Optional.empty();
    }
    String worst =
        all.stream().mapToDouble(Figures::latencyMs).max().stream()
            .filter(Double::isFinite)
            .mapToObj(
                ms -> " The highest " + latencyName + " latency was " + Amounts.time(ms) + ".")
            .findFirst()
            .orElse("");
    return Optional.of(
        members
            + " kept up with "
            + Amounts.number(all.get(0).offeredPerSec())
            + " requests/s in all "
            + tests.size()
            + " tests."
            + worst);
  }

  private String keepsUp(List<String> kept, List<String> tooMuch) {
    String not = tooMuch.isEmpty() ? "" : "but not with " + Title.listed(tooMuch);
    if (kept.isEmpty()) {
      return not.isEmpty() ? "" : members + " did not keep up with " + Title.listed(tooMuch) + ".";
    }
    return members
        + " kept up with "
        + Title.listed(kept)
        + (not.isEmpty() ? "" : ", " + not)
        + ".";
  }

  private String latency(Figures figures) {
    return Double.isFinite(figures.latencyMs())
        ? " (" + latencyName + " " + Amounts.time(figures.latencyMs()) + ")"
        : "";
  }

  /** Of tests that nothing is compared with. */
  private String alone() {
    List<String> kept = new ArrayList<>();
    List<String> tooMuch = new ArrayList<>();
    tests.stream()
        .filter(test -> test.open() && test.times().isEmpty())
        .forEach(
            test ->
                test.figures()
                    .forEach(
                        one ->
                            rates(
                                test,
                                one.phases().isEmpty() || !(one.usable() || one.fellBehind())
                                    ? List.of(one)
                                    : one.phases(),
                                kept,
                                tooMuch)));
    List<String> most = most();
    List<TestRow> timed = tests.stream().filter(test -> !test.times().isEmpty()).toList();
    return Stream.of(
            Times.sentence(timed),
            most.isEmpty() ? "" : members + " handled up to " + Title.listed(most) + ".",
            kept.isEmpty() && tooMuch.isEmpty() ? "" : keepsUp(kept, tooMuch))
        .filter(sentence -> !sentence.isEmpty())
        .collect(Collectors.joining(" "));
  }

  /** The highest throughput of each operation under closed loads. */
  private List<String> most() {
    Map<String, List<TestRow>> byOperation =
        tests.stream()
            .filter(test -> !test.open())
            .collect(
                Collectors.groupingBy(TestRow::operation, LinkedHashMap::new, Collectors.toList()));
    List<String> most = new ArrayList<>();
    byOperation.forEach(
        (operation, of) ->
            of.stream()
                .flatMap(test -> test.figures().stream())
                .filter(one -> one.usable() && Double.isFinite(one.perSec()))
                .max(Comparator.comparingDouble(Figures::perSec))
                .ifPresent(
                    best ->
                        most.add(
                            Amounts.number(best.perSec())
                                + " "
                                + RowWords.perSecond(operation.toLowerCase(Locale.ROOT))
                                + latency(best))));
    return most;
  }

  /** How sure the answer is; empty where nothing says it. */
  String certainty() {
    if (byRate()) {
      return "";
    }
    List<Change> changes =
        tests.stream()
            .flatMap(test -> test.figures().stream().filter(Figures::usable).map(test::telling))
            .filter(Change::significant)
            .toList();
    if (!changes.isEmpty()) {
      double low = changes.stream().mapToDouble(Change::low).min().orElse(Double.NaN);
      double high = changes.stream().mapToDouble(Change::high).max().orElse(Double.NaN);
      String intervals = changes.size() == 1 ? "interval: " : "intervals: ";
      return "95% confidence "
          + intervals
          + Amounts.change(low)
          + " to "
          + Amounts.change(high)
          + ".";
    }
    // NaN if a test has a single run
    double worstPct =
        tests.stream()
            .filter(test -> !test.open())
            .flatMap(test -> test.figures().stream())
            .filter(Figures::usable)
            .mapToDouble(Figures::perSecErrorPct)
            .max()
            .orElse(Double.NaN);
    if (values.size() > 1 || Double.isNaN(worstPct)) {
      return "";
    }
    return worstPct > PERCENT
        ? "Runs vary too much to estimate throughput (95% confidence: more than \u00b1100%)."
        : "Throughput is accurate to \u00b1" + Amounts.error(worstPct) + " (95% confidence).";
  }
}
