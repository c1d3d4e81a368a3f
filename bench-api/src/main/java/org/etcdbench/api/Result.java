package org.etcdbench.api;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityEstimate;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.DisturbResult;
import org.etcdbench.core.result.ResultKind;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.format.Presenter;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.report.gate.GateBaseline;
import org.etcdbench.report.gate.GateRefusal;
import org.etcdbench.report.gate.StartSpreads;
import org.etcdbench.report.scaleout.Adviser;
import org.etcdbench.report.scaleout.Forecast;
import org.etcdbench.report.scaleout.Forecaster;
import org.etcdbench.report.scaleout.MembershipPlan;
import org.etcdbench.report.scaleout.NewMembers;
import org.etcdbench.report.scaleout.SavedForecast;
import org.etcdbench.report.summary.HeadlineChange;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.summary.Targets;
import org.etcdbench.report.view.TargetNotes;
import org.etcdbench.report.write.TerminalWriter;
import org.etcdbench.runner.Acceptance;
import org.etcdbench.runner.GateRunner;
import org.etcdbench.runner.PrecisionStatus;
import org.etcdbench.runner.PredictionStore;
import org.etcdbench.runner.ResultFiles;
import org.etcdbench.runner.StaleLatest;

/** The result of a benchmark. */
public final class Result {
  private final BenchResult details;

  private final Optional<Path> directory;
  private final CodeFailures failures;
  private volatile boolean targetsRead;

  Result(BenchResult details, Optional<Path> directory) {
    this(details, directory, new CodeFailures());
  }

  Result(BenchResult details, Optional<Path> directory, CodeFailures failures) {
    this.failures = failures;
    this.details = details;
    this.directory = directory;
  }

  /** Returns all rows: one for each test, and one for each request type in a mix. */
  public List<Row> rows() {
    return details.scenarios().stream().map(row -> new Row(details, row, failures)).toList();
  }

  /**
   * Returns the row for a built-in or custom operation, by name.
   *
   * @throws IllegalArgumentException unless exactly one row matches; the message lists the
   *     available rows
   */
  public Row row(String name) {
    return row(name, Map.of());
  }

  /** Returns the row for an operation and a cluster size. */
  public Row row(String name, int members) {
    return row(name, Map.of("members", members));
  }

  /**
   * Returns the row for an operation and the given keys, which are parameters or named as in {@code
   * results.csv}: {@code Map.of("value_size", 1024)}.
   */
  public Row row(String name, Map<String, ?> keys) {
    List<Row> found =
        rows().stream().filter(row -> row.name().equals(name) && row.has(keys)).toList();
    if (found.size() != 1) {
      throw new IllegalArgumentException(
          found.size()
              + " rows match '"
              + name
              + "'"
              + (keys.isEmpty() ? "" : " with " + keys)
              + "; available rows: "
              + rows().stream().map(Row::label).collect(Collectors.joining("; ")));
    }
    return found.get(0);
  }

  /**
   * Returns the changes that the summary opens with, such as the cost of 7 members for each
   * operation. A change can be an estimate for separate machines, whereas {@link Row#against}
   * always compares what was measured.
   *
   * <p>Each change has the name of its {@code test()}, its {@code ratio()} to the baseline, and
   * that ratio's 95% {@code interval()}. Its {@code decision()} is, for example, {@code BETTER},
   * {@code WORSE} or {@code UNCLEAR}, and its {@code basis()} is {@code MEASURED}, {@code
   * ESTIMATED} or {@code PREDICTED}.
   *
   * @return empty if the result compares nothing, or is a capacity search or a disturbance
   */
  public List<HeadlineChange> headline() {
    return Summary.of(details).shownChanges(details.kind());
  }

  /** Returns whether all rows are valid and no acknowledged write or renewed lease was lost. */
  public boolean valid() {
    return details.valid() && !details.lostData();
  }

  /**
   * Returns the targets of {@link Bench#slo} or of the profile, with their outcomes as the summary
   * shows them. A target that is neither {@code met()} nor {@code missed()} could not be checked. A
   * JUnit test that calls this decides itself whether a miss fails it.
   *
   * @throws IllegalStateException for a capacity search, whose trials miss their targets on purpose
   */
  public List<Objective> targets() {
    return summaryOfTargets().objectives();
  }

