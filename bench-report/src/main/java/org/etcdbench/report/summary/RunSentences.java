package org.etcdbench.report.summary;

import static org.etcdbench.core.util.Units.PERCENT;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.metric.Metrics;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.Texts;

/** Describes the load that a cluster handled, for results without a {@link Headline}. */
final class RunSentences {
  /** Above this number, tests at the same rate are summarized instead of listed. */
  private static final int MAX_LISTED = 2;

  private final ComparedKey key;
  private final String members;
  private final String latencyName;
  private final List<TestRow> tests;
  private final SetMultimap<String, String> targetsByOperation = HashMultimap.create();
  private final SetMultimap<String, String> loadsByOperation = HashMultimap.create();
  private final boolean detailsDiffer;

  /** The key figures that are throughputs. */
  private final List<KeyFigure> throughputs = new ArrayList<>();

  /** Their rows in the table. */
  private final Set<Figures> throughputRows = new HashSet<>();

  /** The figures of tests with one client. */
  private final Set<Figures> singleClient = new HashSet<>();

  /** The phases whose rate changes, by label. */
  private final Map<String, Phase> ramps = new HashMap<>();

  RunSentences(Comparison comparison, Metric latency, List<KeyFigure> figures, TestRows rows) {
    this.key = comparison.key();
    this.members = Title.members(comparison).isEmpty() ? "The cluster" : Title.members(comparison);
    this.latencyName = latency.name().replace("latency.", "");
    this.tests =
        KeyFigures.headlineGroups(comparison)
            .filter(group -> !ImportedChecks.judge(group))
            .map(rows::of)
            .toList();
    for (TestRow test : tests) {
      targetsByOperation.put(test.operation(), test.target());
      loadsByOperation.put(test.operation(), test.load());
    }
    this.detailsDiffer = Groups.differ(tests, TestRow::details);
    for (KeyFigure figure : figures) {
      KeyFigure.Source source = figure.source();
      if (source.base() == null && source.metric().equals(Metrics.QPS)) {
        throughputs.add(figure);
        throughputRows.add(rows.of(figure).of(source.row().value()).orElseThrow());
      }
    }
    for (Comparison.Group group : comparison.groups()) {
      for (int i = 0; i < group.rows().size(); i++) {
        Comparison.Row row = group.rows().get(i);
        if (row.result().clients().equals(OptionalInt.of(1))) {
          singleClient.add(rows.of(group).figures().get(i));
        }
        ramps.putAll(TestRows.phasesByLabel(row.result()));
      }
    }
    ramps.values().removeIf(phase -> phase.fromPerSec() == phase.toPerSec());
  }

  /** The answer; empty if no figures are usable. */
  String text() {
    return byRate() ? rates() : sameRate().orElseGet(this::alone);
  }

  private boolean byRate() {
    return key.ofScenario().filter(ScenarioKey.RATE::equals).isPresent();
  }

  /** Names each test's highest sustained rate and its lowest rate that was not sustained. */
  private String rates() {
    List<String> kept = new ArrayList<>();
    List<String> notSustained = new ArrayList<>();
    tests.stream()
        .filter(test -> !test.part())
        .forEach(test -> rates(test, test.figures(), kept, notSustained));
    return keepsUp(members, kept, notSustained);
  }

  private void rates(
      TestRow test, List<Figures> figures, List<String> kept, List<String> notSustained) {
    String what = " " + requestsPerSecond(test);
    figures.stream()
        .filter(Figures::keptUp)
        .max(Comparator.comparingDouble(Figures::offeredPerSec))
        .ifPresent(
            most -> kept.add(Units.number(most.offeredPerSec()) + what + remarks(test, most)));
    figures.stream()
        .filter(Figures::fellBehind)
        .min(Comparator.comparingDouble(Figures::offeredPerSec))
        .ifPresent(
            least -> notSustained.add(excessiveRate(least) + what + inParentheses(variant(test))));
  }

