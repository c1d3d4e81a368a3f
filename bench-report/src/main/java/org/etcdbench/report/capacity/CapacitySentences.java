package org.etcdbench.report.capacity;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.etcdbench.core.result.CapacityEstimate;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.CapacityTrial;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.Call;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.capacity.CapacityAnswer.Standing;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.summary.Mark;
import org.etcdbench.report.summary.Standings;
import org.etcdbench.report.util.StoredTexts;

/** Builds the sentences of a capacity answer. */
record CapacitySentences(CapacityAnswer answer) {
  private static final int SECONDS_PER_MINUTE = 60;

  /** Random variation of a one-second reference load stays below this factor. */
  private static final double NOTABLE_SPEED_FACTOR = 1.1;

  /** The time at which simulated API servers first compact and list. */
  private static final double FIRST_COMPACTION_SECONDS = 150;

  private static final double P99_ALLOWED_LATE_PCT = 1;

  String headline() {
    CapacityResult first = answer.searches().get(0);
    if (first.asked().isPresent()) {
      return asked(first.asked().get());
    }
    if (isUndecidedEstimate()) {
      return nodes().orElse("") + range(answer.estimate().orElseThrow());
    }
    return nodes().orElse("")
        + capacity()
        + answer
            .planningPerSec()
            .map(perSec -> " Plan for up to " + Units.number(perSec) + "/s.")
            .orElse("");
  }

  /**
   * Converts the capacity to Kubernetes nodes. The mix's weights are the request rates for its node
   * count, and a search scales them equally.
   */
  private Optional<String> nodes() {
    Scenario test = answer.searches().get(0).scenario();
    return test.apiServers()
        .map(ApiServers::nodes)
        .map(
            nodes ->
                nodes / test.mixed().orElseThrow().calls().stream().mapToDouble(Call::weight).sum())
        .flatMap(nodesPerRate -> plannedNodes(nodesPerRate).or(() -> uncertainNodes(nodesPerRate)));
  }

  private Optional<String> plannedNodes(double nodesPerRate) {
    return answer
        .planningPerSec()
        .or(answer::holds)
        .map(perSec -> twoDigits(perSec * nodesPerRate))
        .map(
            nodes ->
                "The request rate is enough for "
                    + (answer.estimate().isEmpty() ? "at least " : "about ")
                    + Units.number(nodes)
                    + " nodes; check their data, lists and compaction with 'run -p nodes="
                    + nodes
                    + "'. ");
  }

  private Optional<String> uncertainNodes(double nodesPerRate) {
    return answer
        .estimate()
        .map(
            estimate ->
                "The request rate is enough for between "
                    + Units.number(twoDigits(estimate.lowPerSec() * nodesPerRate))
                    + " and "
                    + Units.number(twoDigits(estimate.highPerSec() * nodesPerRate))
                    + " nodes in a rollout. ");
  }

  /** Rounds down to two significant digits. */
  private static long twoDigits(double nodes) {
    return new BigDecimal(nodes).round(new MathContext(2, RoundingMode.DOWN)).longValue();
  }

  private boolean isUndecidedEstimate() {
    return answer.standing() == Standing.UNDECIDED && answer.estimate().isPresent();
  }

  /** Omits the estimate itself, which would claim more than the trials show. */
  private String range(CapacityEstimate estimate) {
    return Units.count(answer.members(), "member")
        + (answer.holds().isPresent() ? " can" : " may")
        + " sustain between "
        + Units.number(estimate.lowPerSec())
        + " and "
        + rateWithinTargets(estimate.highPerSec())
        + (isFitted() ? " (90% interval)" : "")
        + answer
            .planningPerSec()
            .map(perSec -> ", so plan for up to " + Units.number(perSec) + "/s.")
            .orElse(", but no tested rate was shown to pass.");
  }

  private boolean isFitted() {
    return answer.searches().get(0).estimate() != null;
  }

  private String capacity() {
    String subject = Units.count(answer.members(), "member");
    Optional<CapacityEstimate> estimate = answer.estimate();
    if (estimate.isPresent()) {
      return subject
          + " can sustain about "
          + rateWithinTargets(estimate.get().perSec())
          + (isFitted() ? " (90% interval: " : " (range: ")
          + Units.number(estimate.get().lowPerSec())
          + " to "
          + Units.number(estimate.get().highPerSec())
          + ").";
    }
    return answer
        .holds()
        .map(perSec -> subject + " sustained at least " + rateWithinTargets(perSec) + ".")
        .or(
            () ->
                answer
                    .fails()
                    .map(
                        perSec ->
                            subject
                                + " did not meet "
                                + targets()
                                + " even at "
                                + rate(perSec)
                                + answer.values().map(" with "::concat).orElse("")
                                + "."))
        .orElse(
            "No tested rate was shown to meet "
                + targets()
                + " with "
                + subject
                + " ("
                + answer.test()
                + answer.values().map(", "::concat).orElse("")
                + ").");
  }

