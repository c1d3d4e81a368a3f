package org.etcdbench.report.internal.view.forecast;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.report.internal.Texts;
import org.etcdbench.report.internal.scaleout.ForecastHeadline;
import org.etcdbench.report.scaleout.Forecast;

/**
 * The sentences that open a forecast: the slowest outcome with its cause and remedy, and then the
 * others.
 */
record ForecastAnswer(Forecast forecast) {

  List<String> sentences() {
    List<String> sentences = new ArrayList<>();
    forecast.tests().forEach(test -> sentences.addAll(explained(test)));
    for (Forecast.Test test : forecast.tests()) {
      if (ForecastHeadline.concurrent(test.row()) || explained(test).isEmpty()) {
        changes(test).ifPresent(sentences::add);
      }
    }
    return sentences.isEmpty() ? List.of("This result does not support a prediction.") : sentences;
  }

  /** Such as {@code with 7 if new members are slow}. */
  static String name(Forecast.Size size) {
    return "with "
        + size.members()
        + (size.newMembers().isEmpty() ? "" : " if new members are " + size.newMembers());
  }

  private List<String> explained(Forecast.Test test) {
    List<Forecast.Size> sizes =
        test.sizes().stream()
            .filter(size -> size.causes().isPresent() && size.latencyMs().isPresent())
            .sorted(Comparator.comparingDouble(ForecastAnswer::latencyMs).reversed())
            .toList();
    List<String> sentences = new ArrayList<>();

    for (Forecast.Size size : sizes) {
      Forecast.Causes causes = size.causes().orElseThrow();
      sentences.add(outcome(test, size, causes));
      if (!causes.remedy().isEmpty()) {
        sentences.add(causes.remedy());
      }
    }
    if (sizes.stream().anyMatch(size -> size.causes().orElseThrow().slowMemberMs().isPresent())) {
      sentences.add(
          "Linearizable reads, on which Kubernetes depends, can slow down too, even if only a minority of the members is slow.");
    }
    return sentences;
  }

  private static double latencyMs(Forecast.Size size) {
    return size.latencyMs().orElseThrow().value();
  }

  private String outcome(Forecast.Test test, Forecast.Size size, Forecast.Causes causes) {
    return Texts.join(
            ", ",
            Texts.join(
                " ",
                forecast.change().isEmpty() ? "With" : "For",
                Units.count(size.members(), "member"),
                forecast.change()),
            size.newMembers().isEmpty() ? "" : "if new ones are " + size.newMembers(),
            "writes"
                + (forecast.tests().size() > 1 ? " (" + test.load() + ")" : "")
                + " would take "
                + QuorumText.ms(latencyMs(size))
                + " instead of "
                + QuorumText.ms(test.measuredMs()),
            causes.reason().isEmpty() ? "" : "mostly because " + causes.reason())
        + ".";
  }

  /** Empty if the test has no prediction. */
  private Optional<String> changes(Forecast.Test test) {
    List<String> changes = new ArrayList<>();
    for (Forecast.Size size : test.sizes()) {
      ForecastHeadline.of(forecast, test, size)
          .ifPresent(change -> changes.add(Units.change(change.ratio()) + " " + name(size)));
    }
    String figure = ForecastHeadline.concurrent(test.row()) ? "Write throughput" : "Write latency";
    return changes.isEmpty()
        ? Optional.empty()
        : Optional.of(figure + " (" + test.load() + "): " + String.join(", ", changes) + ".");
  }
}