  /**
   * Fails the calling test unless every target was met.
   *
   * @throws AssertionError if a target was missed
   * @throws BenchException if requests or an assertion in custom code failed, that code is invalid
   *     because it did not wait, or etcd violated a guarantee
   * @throws InconclusiveException if a target could not be checked, or a row is invalid
   * @throws IllegalStateException if there is no target, or this is a capacity search
   */
  public void assertTargets() {
    Summary summary = summaryOfTargets();
    if (summary.objectives().isEmpty()) {
      throw new IllegalStateException(details.id() + " has no target; add one with Bench.slo");
    }
    String outcomes =
        ProgramHints.of(details).reword(String.join("\n", TargetNotes.text(Targets.of(summary))));
    if (summary.missed()) {
      throw new AssertionError(outcomes, failures.of(details.scenarios()).orElse(null));
    }
    rows().stream().filter(Row::faulty).forEach(Row::usable);
    if (details.valid() && details.lostData()) {
      throw new BenchException("etcd lost an acknowledged write or a renewed lease", null);
    }
    rows().forEach(Row::usable);
    if (!details.valid() || !summary.objectives().stream().allMatch(Objective::met)) {
      Stream<String> reasons =
          summary.objectives().stream()
              .filter(target -> !target.met())
              .flatMap(
                  target -> rows().stream().flatMap(row -> row.whyUnknown(target.slo()).stream()));
      throw new InconclusiveException(
          Stream.concat(Stream.of(outcomes), reasons.distinct()).collect(Collectors.joining("\n")));
    }
  }

  private Summary summaryOfTargets() {
    if (details.kind() == ResultKind.CAPACITY) {
      throw new IllegalStateException(
          details.id() + " is a capacity search; use capacityPerSec() instead");
    }
    targetsRead = true;
    return Summary.of(details);
  }

  boolean hasUnreadTargets() {
    return !targetsRead && !details.kind().hasTrials() && !details.profile().objectives().isEmpty();
  }

  /** Returns whether {@link Bench#precisionPct} was set and reached. */
  public boolean precisionReached() {
    return PrecisionStatus.of(details).filter(PrecisionStatus::reached).isPresent();
  }

  /**
   * Returns the directory that this result was saved to or loaded from, or empty if there is none.
   */
  public Optional<Path> directory() {
    return directory;
  }

  /**
   * Returns the highest rate that met the targets, in requests per second, or empty if no rate did.
   * The summary reports {@link #capacityEstimate} as the capacity, which is usually a little
   * higher. With several tests or searches, this is the lowest of their capacities; {@link
   * #details} has each one.
   *
   * @throws IllegalStateException if this is not the result of {@link Bench#capacity}
   */
  public OptionalDouble capacityPerSec() {
    return lowest(CapacityResult::holds);
  }

  /**
   * Returns a rate that is safe to plan with, in requests per second. It is empty if no rate met
   * the targets, or if only one rate was checked. With several tests or searches, this is the
   * lowest.
   *
   * @throws IllegalStateException if this is not the result of {@link Bench#capacity}
   */
  public OptionalDouble planningPerSec() {
    return lowest(CapacityResult::planningPerSec);
  }

  /**
   * Returns the estimated capacity with its 90% interval, or empty if no search found a limit. With
   * several tests or searches, this is the lowest estimate.
   *
   * @throws IllegalStateException if this is not the result of {@link Bench#capacity}
   */
  public Optional<CapacityEstimate> capacityEstimate() {
    return searches().stream()
        .flatMap(search -> search.estimated().stream())
        .min(Comparator.comparingDouble(CapacityEstimate::perSec));
  }

  private List<CapacityResult> searches() {
    if (details.kind() != ResultKind.CAPACITY) {
      throw new IllegalStateException(details.id() + " is not a capacity search");
    }
    return details.searches();
  }

  private OptionalDouble lowest(Function<CapacityResult, Optional<Double>> rate) {
    List<CapacityResult> searches = searches();

    return searches.stream().allMatch(search -> rate.apply(search).isPresent())
        ? searches.stream().mapToDouble(search -> rate.apply(search).orElseThrow()).min()
        : OptionalDouble.empty();
  }