  private String rate(double perSec) {
    return Units.number(perSec) + " " + RowWords.perSecond(answer.test());
  }

  private String rateWithinTargets(double perSec) {
    return rate(perSec)
        + " with "
        + answer.values().map(size -> size + " and ").orElse("")
        + targets();
  }

  private String asked(double perSec) {
    String subject = Units.count(answer.members(), "member");
    String what = rateWithinTargets(perSec) + ".";
    return switch (answer.askedVerdict()) {
      case HOLDS -> subject + " sustained " + what;
      case FAILS -> subject + " did not sustain " + what;
      case UNDECIDED ->
          "There is not enough data to decide whether " + subject + " can sustain " + what;
    };
  }

  String targets() {
    boolean several = hasSeveralOperations();
    return answer.searches().get(0).targets().stream()
        .map(
            slo ->
                slo.only().filter(one -> several).map(one -> one.label() + " ").orElse("")
                    + slo.figure().label()
                    + limit(slo))
        .collect(Collectors.joining(" and "));
  }

  private static String limit(Slo slo) {
    String number = Units.trimmed(slo.limit(), 3);
    return switch (slo.figure()) {
      case QPS -> " > " + number;
      case ERRORS -> " < " + number + "%";
      default -> " < " + number + " ms";
    };
  }

  List<String> remarks() {
    List<CapacityResult> searches = answer.searches();
    CapacityResult last = searches.get(searches.size() - 1);
    List<String> remarks = new ArrayList<>();
    searches.stream()
        .map(CapacityResult::why)
        .filter(why -> !why.isEmpty())
        .forEach(why -> remarks.add(RowWords.capitalized(StoredTexts.clause(why) + ".")));
    Optional<String> tooTight = belowIdleLatency(last);
    if (tooTight.isPresent()) {
      remarks.add(tooTight.get());
      return remarks;
    }
    last.longestHeld().ifPresent(perSec -> remarks.add(held(last, perSec)));
    passedAboveTarget().ifPresent(remarks::add);
    List<CapacityEstimate> estimates = answer.estimates();
    if (estimates.size() > 1) {
      remarks.add(
          "This is the median of "
              + estimates.size()
              + " searches, which ranged from "
              + Units.number(estimates.get(0).perSec())
              + " to "
              + Units.number(estimates.get(estimates.size() - 1).perSec())
              + "/s.");
    }
    advice(last).ifPresent(remarks::add);
    speed(last).or(() -> steal(last)).ifPresent(remarks::add);
    housekeeping(last).ifPresent(remarks::add);
    if (answer.throttled()) {
      remarks.add(Mark.THROTTLED.explanation());
    }
    if (!answer.bottleneck().isEmpty()) {
      remarks.add("Bottleneck: " + StoredTexts.clause(answer.bottleneck()) + ".");
    }
    recovery(last).ifPresent(remarks::add);
    return remarks;
  }

  private Optional<String> advice(CapacityResult search) {
    if (search.asked().isPresent()) {
      return Optional.empty();
    }
    if (search.end() == CapacityResult.End.HIGHEST_ALLOWED) {
      return Optional.of("The search reached its maximum rate without finding the limit.");
    }
    return isUndecidedEstimate()
        ? Optional.of(
            "For a narrower range, search for longer, or relax the target if low rates miss it too.")
        : Optional.empty();
  }

  /** Explains the passing trial whose p99 is highest, if that is above its target. */
  private Optional<String> passedAboveTarget() {
    return answer.searches().stream()
        .flatMap(search -> search.trials().stream())
        .filter(trial -> trial.verdict() == TrialVerdict.HOLDS && trial.exclusion().isEmpty())
        .filter(trial -> trial.latePct() <= P99_ALLOWED_LATE_PCT && exceedsP99Target(trial))
        .max(Comparator.comparingDouble(trial -> trial.p99().orElseThrow()))
        .map(
            trial ->
                "A trial at "
                    + Units.number(trial.perSec())
                    + "/s passed despite a p99 of "
                    + Units.time(trial.p99().orElseThrow())
                    + ", because the share of late requests decides: "
                    + Units.percent(trial.latePct(), 2)
                    + " were counted as late, and the target allows 1%.");
  }

