package org.etcdbench.report.scaleout;

import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.ResultKind;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.compare.CompletedRuns;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.quorum.MeasuredWrites;
import org.etcdbench.report.quorum.SameTests;
import org.etcdbench.report.util.OtherProcesses;

/** Predicts latencies after a change of membership. It reads nothing but a result. */
public final class Forecaster {
  /** Outcomes with fast and with slow new members are shown as one if they are this close. */
  private static final double SAME_OUTCOME_MS = 1;

  private final BenchResult result;
  private final boolean stopped;
  private final MembershipPlan plan;
  private final int current;
  private final Optional<MeasuredWrites> unthrottled;

  /** The lightest load is first. */
  private final List<WriteModel> models;

  /** For the representative test; empty if it has concurrent clients. */
  private final Optional<ClientForecaster> clients;

  private Forecaster(BenchResult stored, MembershipPlan plan) {
    this(stored, plan, currentSize(CompletedRuns.of(stored), plan));
  }

  /** Predicts from the tests with this many voters. */
  Forecaster(BenchResult stored, MembershipPlan plan, int current) {
    this.result = CompletedRuns.of(stored);
    this.stopped = CompletedRuns.wasStopped(stored);
    this.plan = plan;
    this.current = current;
    List<ScenarioResult> rows =
        result.scenarios().stream()
            .filter(row -> row.voters() == current)
            .filter(MeasuredWrites::writesToLeader)
            .sorted(MeasuredWrites.representativeFirst())
            .toList();
    this.unthrottled = MeasuredWrites.mostRepresentative(rows.stream());
    this.models =
        rows.stream().flatMap(row -> MeasuredWrites.of(row).stream()).map(this::model).toList();
    if (models.isEmpty() || result.kind() != ResultKind.RUN) {
      throw new IllegalArgumentException(
          "cannot predict from " + result.id() + ": " + obstacle(rows));
    }
    // with rotating hosts, each run has other members
    models.stream()
        .flatMap(model -> model.runs().stream())
        .forEach(
            run -> plan.check(run.timings().inOrder().stream().map(MemberTiming::name).toList()));
    this.clients =
        representative()
            .filter(model -> !model.typical().concurrent())
            .map(model -> new ClientForecaster(doubts(model), result));
  }

  /**
   * Predicts the outcomes of a plan.
   *
   * @throws IllegalArgumentException if the result or the plan is unsuitable; says what to do
   */
  public static Forecast predict(BenchResult result, MembershipPlan plan) {
    return new Forecaster(result, plan).forecast();
  }

  /**
   * For each of a test's {@link Forecast.Test#sizes}, the {@link Forecast#remarks} without those
   * about the other sizes.
   *
   * @throws IllegalArgumentException if the result or the plan is unsuitable; says what to do
   */
  public static List<List<String>> remarksOfEachSize(BenchResult result, MembershipPlan plan) {
    Forecaster forecaster = new Forecaster(result, plan);
    return forecaster.outcomes().stream()
        .map(List::of)
        .map(alone -> forecaster.remarks(forecaster.tests(forecaster.models, alone), alone))
        .toList();
  }

  /** The largest measured size below those of a plan, or else the largest one. */
  public static int currentSize(BenchResult result, MembershipPlan plan) {
    List<Integer> measured =
        result.scenarios().stream()
            .map(ScenarioResult::voters)
            .distinct()
            .sorted(Comparator.reverseOrder())
            .toList();
    if (measured.isEmpty()) {
      throw new IllegalArgumentException(
          "cannot predict from " + result.id() + ": it has no tests");
    }
    int smallest = plan.sizesFrom(measured.get(measured.size() - 1)).stream().findFirst().orElse(0);
    return measured.stream()
        .filter(
            size ->
                size > 1
                    && size < (plan.sizes().isEmpty() ? smallest : plan.sizes().get(0))
                    && plan.leaving().isEmpty())
        .findFirst()
        .orElse(measured.get(0));
  }

