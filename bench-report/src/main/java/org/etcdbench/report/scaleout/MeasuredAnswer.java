package org.etcdbench.report.scaleout;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.quorum.ClientFigure;
import org.etcdbench.report.quorum.MeasuredClients;

/** States a result's own measurements of the predicted clusters, which outrank the model. */
record MeasuredAnswer(Forecast forecast) {
  /** The measurements of each such size, and the predictions that missed them. */
  List<String> sentences() {
    List<String> sentences = new ArrayList<>();
    for (int members : sizes()) {
      List<String> figures = new ArrayList<>();
      List<String> misses = new ArrayList<>();
      for (Forecast.Test test : forecast.tests()) {
        measured(test, members)
            .ifPresent(
                size -> {
                  figure(test, size).ifPresent(figures::add);
                  misses.addAll(PredictionCheckView.missedFigures(check(test, size)));
                });
      }
      if (!figures.isEmpty()) {
        sentences.add(
            "This result also measured these "
                + Units.count(members, "member")
                + ": "
                + String.join(", and ", figures)
                + "."
                + (misses.isEmpty()
                    ? ""
                    : " The model missed that measurement: "
                        + String.join(", and ", misses)
                        + "."));
      }
    }
    return sentences;
  }

  /** Warns against reading a measurement of another cluster as a check of the prediction. */
  List<String> otherClusters() {
    return all()
        .filter(size -> size.measured().isPresent() && !sizes().contains(size.members()))
        .map(
            size ->
                "With "
                    + Units.count(size.members(), "member")
                    + ", the result measured other disks or distances than the prediction assumes.")
        .distinct()
        .toList();
  }

  /** The test over all members of the predicted cluster; empty if the result has none. */
  static Optional<MeasuredClients> clients(Forecast.Size size) {
    return size.sameCluster().stream()
        .skip(1)
        .flatMap(row -> MeasuredClients.of(row).stream())
        .findFirst();
  }

  private Stream<Forecast.Size> all() {
    return forecast.tests().stream().flatMap(test -> test.sizes().stream());
  }

  private List<Integer> sizes() {
    return all()
        .filter(size -> !size.sameCluster().isEmpty())
        .map(Forecast.Size::members)
        .distinct()
        .toList();
  }

  private static Optional<Forecast.Size> measured(Forecast.Test test, int members) {
    return test.sizes().stream()
        .filter(size -> size.members() == members && !size.sameCluster().isEmpty())
        .findFirst();
  }

  /** Empty if the measured figure was withheld. */
  private Optional<String> figure(Forecast.Test test, Forecast.Size size) {
    ScenarioResult toLeader = size.sameCluster().get(0);
    String load = forecast.tests().size() > 1 ? " (" + test.load() + ")" : "";
    if (ForecastHeadline.concurrent(toLeader)) {
      return Optional.of(
          "the leader served "
              + Units.number(toLeader.okPerSec())
              + " writes/s"
              + load
              + " instead of "
              + Units.number(test.measuredPerSec()));
    }
    OptionalDouble overAllMs =
        clients(size).map(all -> all.ms(ClientFigure.WRITES)).orElse(OptionalDouble.empty());
    Optional<Forecast.Figure> current =
        size.clients().map(Forecast.Clients::writes).filter(Forecast.Figure::measured);
    if (overAllMs.isPresent() && current.isPresent()) {
      return Optional.of(
          took(
              "writes over all members" + load,
              overAllMs.getAsDouble(),
              current.get().currentMs()));
    }
    return Optional.of(
            took(
                "writes to the leader" + load,
                toLeader.ok().meanNs() / Units.NS_PER_MS,
                test.measuredMs()))
        .filter(any -> !toLeader.verdict().withholds(Slo.Figure.MEAN));
  }

  private static String took(String writes, double ms, double currentMs) {
    return writes + " took " + QuorumText.ms(ms) + " instead of " + QuorumText.ms(currentMs);
  }

  private PredictionCheck check(Forecast.Test test, Forecast.Size size) {
    return new PredictionCheck(
        test.load(),
        forecast.change(),
        size,
        size.sameCluster().get(0),
        Optional.empty(),
        clients(size),
        List.of(),
        Map.of());
  }
}
