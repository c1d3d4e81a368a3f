package org.etcdbench.cli.run;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.run.benchmark.Estimate;
import org.etcdbench.core.run.benchmark.PlannedRuns;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Iterations;
import org.etcdbench.core.scenario.PerMemberServers;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Units;
import org.etcdbench.runner.LocalMethod;
import org.etcdbench.runner.RunPreview;
import org.etcdbench.runner.UncheckedTargets;

/** Prints what a plan would run, and for how long. */
public final class DryRun {
  private static final String GAP = "  ";
  private static final List<String> HEADER =
      List.of(
          "members",
          "driver",
          "operation",
          "consistency",
          "target",
          "load",
          "key",
          "value",
          "warm-up",
          "measurement",
          "time per run");

  /** The numeric columns, which are right-aligned. */
  private static final Set<Integer> RIGHT_ALIGNED = Set.of(0, 5, 6, 7);

  /** The settings that the columns of {@link #HEADER} show. */
  private static final Set<ScenarioKey> ALWAYS_SHOWN =
      EnumSet.of(
          ScenarioKey.MEMBERS,
          ScenarioKey.DRIVER,
          ScenarioKey.OPERATION,
          ScenarioKey.CONSISTENCY,
          ScenarioKey.TARGET,
          ScenarioKey.CONNS,
          ScenarioKey.CLIENTS,
          ScenarioKey.RATE,
          ScenarioKey.ARRIVAL,
          ScenarioKey.KEY_SIZE,
          ScenarioKey.KEY_SET,
          ScenarioKey.VALUE_SIZE);

  private DryRun() {}

  /**
   * Prints the plan of a single result. Local members get the method that this machine allows.
   *
   * @param timeLimited whether an option limits the time, which the plan does not show
   */
  public static void print(
      RunPreview preview, ClusterOptions cluster, boolean timeLimited, Time time, PrintWriter out)
      throws InterruptedException {
    Optional<LocalMethod> method =
        cluster.localWithoutWorkers() ? LocalMethod.probe(preview.plan(), time) : Optional.empty();
    printTests(preview.plan(), method, preview.expected(), cluster.existing(), out);
    printAssumptions(preview.plan(), test -> !timeLimited, out);
  }

  /** Prints the plan of one of several compared variants, which have no extra runs. */
  static void printVariant(Plan plan, boolean sideBySide, PrintWriter out) {
    printTests(plan, Optional.empty(), Estimate.of(plan), false, out);
    // tests that run side by side are never replaced
    printAssumptions(plan, test -> !(sideBySide && test.saturates()), out);
  }

  /**
   * Prints a plan's duration and tests.
   *
   * @param expected the duration before the method is known
   */
  static void printTests(
      Plan plan,
      Optional<LocalMethod> method,
      Duration expected,
      boolean existing,
      PrintWriter out) {
    PlannedRuns runs = method.map(LocalMethod::runs).orElse(PlannedRuns.only(plan));
    out.printf(
        Locale.ROOT,
        "%s: %s = %s, about %s%n",
        plan.source().name(),
        testsAndRuns(runs),
        Units.count(runs.runs(0, plan.repetitions()), "run"),
        Units.clock(expected.plus(method.map(LocalMethod::addedTime).orElse(Duration.ZERO))));
    method.ifPresent(known -> out.println(known.cpus().sentence() + "."));
    method
        .flatMap(known -> new UncheckedTargets(plan).underQuota(known.cpus()))
        .ifPresent(text -> out.println("WARNING: " + text));
    if (runs.oneCpu()) {
      out.println("The headline is an estimate from extra runs with all members on one CPU.");
    }
    out.println();

    List<Setting<?>> further = furtherColumns(plan.scenarios());
    List<List<String>> rows = new ArrayList<>();
    rows.add(inserted(HEADER, further.stream().map(Setting::label).toList()));
    Function<Scenario, Duration> time =
        existing ? Estimate::ofRunOnExistingCluster : Estimate.ofEachRun(plan);
    for (Scenario test : plan.scenarios()) {
      List<String> values =
          further.stream().map(setting -> setting.valueIn(test).orElse("-")).toList();
      rows.add(inserted(row(test, time.apply(test)), values));
    }
    printAligned(rows, out);
    printDatabases(plan, out);
    printPhases(plan, out);
  }

  private static String testsAndRuns(PlannedRuns runs) {
    Plan plan = runs.plan();
    int most = runs.tests(plan.repetitions()).size();
    int others = plan.scenarios().size() - most;
    List<String> products = new ArrayList<>();
    if (most > 0) {
      products.add(product(most, plan.repetitions()));
    }
    if (others > 0) {
      products.add(product(others, plan.fullRepetitions()));
    }
    if (runs.oneCpu()) {
      products.add(product(runs.oneCpuTests().size(), plan.repetitions()) + " on one CPU");
    }
    return String.join(" + ", products);
  }

  private static String product(int tests, int runs) {
    return Units.count(tests, "test") + " x " + Units.count(runs, "run");
  }

