package org.etcdbench.report.scaleout;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.ResultKind;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.stats.LogEstimate;

/** Predicts writes at larger cluster sizes from a result. It reads nothing but that result. */
public final class Forecaster {
  /** The model must reproduce the measured latency this closely, and no interval is narrower. */
  static final double MODEL_ERROR = 0.2;

  /** The allowance for members' processing time per write, which the model omits. */
  private static final double UNMODELED_MS = 1;

  /** Traffic below this many Mbit/s fits any server link, so it is not reported. */
  private static final double NOTABLE_MEGABITS = 50;

  private static final double BYTES_PER_MEGABIT = 1e6 / Byte.SIZE;

  /** The observed relative error in the model's leader CPU cost per follower. */
  private static final double FOLLOWER_COST_ERROR = 0.6;

  private static final int MIN_RUNS_FOR_INTERVAL = 3;

  private final BenchResult result;
  private final List<Integer> sizes;
  private final NewMembers joining;
  private final int current;
  private final List<MeasuredWrites> tests;
  private final Optional<MeasuredWrites> unthrottled;

  private Forecaster(BenchResult result, List<Integer> sizes, NewMembers joining) {
    this.result = result;
    this.sizes = sizes.stream().distinct().sorted().toList();
    this.joining = joining;
    this.current = currentSize(result, this.sizes);
    List<ScenarioResult> rows =
        result.scenarios().stream()
            .filter(row -> row.scenario().members() == current)
            .filter(Forecaster::writesToLeader)
            .toList();
    this.tests =
        rows.stream()
            .sorted(MeasuredWrites.representativeFirst())
            .flatMap(row -> MeasuredWrites.of(row).stream())
            .toList();
    this.unthrottled = MeasuredWrites.mostRepresentative(rows.stream());
    if (tests.isEmpty()) {
      throw new IllegalArgumentException(
          "cannot predict from " + result.id() + ": " + obstacle(rows));
    }
  }

  /**
   * Predicts these sizes from the largest measured size below them.
   *
   * @throws IllegalArgumentException if the result or the sizes are unsuitable; says what to do
   */
  public static Forecast predict(BenchResult result, List<Integer> sizes, NewMembers joining) {
    return new Forecaster(result, sizes, joining).forecast();
  }