  private boolean exceedsP99Target(CapacityTrial trial) {
    return answer.targetsHeld().stream()
        .filter(slo -> slo.figure() == Slo.Figure.P99)
        .filter(slo -> slo.only().equals(trial.only()) || !hasSeveralOperations())
        .anyMatch(slo -> trial.p99().filter(ms -> ms > slo.limit()).isPresent());
  }

  private boolean hasSeveralOperations() {
    return answer.searches().get(0).scenario().operations().size() > 1;
  }

  /** A target that most requests miss even at the lowest rate has no bottleneck to report. */
  private Optional<String> belowIdleLatency(CapacityResult search) {
    return search.trials().stream()
        .filter(trial -> answer.standing() == Standing.NONE && search.asked().isEmpty())
        .min(Comparator.comparingDouble(CapacityTrial::perSec))
        .filter(
            trial ->
                search.targets().stream()
                    .filter(slo -> trial.only().isEmpty() || slo.only().equals(trial.only()))
                    .filter(slo -> slo.figure() != Slo.Figure.ERRORS)
                    .anyMatch(slo -> trial.p50().filter(ms -> ms > slo.limit()).isPresent()))
        .flatMap(CapacityTrial::p50)
        .map(
            ms ->
                "Even the median latency at that rate was "
                    + Units.time(ms)
                    + ", so relax the target.");
  }

  private static Optional<String> housekeeping(CapacityResult search) {
    boolean leftOut =
        search.scenario().apiServers().isPresent()
            && search.trials().stream()
                .allMatch(trial -> trial.seconds() < FIRST_COMPACTION_SECONDS);
    return leftOut
        ? Optional.of("The trials did not include compactions or full lists.")
        : Optional.empty();
  }

  private static Optional<String> speed(CapacityResult search) {
    DoubleSummaryStatistics perSec =
        search.trials().stream()
            .filter(trial -> trial.exclusion().isEmpty())
            .flatMap(trial -> trial.reference().stream())
            .mapToDouble(it -> it)
            .summaryStatistics();
    return search.estimate() != null && perSec.getMax() > NOTABLE_SPEED_FACTOR * perSec.getMin()
        ? Optional.of(
            String.format(
                Locale.ROOT,
                "The machine's speed varied from %.0f%% to %.0f%% of its mean, which widens the interval.",
                100 * perSec.getMin() / perSec.getAverage(),
                100 * perSec.getMax() / perSec.getAverage()))
        : Optional.empty();
  }

  private static Optional<String> steal(CapacityResult search) {
    DoubleSummaryStatistics pct =
        search.trials().stream()
            .flatMap(trial -> trial.steal().stream())
            .mapToDouble(it -> it)
            .summaryStatistics();
    return pct.getMax() - pct.getMin() >= Standings.NOTABLE_STEAL_POINTS
        ? Optional.of(
            String.format(
                Locale.ROOT,
                "Steal time varied from %.0f%% to %.0f%% between trials, so another search may find a different capacity.",
                pct.getMin(),
                pct.getMax()))
        : Optional.empty();
  }

  private static String held(CapacityResult search, double perSec) {
    double seconds = search.heldSeconds(perSec);
    String time =
        seconds >= 2 * SECONDS_PER_MINUTE
            ? Units.fixed(seconds / SECONDS_PER_MINUTE, 0) + " min"
            : Units.fixed(seconds, 0) + " s";
    List<CapacityTrial> trials =
        search.trialsAt(perSec).stream()
            .filter(trial -> !trial.overloaded() && trial.exclusion().isEmpty())
            .filter(trial -> trial.p99().isPresent())
            .toList();
    String latency =
        trials.stream()
            .max(Comparator.comparingDouble(trial -> trial.p99().orElseThrow()))
            .map(
                slowest ->
                    " with a "
                        + slowest.only().map(only -> only.label() + " ").orElse("")
                        + "p99 of "
                        + (trials.size() > 1 || slowest.p99RaisedByGenerator() ? "at most " : "")
                        + Units.time(slowest.p99().orElseThrow()))
            .orElse("");
    return Units.number(perSec)
        + "/s passed for "
        + time
        + latency
        + (seconds >= CapacityAnswer.CONFIRMED_SECONDS
            ? "."
            : ", which is too short to catch rare stalls.");
  }

  private static Optional<String> recovery(CapacityResult search) {
    return search.trials().stream()
        .filter(trial -> trial.recovery().isPresent())
        .max(Comparator.comparing(trial -> trial.recovery().orElse(0.0)))
        .map(
            trial -> {
              long seconds = Math.round(trial.recovery().orElse(0.0));
              return "After the overload at "
                  + Units.number(trial.perSec())
                  + "/s, latency recovered "
                  + (seconds == 0 ? "at once." : "in " + seconds + " s.");
            });
  }
}