  /** Returns the other settings in which the tests differ, one for each label. */
  private static List<Setting<?>> furtherColumns(List<Scenario> tests) {
    Map<String, Setting<?>> byLabel = new LinkedHashMap<>();
    for (Setting<?> setting : Settings.ALL) {
      if (setting.column().filter(ALWAYS_SHOWN::contains).isEmpty()
          && Settings.distinguishes(setting, tests)) {
        byLabel.putIfAbsent(setting.label(), setting);
      }
    }
    return List.copyOf(byLabel.values());
  }

  /** Puts further cells before those about time. */
  private static List<String> inserted(List<String> row, List<String> further) {
    List<String> cells = new ArrayList<>(row);
    cells.addAll(HEADER.indexOf("warm-up"), further);
    return cells;
  }

  private static List<String> row(Scenario scenario, Duration time) {
    return List.of(
        Integer.toString(scenario.members()),
        scenario.driver().label(),
        scenario.operation().label(),
        scenario.readConsistency().map(Consistency::label).orElse("-"),
        scenario.target().label(),
        scenario.load().label(),
        scenario
            .data()
            .existingKeys()
            .map(ExistingKeys::label)
            .orElse(Integer.toString(scenario.data().keySizeBytes())),
        scenario.data().existing() == null ? scenario.data().valueSizes() : "-",
        text(scenario.warmup()),
        measurement(scenario),
        Units.clock(time));
  }

  private static String text(Iterations iterations) {
    if (iterations.count() == 0) {
      return "none";
    }
    return iterations.length() instanceof IterationLength.Steady steady
        ? steady + ", at most " + Durations.format(steady.limit())
        : iterations.count() + " x " + iterations.length();
  }

  private static String measurement(Scenario scenario) {
    int phases = scenario.phases().size();
    String several = Units.count(phases, "phase") + ", ";
    return phases == 0 ? text(scenario.measurement()) : several + scenario.measurement().length();
  }

  private static void printAligned(List<List<String>> rows, PrintWriter out) {
    int[] widths = new int[rows.get(0).size()];
    for (List<String> row : rows) {
      for (int column = 0; column < widths.length; column++) {
        widths[column] = Math.max(widths[column], row.get(column).length());
      }
    }
    for (List<String> row : rows) {
      List<String> cells = new ArrayList<>();
      for (int column = 0; column < widths.length; column++) {
        String blanks = " ".repeat(widths[column] - row.get(column).length());
        boolean right = RIGHT_ALIGNED.contains(column);
        cells.add(right ? blanks + row.get(column) : row.get(column) + blanks);
      }
      out.println(String.join(GAP, cells).stripTrailing());
    }
  }

  /** Prints the databases that members start with, if there are any. */
  static void printDatabases(Plan plan, PrintWriter out) {
    List<Database> databases =
        plan.scenarios().stream().flatMap(test -> test.stored().stream()).distinct().toList();
    if (!databases.isEmpty()) {
      out.println();
      out.println("Databases, each built once unless it is cached:");
      databases.forEach(database -> out.println("  " + DisturbProgress.describe(database)));
    }
  }

  private static void printPhases(Plan plan, PrintWriter out) {
    Set<List<Phase>> distinct = new LinkedHashSet<>();
    plan.scenarios().stream()
        .map(Scenario::phases)
        .filter(phases -> !phases.isEmpty())
        .forEach(distinct::add);
    for (List<Phase> phases : distinct) {
      out.println();
      out.println("Phases:");
      phases.forEach(
          phase -> out.println("  at " + Durations.format(phase.at()) + ": " + phase.label()));
    }
  }

  private static void printAssumptions(Plan plan, Predicate<Scenario> addsTime, PrintWriter out) {
    List<String> lines = new ArrayList<>();
    Duration replacing =
        plan.scenarios().stream()
            .filter(addsTime)
            .map(Estimate.ofEachRun(plan))
            .reduce(Duration.ZERO, Duration::plus)
            .multipliedBy(plan.maxReplacements());
    // under a time limit, a replacement takes the time of another run
    if (!replacing.isZero() && plan.source().runGoal().isEmpty()) {
      lines.add(
          "Replacing spoiled runs, at most "
              + plan.maxReplacements()
              + " per test, can add "
              + Units.clock(replacing)
              + ".");
    }
    if (plan.scenarios().stream()
        .anyMatch(test -> PerMemberServers.determine(ScenarioKey.CONNS, test))) {
      lines.add(
          "Each voting member has its own API server, so conns is rounded up to a multiple of their number.");
    }
    if (plan.forked()) {
      lines.add(
          "Each repetition runs in a separate process with its own warm-up; use --runs N to run them all in one process.");
    }
    if (uses(plan, IterationLength.Requests.class)) {
      lines.add(
          "The duration of iterations with a fixed request count is estimated from an assumed rate.");
    }
    if (uses(plan, IterationLength.Steady.class)) {
      lines.add(
          "The duration of a warm-up that waits for steady state is estimated as one and a half windows.");
    }
    if (!lines.isEmpty()) {
      out.println();
      out.println(lines.stream().collect(Collectors.joining(System.lineSeparator())));
    }
  }

  private static boolean uses(Plan plan, Class<? extends IterationLength> kind) {
    return plan.scenarios().stream()
        .anyMatch(
            scenario ->
                kind.isInstance(scenario.measurement().length())
                    || kind.isInstance(scenario.warmup().length()));
  }
}