  /**
   * The size that a prediction starts from.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static int currentSize(BenchResult result, List<Integer> sizes) {
    if (sizes.isEmpty() || Collections.max(sizes) > Scenario.MAX_MEMBERS) {
      throw new IllegalArgumentException(
          "specify cluster sizes of at most " + Scenario.MAX_MEMBERS + " members, got: " + sizes);
    }
    List<Integer> measured =
        result.scenarios().stream()
            .map(row -> row.scenario().members())
            .distinct()
            .sorted()
            .toList();
    int current =
        measured.stream()
            .filter(size -> size < Collections.min(sizes))
            .reduce((smaller, larger) -> larger)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "only larger clusters can be predicted, but "
                            + result.id()
                            + " has the sizes "
                            + measured
                            + "; specify larger sizes than "
                            + Collections.min(sizes)));
    if (current == 1) {
      throw new IllegalArgumentException(
          "a single member shows nothing about replication; measure at least 3 members, and predict larger sizes");
    }
    return current;
  }

  private static boolean writesToLeader(ScenarioResult row) {
    return MeasuredWrites.isPlainWrite(row) && row.scenario().target().equals(Target.LEADER);
  }

  private String obstacle(List<ScenarioResult> rows) {
    if (result.imported()) {
      return "an imported result has no member metrics; measure the cluster with run quick --endpoints";
    }
    if (rows.isEmpty() || result.kind() == ResultKind.DISTURBANCE) {
      return "it has no test of puts to the leader; measure one with run quick, and include every member in --endpoints";
    }
    return rows.stream().noneMatch(MeasuredWrites::hasUsableMean)
        ? "its tests of puts to the leader are invalid or have no usable mean latency; run it again"
        : "it lacks the metrics of some members; run it again with every member in --endpoints, without --no-metrics, and with --metrics-urls if they are served elsewhere";
  }

  private Forecast forecast() {
    if (result.kind() != ResultKind.RUN) {
      throw new IllegalArgumentException(
          "cannot predict from " + result.id() + ": it is a capacity search; use a result of run");
    }
    RowWords words = RowWords.of(tests.stream().map(MeasuredWrites::row).toList(), Set.of());
    List<Forecast.Test> predicted = tests.stream().map(test -> test(test, words)).toList();
    return new Forecast(
        result.id(), result.environment().etcdVersion(), current, predicted, remarks(predicted));
  }

  private List<RunModel> models(MeasuredWrites test) {
    return test.runs().stream()
        .map(
            run ->
                new RunModel(
                    test.row(),
                    run,
                    timings(run),
                    joining.cpus().isPresent() ? joining.cpus() : RunModel.cpusOf(result, run),
                    joining))
        .toList();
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

  private Forecast.Test test(MeasuredWrites test, RowWords words) {
    List<RunModel> models = models(test);
    double measuredMs = test.mean(QuorumRun::latencyMs);
    double modelMs = mean(test, models, model -> model.modelMs(current));
    Optional<String> misfit = misfit(test, models, measuredMs, modelMs);
    String details = words.details(test.row());
    return new Forecast.Test(
        test.row(),
        words.loadAlone(test.row()) + (details.isEmpty() ? "" : ", " + details),
        measuredMs,
        test.row().okPerSec(),
        modelMs,
        sizes.stream()
            .map(
                size ->
                    misfit
                        .map(reason -> withheld(size, reason))
                        .orElseGet(() -> size(test, models, size)))
            .toList());
  }

  private static double mean(
      MeasuredWrites test, List<RunModel> models, ToDoubleFunction<RunModel> value) {
    IdentityHashMap<QuorumRun, RunModel> byRun = new IdentityHashMap<>();
    models.forEach(model -> byRun.put(model.run(), model));
    return test.mean(run -> value.applyAsDouble(Objects.requireNonNull(byRun.get(run))));
  }

  /** Why the model does not describe the measured size; empty if it does. */
  private Optional<String> misfit(
      MeasuredWrites test, List<RunModel> models, double measuredMs, double modelMs) {
    boolean concurrent = test.row().clients().orElse(1) > 1;
    if (test.throttled() && !concurrent) {
      return Optional.of(
          "A CPU quota paused the members, so their latency cannot be predicted; measure with -p member-cpus=shared.");
    }
    if (Math.abs(modelMs - measuredMs)
        <= MODEL_ERROR * measuredMs + (concurrent || modelMs > measuredMs ? 0 : UNMODELED_MS)) {
      return Optional.empty();
    }
    boolean cpusMayExplain = concurrent && modelMs < measuredMs && models.get(0).cpus().isEmpty();
    return Optional.of(
        "The model gives "
            + Units.time(modelMs)
            + " for "
            + current
            + " members, but "
            + Units.time(measuredMs)
            + " was measured"
            + (cpusMayExplain
                ? "; if the leader's CPUs are the limit, give their number with --cpus."
                : ", so it does not describe this test."));
  }

  private static Forecast.Size withheld(int members, String reason) {
    return new Forecast.Size(
        members, Optional.empty(), Optional.empty(), Optional.of(reason), Optional.empty());
  }

  private Forecast.Size size(MeasuredWrites test, List<RunModel> models, int members) {
    OptionalInt clients = test.row().clients();
    List<RunModel.Resource> limits =
        models.stream().flatMap(model -> model.limit(members).stream()).toList();
    Optional<RunModel.Resource> limit =
        limits.stream()
            .filter(one -> 2 * Collections.frequency(limits, one) >= models.size())
            .findFirst();
    if (clients.orElse(1) > 1 && limit.equals(Optional.of(RunModel.Resource.SHARED_MACHINE))) {
      return withheld(
          members,
          "The members would compete for the CPUs of one machine, which the model does not cover; measure that size instead.");
    }
    if (clients.isEmpty() && limit.isPresent()) {
      return withheld(
          members,
          limit.get() == RunModel.Resource.SHARED_MACHINE
              ? "The members and other processes would keep the machine's CPUs busy, which the model does not cover; measure again when the machine is idle, or at a lower rate."
              : "This rate would nearly saturate the cluster, so its latency cannot be predicted.");
    }
    double predictedMs = mean(test, models, model -> model.predictedMs(members));
    double cpuError =
        limit.equals(Optional.of(RunModel.Resource.LEADER_CPU))
            ? FOLLOWER_COST_ERROR * Math.log(predictedMs / test.mean(QuorumRun::latencyMs))
            : 0;
    Forecast.Range latency =
        range(
            predictedMs,
            models.stream().mapToDouble(model -> model.predictedMs(members)).toArray(),
            Math.hypot(Math.log(1 + MODEL_ERROR), cpuError));
    Optional<String> cause =
        Optional.of(
            limit
                .filter(one -> one != RunModel.Resource.SHARED_MACHINE)
                .map(
                    one ->
                        one == RunModel.Resource.LEADER_CPU
                            ? "leader CPU"
                            : "leader's network link")
                .orElse(Forecast.NO_LIMIT));
    if (clients.isEmpty()) {
      return new Forecast.Size(
          members,
          Optional.of(latency),
          Optional.empty(),
          Optional.of(
              "A test at a fixed rate does not show the highest throughput; measure with --saturate or -p load=100/100."),
          cause);
    }
    // Little's law, scaled to the measured throughput
    double scale = test.row().okPerSec() * test.mean(QuorumRun::latencyMs);
    return new Forecast.Size(
        members,
        Optional.of(latency),
        Optional.of(
            new Forecast.Range(
                scale / latency.value(), scale / latency.high(), scale / latency.low())),
        Optional.empty(),
        cause);
  }

