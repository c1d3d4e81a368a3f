package org.etcdbench.cli.results;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ResultSummary;
import org.etcdbench.report.gate.GateAnswer;
import org.etcdbench.report.gate.GateRefusal;
import org.etcdbench.report.gate.GateView;
import org.etcdbench.report.trend.LatestDecision;
import org.etcdbench.report.trend.Pairs;
import org.etcdbench.runner.GateRunner;
import org.etcdbench.runner.ResultFiles;

/** Judges the newest result of a trend as {@code gate --baseline DIR} does by default. */
final class LatestGate {
  private LatestGate() {}

  /**
   * Empty if there is no baseline. Without a reference, nearly every night is inconclusive, so only
   * a night that fails or is suspicious displaces the trend's own answer.
   */
  static Optional<LatestDecision> of(Path directory, ResultsDirectory read, Pairs pairs) {
    List<ResultSummary> followed = pairs.followed();
    ResultSummary latest = followed.get(followed.size() - 1);
    BenchResult result = ResultFiles.load(read.directoryOf(latest));
    GateRunner.Answer answer =
        GateRunner.DEFAULT.judge(result, directory.toString(), directory, skipped -> {});
    if (answer instanceof GateRunner.Answer.Decided decided) {
      GateAnswer judged = GateAnswer.of(decided.report(), result);
      boolean leads = pairs.of(latest).isPresent() || judged.alarms();
      return leads ? Optional.of(GateView.forTrend(judged, decided.results())) : Optional.empty();
    }
    return Optional.of(((GateRunner.Answer.Refused) answer).refusal())
        .filter(refusal -> refusal.kind() != GateRefusal.Kind.NOT_COMPARABLE)
        .map(refusal -> GateView.forTrend(refusal, result));
  }
}