  private String obstacle(List<ScenarioResult> rows) {
    if (result.imported()) {
      return "an imported result has no member metrics; measure the cluster with predict --endpoints";
    }
    if (result.kind() != ResultKind.RUN || rows.isEmpty()) {
      return "it needs a test of puts to the leader from run, not a capacity search or events; measure one with predict --endpoints";
    }
    return rows.stream().noneMatch(MeasuredWrites::hasUsableMean)
        ? "its tests of puts to the leader are invalid or have no usable mean latency; run it again"
        : "it lacks the metrics of some members; run it again with --cluster-members, without --no-metrics, and with --metrics-urls if they are served elsewhere";
  }

  private WriteModel model(MeasuredWrites test) {
    OptionalDouble cpus = plan.joining().cpus();
    OptionalInt clients = test.row().clients();
    return WriteModel.of(
        test,
        test.runs().stream()
            .map(
                run ->
                    new RunModel(
                        test.row(),
                        run,
                        timings(run),
                        cpus.isPresent() ? cpus : RunModel.cpusOf(result, run),
                        plan.linkBytesPerSec(),
                        clients.orElse(1) > 1
                            ? Quorum::commitMs
                            : CommitSimulation.meanWaitMs(run, clients.isPresent())))
            .toList());
  }

  /** A throttled member's syncs include its pauses, which the CPU limit already accounts for. */
  private Quorum timings(QuorumRun run) {
    if (!run.throttled()) {
      return run.quorum();
    }
    return unthrottled
        .map(test -> test.typicalRun().quorum().under(run.quorum().traffic()))
        .orElseGet(() -> run.quorum().map(member -> new MemberTiming(member.name(), 0, 0, 0)));
  }

  private Doubts doubts(WriteModel model) {
    double takenPct = OtherProcesses.notablePct(result, model.test().row()).orElse(0.0);
    return new Doubts(model, takenPct / Units.PERCENT);
  }

  Optional<ClientForecaster> clients() {
    return clients;
  }

  /** The lightest test in which no CPU quota paused the members. */
  Optional<WriteModel> representative() {
    return models.stream().filter(model -> !model.test().throttled()).findFirst();
  }

  private List<Outcome> outcomes() {
    return plan.sizesFrom(current).stream().flatMap(this::outcomes).toList();
  }

  private List<Forecast.Test> tests(List<WriteModel> chosen, List<Outcome> outcomes) {
    RowWords words =
        RowWords.of(chosen.stream().map(model -> model.test().row()).toList(), Set.of());
    return chosen.stream().map(model -> test(model, outcomes, words)).toList();
  }

  private Forecast forecast() {
    List<Outcome> outcomes = outcomes();
    List<Forecast.Test> tests = tests(models, outcomes);
    return forecast(tests, remarks(tests, outcomes));
  }

  private Forecast forecast(List<Forecast.Test> tests, List<String> remarks) {
    return new Forecast(
        result.id(),
        result.environment().etcdVersion(),
        current,
        tests,
        remarks,
        change(),
        stopped);
  }

  /** Predicts unrelated outcomes from the {@link #representative} test, with few remarks. */
  Forecast ofLightestTest(List<Outcome> outcomes) {
    WriteModel model = representative().orElseThrow();
    List<Forecast.Test> tests = tests(List.of(model), outcomes);
    List<String> remarks =
        new ArrayList<>(new OutcomeRemarks(model, remedied(model), outcomes).precautions());
    remarks.addAll(new ForecastRemarks(result, plan, List.of(doubts(model))).about(tests));
    return forecast(tests, remarks);
  }