  /** The model's error and the 95% interval over runs, added in quadrature on a log scale. */
  private static Forecast.Range range(double value, double[] ofRuns, double logError) {
    // the t interval of two runs is 13 standard errors wide, so their own distance stands in for it
    double runs =
        ofRuns.length < MIN_RUNS_FOR_INTERVAL
            ? Math.abs(Math.log(ofRuns[0] / ofRuns[ofRuns.length - 1]))
            : LogEstimate.of(ofRuns)
                .map(estimate -> estimate.interval95(value))
                .map(interval -> Math.log(interval.high() / interval.low()) / 2)
                .orElseThrow();
    double factor = Math.exp(Math.hypot(runs, logError));
    return new Forecast.Range(value, value / factor, value * factor);
  }

  private List<String> remarks(List<Forecast.Test> predicted) {
    List<String> remarks = new ArrayList<>();
    int largest = sizes.get(sizes.size() - 1);
    unthrottled.ifPresent(
        test -> {
          QuorumRun run = test.typicalRun();
          predicted
              .get(tests.indexOf(test))
              .sizes()
              .forEach(size -> quorumRemark(run, size).ifPresent(remarks::add));
          remarks.add(
              joining.assumption(run.quorum(), largest)
                  + " The leader is assumed to stay the same.");
          if (!run.roundTripsKnown()) {
            remarks.add(
                "The result has no round-trip times, so the current members are assumed to be close together.");
          }
        });
    if (tests.stream().anyMatch(test -> test.runs().size() < MIN_RUNS_FOR_INTERVAL)) {
      remarks.add(
          "With fewer than " + MIN_RUNS_FOR_INTERVAL + " runs, the intervals may be too narrow.");
    }
    linkRemark(predicted, largest).ifPresent(remarks::add);
    if (MeasuredWrites.sharesMachine(tests.get(0).runs().get(0))) {
      remarks.add(
          "The measured members shared a machine, so the prediction is for more members on that machine.");
    }
    return remarks;
  }

  private Optional<String> quorumRemark(QuorumRun run, Forecast.Size size) {
    Quorum quorum = joining.join(run.quorum(), size.members());
    return size.latencyMs()
        .map(latency -> new QuorumText(quorum, SlowMembers.in(List.of(quorum)), latency.value()))
        .flatMap(
            text -> text.cause().or(() -> text.risk().map(risk -> text.evidence() + " " + risk)))
        .map(text -> size.members() + " members: " + text);
  }

  /** Reports the bandwidth that the leader would need, for the user to check against its link. */
  private Optional<String> linkRemark(List<Forecast.Test> predicted, int largest) {
    return IntStream.range(0, tests.size())
        .filter(
            i ->
                tests
                    .get(i)
                    .row()
                    .foundCause()
                    .filter(cause -> cause.kind() == Cause.Kind.LEADER_LINK)
                    .isEmpty())
        .mapToDouble(
            i ->
                predicted
                        .get(i)
                        .sizes()
                        .get(sizes.size() - 1)
                        .perSec()
                        .map(Forecast.Range::value)
                        .orElse(0.0)
                    * models(tests.get(i)).get(0).bytesPerWrite(largest)
                    / BYTES_PER_MEGABIT)
        .filter(megabits -> megabits >= NOTABLE_MEGABITS)
        .max()
        .stream()
        .mapToObj(
            megabits ->
                "With "
                    + largest
                    + " members, the leader would send "
                    + Units.number(megabits)
                    + " Mbit/s; check that its link allows that.")
        .findFirst();
  }
}
