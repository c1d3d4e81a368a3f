package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.digits.Amounts;
import org.etcdbench.report.metric.Metric;

/** Says in a sentence how much load a cluster took, for results without a {@link Headline}. */
final class Answer {
  /** More tests at the same rate are summarized instead of listed. */
  private static final int MOST_LISTED = 2;

  private static final double PERCENT = 100;

  private final ComparedKey key;
  private final String members;
  private final String latencyName;
  private final List<TestRow> tests;
  private final Map<KeyFigure, Figures> throughputs;

  /**
   * Of some tests.
   *
   * @param members how many the cluster has; empty where that varies or is not known
   * @param throughputs the key figures that are throughputs, with their rows of the table
   */
  Answer(
      ComparedKey key,
      String members,
      Metric latency,
      List<TestRow> tests,
      Map<KeyFigure, Figures> throughputs) {
    this.key = key;
    this.members = members.isEmpty() ? "The cluster" : members;
    this.latencyName = latency.name().replace("latency.", "");
    this.tests = List.copyOf(tests);
    this.throughputs = Map.copyOf(throughputs);
  }

  /** The answer; empty where no figures can be used. */
  String text() {
    return byRate() ? rates() : sameRate().orElseGet(this::alone);
  }

  private boolean byRate() {
    return key.ofScenario().filter(ScenarioKey.RATE::equals).isPresent();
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
        .ifPresent(
            most -> kept.add(Amounts.number(most.offeredPerSec()) + what + latency(test, most)));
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
    String label = tests.stream().map(Answer::throttled).max(Comparator.naturalOrder()).orElse("");
    String worst =
        all.stream().mapToDouble(Figures::latencyMs).max().stream()
            .filter(Double::isFinite)
            .mapToObj(
                ms ->
                    " The highest "
                        + latencyName
                        + " latency was "
                        + Amounts.time(ms)
                        + label
                        + ".")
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

  private String latency(TestRow test, Figures figures) {
    return Double.isFinite(figures.latencyMs())
        ? " (" + latencyName + " " + Amounts.time(figures.latencyMs()) + throttled(test) + ")"
        : "";
  }

  private static String throttled(TestRow test) {
    return test.marks().contains(Mark.THROTTLED) ? ", throttled" : "";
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

    List<TestRow> timed = tests.stream().filter(test -> !test.times().isEmpty()).toList();
    return Stream.of(
            Times.sentence(timed),
            handled(),
            kept.isEmpty() && tooMuch.isEmpty() ? "" : keepsUp(kept, tooMuch))
        .filter(sentence -> !sentence.isEmpty())
        .collect(Collectors.joining(" "));
  }

  private record Rate(TestRow test, Figures figures) {}

  /** The throughput of each operation under closed loads: its key figure, or else its highest. */
  private String handled() {
    List<Rate> all =
        tests.stream()
            .filter(test -> !test.open())
            .flatMap(test -> test.figures().stream().map(one -> new Rate(test, one)))
            .filter(rate -> rate.figures().usable() && Double.isFinite(rate.figures().perSec()))
            .toList();
    List<Rate> keys =
        all.stream().filter(rate -> throughputs.containsValue(rate.figures())).toList();
    Map<String, Rate> shown = highest(keys.isEmpty() ? all : keys);
    List<String> parts =
        shown.values().stream()
            .map(
                rate ->
                    Amounts.number(rate.figures().perSec())
                        + " "
                        + RowWords.perSecond(rate.test().operation().toLowerCase(Locale.ROOT))
                        + latency(rate.test(), rate.figures()))
            .toList();
    String verb = shown.equals(highest(all)) ? " handled up to " : " handled ";
    return parts.isEmpty() ? "" : members + verb + Title.listed(parts) + ".";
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

  /** How sure the answer is; empty where nothing says it. */
  String certainty() {
    // NaN if a test has a single run
    double worstPct =
        throughputs.keySet().stream()
            .mapToDouble(figure -> figure.halfWidthPct().orElse(Double.NaN))
            .max()
            .orElse(Double.NaN);
    if (Double.isNaN(worstPct)) {
      return "";
    }
    return worstPct > PERCENT
        ? "Runs vary too much to estimate throughput (95% confidence: more than \u00b1100%)."
        : "Throughput is accurate to \u00b1" + Amounts.error(worstPct) + " (95% confidence).";
  }
}
