package org.etcdbench.report.scaleout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.util.Texts;

/**
 * The sentences that open a forecast: the slowest outcome with its cause and remedy, and then the
 * others. They are about the clients of all members, if those are predicted.
 */
record ForecastAnswer(Forecast forecast) {
  /** The writes that a sentence is about, with their latency before and after one outcome. */
  private record Outcome(
      Forecast.Size size, String writes, String current, double ms, Forecast.Causes causes) {

    List<String> slowMembers() {
      return size.clients().map(Forecast.Clients::slowMembers).orElse(List.of());
    }
  }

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
    List<Outcome> outcomes =
        test.sizes().stream()
            .flatMap(size -> outcome(test, size).stream())
            .sorted(Comparator.comparingDouble(Outcome::ms).reversed())
            .toList();
    List<String> sentences = new ArrayList<>();
    for (int i = 0; i < outcomes.size(); i++) {
      Outcome outcome = outcomes.get(i);
      boolean repeated = i > 0 && outcome.writes().equals(outcomes.get(0).writes());
      sentences.add(repeated ? further(outcome) : first(outcome));
    }
    warning(test, outcomes).ifPresent(sentences::add);
    outcomes.stream()
        .filter(one -> !one.causes().remedy().isEmpty())
        .findFirst()
        .ifPresent(one -> sentences.add(remedy(one, outcomes.size() > 1)));
    return sentences;
  }

  private static Optional<String> warning(Forecast.Test test, List<Outcome> outcomes) {
    List<Outcome> slow =
        outcomes.stream().filter(one -> one.causes().slowMemberMs().isPresent()).toList();
    if (slow.isEmpty()) {
      return Optional.empty();
    }
    if (slow.stream().anyMatch(one -> one.size().clients().isEmpty())) {
      return Optional.of(
          "Every client of a slow member waits for its disk or its round trip. Those writes and linearizable reads are not predicted, and can take much longer.");
    }
    if (!SlowMembers.in(QuorumRun.of(test.row()).stream().map(QuorumRun::quorum).toList())
        .isEmpty()) {
      // the causes of the change do not tell why members that stay are slow
      return Optional.of("Every client of a slow member waits for its disk or its round trip.");
    }
    Forecast.Causes causes = slow.get(0).causes();
    return Optional.of(
        causes.networkMs() > causes.disksMs()
            ? "Every client of a distant member waits for its round trip."
            : "Every client of a slow member waits for its disk.");
  }

  private Optional<Outcome> outcome(Forecast.Test test, Forecast.Size size) {
    boolean severalTests = forecast.tests().size() > 1;
    if (size.clients().isPresent()) {
      Forecast.Clients clients = size.clients().get();
      Forecast.Figure writes = clients.writes();
      return Optional.of(
          new Outcome(
              size,
              "writes over all members"
                  + (severalTests ? " (" + ForecastHeadline.load(clients) + ")" : ""),
              (writes.measured() ? "" : "about ") + QuorumText.ms(writes.currentMs()),
              writes.predictedMs().value(),
              clients.causes()));
    }
    return size.causes()
        .filter(any -> size.latencyMs().isPresent())
        .map(
            causes ->
                new Outcome(
                    size,
                    "writes to the leader" + (severalTests ? " (" + test.load() + ")" : ""),
                    QuorumText.ms(test.measuredMs()),
                    size.latencyMs().orElseThrow().value(),
                    causes));
  }

  private String first(Outcome outcome) {
    String reason = outcome.causes().reason();
    return Texts.join(
            ", ",
            cluster(outcome.size()),
            outcome.writes()
                + " would take "
                + QuorumText.ms(outcome.ms())
                + " instead of "
                + outcome.current(),
            reason.isEmpty() ? "" : "mostly because " + reason)
        + "."
        + (outcome.slowMembers().isEmpty()
            ? ""
            : " They would take much longer through " + Words.list(outcome.slowMembers()) + ".");
  }

  private String further(Outcome outcome) {
    return cluster(outcome.size())
        + ", they would take "
        + QuorumText.ms(outcome.ms())
        + (outcome.slowMembers().isEmpty()
            ? ""
            : ", and much longer through " + Words.list(outcome.slowMembers()))
        + ".";
  }

  private String remedy(Outcome outcome, boolean namesCluster) {
    String remedy = outcome.causes().remedy();
    return namesCluster ? cluster(outcome.size()) + ", " + RowWords.uncapitalized(remedy) : remedy;
  }

  private String cluster(Forecast.Size size) {
    return Texts.join(
        ", ",
        Texts.join(
            " ",
            forecast.change().isEmpty() ? "With" : "For",
            Units.count(size.members(), "member"),
            forecast.change()),
        size.newMembers().isEmpty() ? "" : "if new ones are " + size.newMembers());
  }

  /** Empty if the test has no prediction. */
  private Optional<String> changes(Forecast.Test test) {
    List<String> changes = new ArrayList<>();
    for (Forecast.Size size : test.sizes()) {
      ForecastHeadline.of(forecast, test, size)
          .ifPresent(change -> changes.add(Units.change(change.ratio()) + " " + name(size)));
    }
    String figure = ForecastHeadline.concurrent(test.row()) ? "Throughput" : "Latency";
    return changes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            figure
                + " of writes to the leader ("
                + test.load()
                + "): "
                + String.join(", ", changes)
                + ".");
  }
}
