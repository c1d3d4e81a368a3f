package org.etcdbench.cli.run;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.etcdbench.cli.console.Countdown;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Words;

/** Shows the runs of one plan in a live display. */
final class LiveRuns implements RunListener {
  private final Shared all;
  private final RunTally tally;
  private final String variant;
  private final TestNames names;
  private final TestNames namesAtAnySize;

  /**
   * What the plans of an experiment have in common.
   *
   * @param variants the name of each plan; a single plan has an empty name
   * @param estimate the time left; is called on another thread
   */
  record Shared(
      LiveStatus status,
      List<RunTally> tallies,
      List<String> variants,
      Supplier<Duration> estimate,
      Countdown countdown,
      Time time) {

    private String clock() {
      countdown.correct(estimate.get());
      return countdown.text();
    }

    private int position() {
      return tallies.stream().mapToInt(RunTally::position).sum();
    }

    private int total() {
      return tallies.stream().mapToInt(RunTally::total).sum();
    }
  }

  LiveRuns(Shared all, int plan) {
    this.all = all;
    this.tally = all.tallies().get(plan);
    this.variant = all.variants().get(plan);
    this.names = new TestNames(tally.plan());
    this.namesAtAnySize = new TestNames(tally.plan(), ScenarioKey.MEMBERS);
  }

  @Override
  public void generatorWarmup(Duration duration) {
    all.status().begin("", all::clock, "warming up the load generator", "");
  }

  @Override
  public void runStarted(Scenario scenario, int run, int position, int total) {
    begin(scenario, "");
  }

  @Override
  public void oneCpuRunStarted(Scenario scenario, int run, int position, int total) {
    begin(scenario, " on one CPU");
  }

  private void begin(Scenario scenario, String place) {
    if (!tally.isReportedLate()) {
      all.status().begin(position(), all::clock, "starting", subject(scenario) + place);
    }
  }

  private String position() {
    int first = all.position();
    int last = first + tally.simultaneous().size() - 1;
    if (all.total() == 1) {
      return "";
    }
    return (first == last ? "run " + first : "runs " + first + "-" + last) + " of " + all.total();
  }

  private String subject(Scenario scenario) {
    List<Scenario> simultaneous = tally.simultaneous();
    List<String> sizes =
        simultaneous.stream()
            .map(Scenario::members)
            .distinct()
            .sorted()
            .map(String::valueOf)
            .toList();
    if (sizes.size() > 1) {
      return namesAtAnySize.of(scenario) + ", " + Words.list(sizes) + " members" + variant(1);
    }
    return names.of(scenario) + variant(simultaneous.size());
  }

  private String variant(int simultaneous) {
    if (variant.isEmpty()) {
      return "";
    }
    return " (" + (simultaneous > 1 ? Words.list(all.variants()) : variant) + ")";
  }

  @Override
  public void clusterReady(Cluster cluster) {
    phase(() -> "preparing");
  }

  @Override
  public void iterationStarted(Scenario scenario, IterationResult.Kind kind, int index) {
    if (kind == IterationResult.Kind.WARMUP) {
      phase(() -> "warming up");
    } else if (scenario.phases().isEmpty()) {
      phase(() -> "measuring");
    } else {
      // the phases of a load follow each other without an event
      long startNs = all.time().nanoTime();
      phase(() -> loadPhase(scenario.phases(), Duration.ofNanos(all.time().nanoTime() - startNs)));
    }
  }

  private static String loadPhase(List<Phase> phases, Duration elapsed) {
    int index = 0;
    while (index < phases.size() - 1 && phases.get(index).end().compareTo(elapsed) <= 0) {
      index++;
    }
    return "measuring phase "
        + (index + 1)
        + " of "
        + phases.size()
        + phases.get(index).named().map(name -> " (" + name + ")").orElse("");
  }

  @Override
  public void runMeasured(Scenario scenario, RunResult run, BenchResult soFar) {
    phase(() -> "cleaning up");
  }

  @Override
  public void otherClients(String waited) {
    all.status().otherClients(waited);
  }

  private void phase(Supplier<String> name) {
    if (!tally.isReportedLate()) {
      all.status().phase(name);
    }
  }

  @Override
  public void repetitionEnded(int repetition, BenchResult soFar) {
    if (all.position() == all.total()) {
      all.status().finishing();
    }
  }
}