  /** A cluster that falls behind a ramp may well sustain its mean rate. */
  private String excessiveRate(Figures figures) {
    Phase ramp = ramps.get(figures.value());
    return ramp == null
        ? Units.number(figures.offeredPerSec())
        : "a ramp from " + Units.number(ramp.fromPerSec()) + " to " + Units.number(ramp.toPerSec());
  }

  /**
   * Such as {@code writes/s}, with whatever distinguishes the test from others of its operation.
   */
  private String requestsPerSecond(TestRow test) {
    boolean byTarget = targetsByOperation.get(test.operation()).size() > 1;
    String requests =
        RowWords.perSecond(RowWords.uncapitalized(byTarget ? test.name() : test.operation()));
    boolean byLoad = byRate() && loadsByOperation.get(test.operation()).size() > 1;
    return requests + (byLoad && !test.load().isEmpty() ? " with " + test.load() : "");
  }

  /** One sentence for several tests that all sustained the same rate, as a gentle run's do. */
  private Optional<String> sameRate() {
    List<Figures> all = tests.stream().flatMap(test -> test.figures().stream()).toList();
    boolean plain =
        tests.stream().allMatch(test -> test.open() && test.times().isEmpty())
            && all.stream().allMatch(one -> one.keptUp() && one.phases().isEmpty())
            && all.stream().map(one -> Units.number(one.offeredPerSec())).distinct().count() == 1;
    if (!plain || tests.size() <= MAX_LISTED) {
      return Optional.empty();
    }
    String label = throttled(all);
    String worst =
        all.stream().mapToDouble(Figures::latencyMs).max().stream()
            .filter(Double::isFinite)
            .mapToObj(
                ms ->
                    " The highest " + latencyName + " latency was " + Units.time(ms) + label + ".")
            .findFirst()
            .orElse("");
    return Optional.of(
        members
            + " kept up with "
            + Units.number(all.get(0).offeredPerSec())
            + " requests/s in all "
            + tests.size()
            + " tests."
            + worst);
  }

  private String keepsUp(String subject, List<String> kept, List<String> notSustained) {
    String not = notSustained.isEmpty() ? "" : "but not with " + Words.list(notSustained);
    if (kept.isEmpty()) {
      return not.isEmpty()
          ? ""
          : subject + " did not keep up with " + Words.list(notSustained) + ".";
    }
    return subject + " kept up with " + Words.list(kept) + (not.isEmpty() ? "" : ", " + not) + ".";
  }

  /** The variant and the latency of a figure, such as {@code (tuned, p99 4 ms)}; may be empty. */
  private String remarks(TestRow test, Figures figures) {
    String latency =
        Double.isFinite(figures.latencyMs())
            ? latencyName + " " + Units.time(figures.latencyMs()) + throttled(List.of(figures))
            : "";
    return inParentheses(Texts.join(", ", variant(test), latency));
  }

  /** The settings that tell a test from the others, such as its variant; may be empty. */
  private String variant(TestRow test) {
    return detailsDiffer ? test.details() : "";
  }

  static String inParentheses(String text) {
    return text.isEmpty() ? "" : " (" + text + ")";
  }

  private static String throttled(List<Figures> figures) {
    return figures.stream().anyMatch(Figures::throttled) ? ", throttled" : "";
  }

  /** Describes tests that are not compared, with separate sentences for each value. */
  private String alone() {
    List<TestRow> timed = tests.stream().filter(test -> !test.times().isEmpty()).toList();
    List<Rate> all =
        tests.stream()
            .flatMap(test -> test.figures().stream().map(one -> new Rate(test, one)))
            .toList();
    Map<String, List<Rate>> byValue = Groups.by(all, rate -> rate.figures().value());
    List<String> sentences = new ArrayList<>(List.of(DurationSentence.sentence(timed)));
    List<String> troubled = new ArrayList<>();
    byValue.forEach(
        (value, rates) -> {
          String subject = byValue.size() == 1 ? members : subject(value);
          String text = Texts.join(" ", handled(subject, rates), sustained(subject, rates));
          if (byValue.size() == 1 || rates.stream().anyMatch(rate -> rate.figures().usable())) {
            sentences.add(text);
          } else {
            troubled.add(text.isEmpty() ? subject + " had no valid measurement." : text);
          }
        });
    if (troubled.size() < byValue.size()
        || all.stream().anyMatch(rate -> rate.figures().fellBehind())) {
      // good news about one side must not be read as the answer of a comparison
      sentences.addAll(0, troubled);
    }
    return Texts.join(" ", sentences.toArray(String[]::new));
  }

