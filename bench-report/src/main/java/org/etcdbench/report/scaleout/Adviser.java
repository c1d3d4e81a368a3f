package org.etcdbench.report.scaleout;

import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.compare.CompletedRuns;
import org.etcdbench.report.quorum.MeasuredWrites;
import org.etcdbench.report.scaleout.Advice.Effort;
import org.etcdbench.report.scaleout.Advice.Option;
import org.etcdbench.report.scaleout.Advice.Rank;
import org.etcdbench.report.scaleout.Candidates.Candidate;
import org.etcdbench.report.scaleout.Forecast.Range;

/** Answers {@code predict}: with the outcomes of a plan, or with the options for a slow cluster. */
public final class Adviser {
  /** A shorter round trip would be printed as 0.0 ms. */
  private static final double SHORTEST_SHOWN_MS = 0.1;

  private final Forecaster forecaster;
  private final WriteModel model;
  private final List<Slo> targets;

  private Adviser(Forecaster forecaster, List<Slo> targets) {
    this.forecaster = forecaster;
    this.model = forecaster.representative().orElseThrow();
    this.targets = targets;
  }

  /**
   * Predicts a plan. If it describes no members, and the largest measured cluster has slow ones,
   * the answer has the options instead.
   *
   * @throws IllegalArgumentException if the result or the plan is unsuitable; says what to do
   */
  public static SavedForecast answer(BenchResult result, MembershipPlan plan, List<Slo> targets) {
    Optional<MeasuredWrites> largest =
        plan.describesMembers() ? Optional.empty() : largestCluster(result);
    if (largest.filter(test -> !test.slow().isEmpty()).isPresent()) {
      return new Adviser(new Forecaster(result, plan, largest.get().row().voters()), targets)
          .options(plan);
    }
    return new SavedForecast(
        Forecaster.predict(result, plan),
        targets,
        largest.map(test -> new Advice(withoutSlowMembers(test.typicalRun()), List.of())));
  }

  /** The test that shows the members' timings at the largest size; empty if none does. */
  private static Optional<MeasuredWrites> largestCluster(BenchResult stored) {
    BenchResult result = CompletedRuns.of(stored);
    int voters = result.scenarios().stream().mapToInt(ScenarioResult::voters).max().orElse(0);
    return MeasuredWrites.mostRepresentative(
        result.scenarios().stream()
            .filter(row -> row.voters() == voters && MeasuredWrites.writesToLeader(row)));
  }

  /** Members are compared with each other, so the times show what could affect all of them. */
  private static String withoutSlowMembers(QuorumRun run) {
    DoubleSummaryStatistics syncMs =
        run.quorum().inOrder().stream().mapToDouble(MemberTiming::syncMs).summaryStatistics();
    String disks = "syncs take at most " + QuorumText.ms(syncMs.getMax());
    if (!run.roundTripsKnown()) {
      return "No disk is much slower than the others: " + disks + ". Distances were not measured.";
    }
    DoubleSummaryStatistics tripMs =
        run.quorum().followers().stream()
            .mapToDouble(MemberTiming::roundTripMs)
            .summaryStatistics();
    if (SlowMembers.isFar(tripMs.getMin())) {
      return "No disk is much slower than the others, but every follower is at least "
          + QuorumText.ms(tripMs.getMin())
          + " from the leader, "
          + run.quorum().leader().name()
          + ". If the followers are near each other, move the leadership to one of them, and predict again.";
    }
    return "No member is much slower than the others: "
        + disks
        + ", and round trips at most "
        + QuorumText.ms(Math.max(SHORTEST_SHOWN_MS, tripMs.getMax()))
        + ".";
  }

  private SavedForecast options(MembershipPlan plan) {
    List<Candidate> candidates =
        new Candidates(plan, Departures.of(model), model.test().slow()).all();
    Forecast forecast =
        forecaster.ofLightestTest(candidates.stream().map(Candidate::outcome).toList());
    List<Option> options = new ArrayList<>(List.of(now(candidates.get(0).outcome(), forecast)));
    Streams.forEachPair(
        candidates.stream(),
        forecast.tests().get(0).sizes().stream(),
        (candidate, size) -> options.add(option(candidate, size, forecast)));
    return new SavedForecast(
        forecast,
        targets,
        Optional.of(new Advice(diagnosis(), new Recommendation(options).ranked())));
  }

  /** Who waits follows from the members alone, however much else delays the writes. */
  private String diagnosis() {
    QuorumText text = model.test().typicalRun().text(model.test().slow());
    Quorum quorum = text.quorum();
    if (text.slow().includes(quorum.leader())) {
      return text.evidence() + " Every write waits for the leader, " + quorum.leader().name() + ".";
    }
    return quorum.voters() - text.slow().among(quorum).names().size() < quorum.size()
        ? text.quorumShortage() + " " + text.evidence()
        : text.evidence() + " The quorum does not wait for slow members, but their own clients do.";
  }

  private Option now(Outcome any, Forecast forecast) {
    Optional<ClientForecaster> clients = clientsIn(forecast);
    Range meanMs =
        clients
            .map(all -> all.currentWritesMs(any.unchanged()))
            .orElseGet(() -> Range.exactly(model.measuredMs()));
    Optional<Range> toLeaderP99Ms =
        Forecast.p99Ms(model.test().row()).stream().mapToObj(Range::exactly).findFirst();
    Optional<Range> p99Ms =
        clients
            .map(all -> all.currentP99Ms(any.unchanged(), toLeaderP99Ms))
            .or(() -> toLeaderP99Ms);
    Optional<Range> perSec =
        Optional.of(Range.exactly(model.test().row().okPerSec()))
            .filter(rate -> model.test().row().clients().isPresent());
    return new Option(
        meanMs.isExact() ? "Now" : "Now (estimated)",
        forecast.members(),
        Effort.NONE,
        Optional.of(meanMs),
        targets.stream()
            .map(
                slo ->
                    TargetCheck.of(
                        slo,
                        Optional.of(meanMs),
                        p99Ms,
                        perSec,
                        Optional.empty(),
                        forecast.preliminary()))
            .toList(),
        Rank.OTHER);
  }

  private Optional<ClientForecaster> clientsIn(Forecast forecast) {
    return forecaster.clients().filter(any -> forecast.predictsClients());
  }

  private Option option(Candidate candidate, Forecast.Size size, Forecast forecast) {
    Optional<Range> meanMs =
        forecast.predictsClients()
            ? size.clients().map(all -> all.writes().predictedMs())
            : size.latencyMs();
    return new Option(
        candidate.action(),
        size.members(),
        candidate.effort(),
        meanMs,
        targets.stream()
            .map(
                slo ->
                    // the verdict on a mean follows from the one in the table
                    slo.figure() == Slo.Figure.MEAN
                        ? new TargetCheck(slo, meanMs, forecast.preliminary())
                        : TargetCheck.of(slo, forecast, size))
            .toList(),
        Rank.OTHER);
  }
}