  /**
   * Returns the largest number of acknowledged writes that are missing on any one member that was
   * checked. {@link WriteAudit#notChecked()} names the others, such as members that were down.
   *
   * @throws InconclusiveException if no audit ran; only {@link Bench#disturb} and {@link
   *     Bench#observe} audit their writes
   */
  public long lostWrites() {
    WriteAudit audit =
        details
            .disturbed()
            .flatMap(DisturbResult::audited)
            .orElseThrow(
                () ->
                    new InconclusiveException(
                        "the writes of " + details.id() + " were not audited"));
    return audit.lost().values().stream().mapToLong(Long::longValue).max().orElse(0);
  }

  /**
   * Compares this result with a baseline, as {@code etcd-bench gate} does. The variation between
   * invocations is estimated from at least five earlier results. With fewer, the decision is
   * inconclusive unless you {@linkplain #gate(Path, double) state the variation}.
   *
   * @param baseline a result directory, or a directory of results, in which a loss fails until it
   *     ends or is {@linkplain #accept accepted}
   * @throws InconclusiveException if there is no baseline, the results cannot be compared, or this
   *     result was loaded from {@code latest} and a newer run did not complete
   * @throws AssertionError instead of that, if there is no comparable baseline and a target was
   *     missed
   * @throws BenchException if requests failed, or a test did not keep up with its load
   */
  public GateDecision gate(Path baseline) {
    return gate(baseline, GateRunner.DEFAULT);
  }

  /**
   * Like {@link #gate(Path)}, with a known variation between invocations, so that one earlier
   * result is enough. This is the option {@code --start-spread}.
   *
   * @param startSpreadPct the standard deviation of a metric between invocations of unchanged code,
   *     in percent, such as 10
   * @throws IllegalArgumentException unless the spread is positive
   */
  public GateDecision gate(Path baseline, double startSpreadPct) {
    return gate(baseline, withSpread(startSpreadPct));
  }

  private GateDecision gate(Path baseline, GateRunner runner) {
    Path folder =
        Files.exists(baseline.resolve(ResultStore.RUN_JSON))
            ? baseline.toAbsolutePath().resolveSibling("")
            : baseline;
    return decide(
        () -> runner.judge(details, baseline.toAbsolutePath().toString(), folder, skipped -> {}));
  }

  /**
   * Compares this result with another one, such as the first result of {@link
   * Bench#compareVersions}.
   *
   * @throws InconclusiveException if the results cannot be compared
   * @throws AssertionError instead of that, if this result missed a target
   * @throws BenchException if requests failed, or a test is missing or did not keep up with its
   *     load
   */
  public GateDecision gate(Result baseline) {
    return decide(() -> GateRunner.DEFAULT.judge(details, GateBaseline.of(baseline.details)));
  }

  /** Like {@link #gate(Path, double)}, for a result of another invocation. */
  public GateDecision gate(Result baseline, double startSpreadPct) {
    GateRunner runner = withSpread(startSpreadPct);
    return decide(() -> runner.judge(details, GateBaseline.of(baseline.details)));
  }

  /**
   * Accepts a loss, as {@code etcd-bench gate --accept} does: the results at this one's level
   * become the baseline of later ones in the folder. Saves this result there if it is missing.
   *
   * @throws IllegalArgumentException if the folder does not exist, or this result is invalid or one
   *     side of a pair in it
   * @throws BenchException if the files cannot be written
   */
  public void accept(Path folder) {
    BenchException.unchecked(
        () -> new Acceptance(folder, details).store(new LogListener()::warning));
  }

  private static GateRunner withSpread(double percent) {
    if (!(percent > 0 && Double.isFinite(percent))) {
      throw new IllegalArgumentException("the spread must be > 0 percent, got: " + percent);
    }
    GateRunner usual = GateRunner.DEFAULT;
    return new GateRunner(
        usual.rules(),
        new StartSpreads(OptionalDouble.of(percent / Units.PERCENT), Map.of()),
        usual.rows(),
        usual.last(),
        usual.ignoreFingerprint());
  }