  private String subject(String value) {
    if (value.isEmpty()) {
      return members;
    }
    String named = Title.named(key, value);
    return key.ofScenario().filter(ScenarioKey.MEMBERS::equals).isPresent()
        ? named
        : members + " (" + named + ")";
  }

  /** Lists the fixed rates that the cluster did and did not sustain. */
  private String sustained(String subject, List<Rate> measured) {
    List<String> kept = new ArrayList<>();
    List<String> notSustained = new ArrayList<>();
    for (Rate rate : measured) {
      Figures one = rate.figures();
      if (rate.test().open() && rate.test().times().isEmpty()) {
        boolean whole = one.phases().isEmpty() || !(one.usable() || one.fellBehind());
        rates(rate.test(), whole ? List.of(one) : one.phases(), kept, notSustained);
      }
    }
    return keepsUp(subject, kept, notSustained);
  }

  private record Rate(TestRow test, Figures figures) {}

  /** The throughput of each operation under closed loads: its key figure, or else its highest. */
  private String handled(String subject, List<Rate> measured) {
    List<Rate> closed = measured.stream().filter(rate -> !rate.test().open()).toList();
    List<Rate> all =
        closed.stream()
            .filter(rate -> rate.figures().usable() && Double.isFinite(rate.figures().perSec()))
            .toList();
    List<Rate> keys = all.stream().filter(rate -> throughputRows.contains(rate.figures())).toList();
    Map<String, Rate> shown = highest(keys.isEmpty() ? all : keys);
    // one client waits for each response, so its rate shows latency and not a limit of the cluster
    List<String> single = texts(shown, singleClient::contains);
    List<String> concurrent = texts(shown, Predicate.not(singleClient::contains));
    boolean highest = all.size() == closed.size() && shown.equals(highest(all));
    List<String> clauses = new ArrayList<>();
    if (!concurrent.isEmpty()) {
      clauses.add((highest ? "handled up to " : "handled ") + Words.list(concurrent));
    }
    if (!single.isEmpty()) {
      clauses.add("served a single client at " + Words.list(single));
    }
    return clauses.isEmpty() ? "" : subject + " " + String.join(", and ", clauses) + ".";
  }

  private List<String> texts(Map<String, Rate> rates, Predicate<Figures> which) {
    return rates.values().stream()
        .filter(rate -> which.test(rate.figures()))
        .map(
            rate ->
                Units.number(rate.figures().perSec())
                    + " "
                    + RowWords.perSecond(RowWords.uncapitalized(rate.test().operation()))
                    + remarks(rate.test(), rate.figures()))
        .toList();
  }

  private static Map<String, Rate> highest(List<Rate> rates) {
    return rates.stream()
        .collect(
            Collectors.toMap(
                rate -> rate.test().operation(),
                rate -> rate,
                BinaryOperator.maxBy(Comparator.comparingDouble(rate -> rate.figures().perSec())),
                LinkedHashMap::new));
  }

  /** States the margin of error of the throughput; empty if it is unknown. */
  String certainty() {
    // NaN if a test has a single run
    double worstPct =
        throughputs.stream()
            .mapToDouble(figure -> figure.halfWidthPct().orElse(Double.NaN))
            .max()
            .orElse(Double.NaN);
    if (Double.isNaN(worstPct)) {
      return "";
    }
    return worstPct > PERCENT
        ? "Runs vary too much to estimate throughput (95% confidence: more than \u00b1100%)."
        : "Throughput is accurate to \u00b1" + Units.error(worstPct) + " (95% confidence).";
  }
}
