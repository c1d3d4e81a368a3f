package org.etcdbench.report.scaleout;

import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.ResultKind;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.compare.CompletedRuns;
import org.etcdbench.report.compare.OtherWrites;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.quorum.MeasuredWrites;
import org.etcdbench.report.quorum.SameTests;
import org.etcdbench.report.util.LeaderLink;
import org.etcdbench.report.util.OtherProcesses;

/** Predicts latencies after a change of membership. It reads nothing but a result. */
public final class Forecaster {
  /** Traffic below this many Mbit/s fits any server link, so it is not reported. */
  private static final double NOTABLE_MEGABITS = 50;

  /** Outcomes with fast and with slow new members are shown as one if they are this close. */
  private static final double SAME_OUTCOME_MS = 1;

  /** More steal time than this visibly raises the p99; see docs/reference/validation.md. */
  private static final double NOTABLE_STEAL_PCT = 5;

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
    this.result = CompletedRuns.of(stored);
    this.stopped = CompletedRuns.wasStopped(stored);
    this.plan = plan;
    this.current = currentSize(result, plan);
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
            .map(model -> new ClientForecaster(model, result));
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
        .map(alone -> forecaster.remarks(forecaster.tests(alone), alone))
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

  private Optional<WriteModel> representative() {
    return models.stream().filter(model -> !model.test().throttled()).findFirst();
  }

  private List<Outcome> outcomes() {
    return plan.sizesFrom(current).stream().flatMap(this::outcomes).toList();
  }

  private List<Forecast.Test> tests(List<Outcome> outcomes) {
    RowWords words =
        RowWords.of(models.stream().map(model -> model.test().row()).toList(), Set.of());
    return models.stream().map(model -> test(model, outcomes, words)).toList();
  }

  private Forecast forecast() {
    List<Outcome> outcomes = outcomes();
    List<Forecast.Test> tests = tests(outcomes);
    return new Forecast(
        result.id(),
        result.environment().etcdVersion(),
        current,
        tests,
        remarks(tests, outcomes),
        change(),
        stopped);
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
                      SameTests.valid(row, outcome.members(), result)
                          .filter(any -> !plan.namesMembers() || !same.isEmpty()),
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
              about.aboutCurrent().filter(any -> model.misfit().isEmpty()).ifPresent(remarks::add);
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
    if (models.stream().anyMatch(model -> model.runs().size() < WriteModel.MIN_RUNS_FOR_INTERVAL)) {
      remarks.add(
          "With fewer than "
              + WriteModel.MIN_RUNS_FOR_INTERVAL
              + " runs, the intervals may be too narrow.");
    }
    linkLimits(members)
        .or(() -> linkDemand(tests, Collections.max(members)))
        .ifPresent(remarks::add);
    if (MeasuredWrites.sharesMachine(models.get(0).typical().run())) {
      remarks.add(
          "The measured members shared a machine, so the prediction is for members on that machine.");
    }
    OtherWrites.of(result).ifPresent(others -> remarks.add(others.sentence()));
    steal().ifPresent(remarks::add);
    OtherProcesses.warning(List.of(result), row -> row.voters() == current).ifPresent(remarks::add);
    return remarks;
  }

  private Optional<String> steal() {
    return models.stream()
        .flatMap(model -> model.runs().stream())
        .flatMap(run -> run.run().run().observations().flatMap(Observations::machineUse).stream())
        .map(MachineUse::stolenPct)
        .filter(pct -> pct > NOTABLE_STEAL_PCT)
        .max(Comparator.naturalOrder())
        .map(
            pct ->
                "Steal time reached "
                    + Math.round(pct)
                    + "% on the measuring machine, so the latencies may be too high; measure again.");
  }

  /** The highest write rates that a given link allows, which a gentle load does not show. */
  private Optional<String> linkLimits(List<Integer> members) {
    double bytes =
        models.stream()
            .mapToDouble(model -> model.typical().keyAndValueBytes())
            .max()
            .orElseThrow();
    List<Integer> sizes =
        Stream.concat(Stream.of(current), members.stream())
            .filter(size -> size > 1)
            .distinct()
            .sorted()
            .toList();
    return plan.linkBytesPerSec().stream()
        .mapToObj(
            speed ->
                "A link of "
                    + Units.number(speed / Units.BYTES_PER_MEGABIT)
                    + " Mbit/s limits writes of "
                    + Units.number(Math.round(bytes))
                    + " bytes to "
                    + Words.list(
                        sizes.stream()
                            .map(
                                size ->
                                    Units.number(LeaderLink.writesPerSec(speed, size, bytes))
                                        + "/s with "
                                        + size)
                            .toList())
                    + " members.")
        .findFirst();
  }

  /** The bandwidth that the leader would need, for the user to check against its link. */
  private Optional<String> linkDemand(List<Forecast.Test> tests, int largest) {
    double megabits = 0;
    for (int i = 0; i < tests.size(); i++) {
      Forecast.Test test = tests.get(i);
      if (test.row()
          .foundCause()
          .filter(cause -> cause.kind() == Cause.Kind.LEADER_LINK)
          .isEmpty()) {
        double perSec =
            test.sizes().stream()
                .filter(size -> size.members() == largest)
                .flatMap(size -> size.perSec().stream())
                .mapToDouble(Forecast.Range::value)
                .max()
                .orElse(0);
        double bytes =
            LeaderLink.bytesPerWrite(largest, models.get(i).typical().keyAndValueBytes());
        megabits = Math.max(megabits, perSec * bytes / Units.BYTES_PER_MEGABIT);
      }
    }
    return megabits < NOTABLE_MEGABITS
        ? Optional.empty()
        : Optional.of(
            "With "
                + largest
                + " members, the leader would send "
                + Units.number(megabits)
                + " Mbit/s; give the speed of its link with --link.");
  }
}