  private GateDecision decide(Supplier<GateRunner.Answer> comparison) {
    ProgramHints hints = ProgramHints.of(details);
    Optional<GateRefusal> stale = directory.flatMap(source -> StaleLatest.refusal(source, details));
    if (stale.isPresent()) {
      return GateDecision.of(
          new GateRunner.Answer.Refused(stale.get()), details, false, null, hints);
    }
    // the gate refuses a valid result only if it lacks a test or a figure
    boolean failed =
        details.valid() || rows().stream().anyMatch(row -> row.faulty() || row.tooSlow());
    return GateDecision.of(
        comparison.get(), details, failed, failures.of(details.scenarios()).orElse(null), hints);
  }

  /**
   * Predicts latencies after a change of membership, as {@code etcd-bench predict} does. For a
   * saved result of an existing cluster, the prediction is kept for {@code compare}, and the first
   * one leads its reports.
   *
   * @return one prediction for each test and size, starting with the lightest load; two for a size
   *     if it matters whether new members are fast or slow
   * @throws IllegalArgumentException if the result has no valid test of puts to the leader with the
   *     metrics of all members, or the change does not fit its cluster
   * @throws BenchException if a host cannot be measured
   */
  public List<Prediction> predict(ScaleOut scaleOut) {
    MembershipPlan plan = scaleOut.planFor(details);
    Forecast forecast = Forecaster.predict(details, plan);
    save(new SavedForecast(forecast, List.of()));
    return Prediction.of(details, forecast, Forecaster.remarksOfEachSize(details, plan));
  }

  /**
   * Lists the options for a cluster with slow or distant members, as {@code etcd-bench predict}
   * does without a plan. They are saved like a {@linkplain #predict prediction}.
   *
   * @param targets such as {@code mean<10ms}; the recommendation is among those that meet them
   * @return the present cluster, and then the changes; empty if no member is slow
   * @throws IllegalArgumentException if the result has no valid test of puts to the leader with the
   *     metrics of all members, or a target is not for the mean, p99 or qps of puts
   */
  public List<ClusterOption> options(String... targets) {
    SavedForecast answer =
        Adviser.answer(
            details,
            MembershipPlan.of(List.of(), NewMembers.EQUAL),
            ClusterOption.targets(targets));
    if (answer.advice().isEmpty()) {
      throw new IllegalArgumentException(
          "cannot tell whether a member is slow: the largest cluster has no valid test of puts to the leader without a CPU quota; measure it with Bench.options()");
    }
    answer.withOptions().ifPresent(any -> save(answer));
    return answer.advice().get().options().stream().map(ClusterOption::of).toList();
  }

  private void save(SavedForecast answer) {
    directory.ifPresent(
        saved -> PredictionStore.add(saved, details, answer, new LogListener()::warning));
  }

  /** Returns the full contents of {@code run.json}. */
  public BenchResult details() {
    return details;
  }

  /**
   * Saves {@code run.json} and the reports to a new subdirectory of {@code folder}, where {@code
   * gate}, {@code trend} and the other commands can read them. To also save the time series, use
   * {@link Bench#saveTo}.
   *
   * @return the new directory
   * @throws BenchException if the files cannot be written
   */
  public Path keep(Path folder) {
    return BenchException.unchecked(
        () -> {
          Path kept = ResultFiles.keep(details, folder, new LogListener()::warning);
          LatestLink.pointTo(kept);
          return kept;
        });
  }

  /**
   * Renders this result in one of the formats of {@code etcd-bench report}, such as {@code md} or
   * {@code jmh}.
   */
  public String as(String format) {
    return BenchException.unchecked(
        () -> {
          StringBuilder text = new StringBuilder();
          Optional<SavedForecast> forecast =
              directory.flatMap(
                  saved -> PredictionStore.first(saved, details, new LogListener()::warning));
          PredictionStore.leading(ReportFormats.byName(format), forecast).write(details, text);
          return text.toString();
        });
  }

  /**
   * Returns JMH's table: {@code thrpt} rows for throughput, and {@code sample} rows for latency.
   */
  public String jmhTable() {
    return as("jmh-table");
  }

  /** Returns the summary and its table, with hints that name methods instead of options. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    return BenchException.unchecked(
        () -> {
          TerminalWriter.USUAL.writeSummary(
              Presenter.of(details).document().withoutCommand(), text);
          return ProgramHints.of(details).reword(text.toString());
        });
  }
}