  /** Two outcomes if it matters in every run which of the current members the new ones resemble. */
  private Stream<Outcome> outcomes(int size) {
    List<MemberTiming> learners = learners();
    Departures departures = Departures.of(representative().orElse(models.get(0)));
    Outcome fast = new Outcome(plan, size, Outcome.Like.FASTEST, learners, departures);
    Outcome slow = new Outcome(plan, size, Outcome.Like.SLOWEST, learners, departures);
    Predicate<WriteLatency> differ =
        latency ->
            latency.model().runs().stream()
                .allMatch(
                    run ->
                        latency.ms(run, slow::of)
                            > SAME_OUTCOME_MS
                                + (1 + WriteModel.MODEL_ERROR) * latency.ms(run, fast::of));
    // a slow member that joins a fast quorum delays only its own clients
    return representative()
            .filter(
                model ->
                    differ.test(WriteLatency.toLeader(model.steady()))
                        || (!model.test().slow().isEmpty() && differ.test(remedied(model))))
            .isPresent()
        ? Stream.of(fast, slow)
        : Stream.of(new Outcome(plan, size, Outcome.Like.TYPICAL, learners, departures));
  }

  /** The writes that a remedy is for: those over all members, if they can be predicted. */
  private WriteLatency remedied(WriteModel model) {
    return clients.map(ClientForecaster::writes).orElseGet(() -> WriteLatency.toLeader(model));
  }

  /** The learners to promote; none if the plan describes the new members, or lets one lead. */
  private List<MemberTiming> learners() {
    QuorumRun run = models.get(0).typical().run();
    List<String> voters = run.quorum().inOrder().stream().map(MemberTiming::name).toList();
    return plan.joining().candidates().isEmpty() && plan.leader().map(voters::contains).orElse(true)
        ? run.learners()
        : List.of();
  }

  private Forecast.Test test(WriteModel model, List<Outcome> outcomes, RowWords words) {
    ScenarioResult row = model.test().row();
    String details = words.details(row);
    Optional<TailModel> tail = model.tail();
    boolean explained = representative().equals(Optional.of(model));
    return new Forecast.Test(
        row,
        words.loadAlone(row) + (details.isEmpty() ? "" : ", " + details),
        model.measuredMs(),
        row.okPerSec(),
        model.modelMs(),
        outcomes.stream()
            .map(
                outcome -> {
                  List<ScenarioResult> same = new MeasuredSizes(result).sameCluster(row, outcome);
                  return model.predict(
                      outcome,
                      doubts(model),
                      SameTests.valid(row, outcome.members(), result)
                          .filter(
                              any ->
                                  !same.isEmpty()
                                      || (!plan.namesMembers() && outcome.members() != current)),
                      same,
                      tail,
                      Optional.of(remedied(model)).filter(any -> explained),
                      clients.filter(any -> explained).flatMap(all -> all.predict(outcome)));
                })
            .toList());
  }

  private String change() {
    List<String> parts = new ArrayList<>();
    if (!plan.removed().isEmpty()) {
      parts.add("without " + Words.list(plan.removed()));
    }
    if (!plan.replaced().isEmpty()) {
      parts.add("with " + Words.list(plan.replaced()) + " replaced");
    }
    plan.leader().ifPresent(name -> parts.add("led by " + name));
    return String.join(", ", parts);
  }

  private List<String> remarks(List<Forecast.Test> tests, List<Outcome> outcomes) {
    List<Integer> members = outcomes.stream().map(Outcome::members).distinct().toList();
    List<String> remarks = new ArrayList<>();
    representative()
        .ifPresent(
            model -> {
              OutcomeRemarks about = new OutcomeRemarks(model, remedied(model), outcomes);
              List<Forecast.Size> sizes = tests.get(models.indexOf(model)).sizes();
              Streams.forEachPair(
                  outcomes.stream(),
                  sizes.stream(),
                  (outcome, size) -> remarks.addAll(about.about(outcome, size)));
              about
                  .aboutCurrent()
                  .filter(any -> doubts(model).misfit().isEmpty())
                  .ifPresent(remarks::add);
              remarks.add(String.join(" ", about.assumptions()));
            });
    for (int size : members) {
      if (size % 2 == 0) {
        remarks.add(
            size
                + " members tolerate no more failures than "
                + (size - 1)
                + ", but need a larger quorum; prefer an odd size.");
      }
    }
    remarks.addAll(
        new ForecastRemarks(result, plan, models.stream().map(this::doubts).toList()).about(tests));
    return remarks;
  }
}
