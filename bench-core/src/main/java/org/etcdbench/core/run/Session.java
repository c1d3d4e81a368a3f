package org.etcdbench.core.run;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.etcdbench.core.cluster.Cluster;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.ClusterProvider;
import org.etcdbench.core.cluster.DatabaseImages;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.verdict.ClusterEdges;
import org.etcdbench.core.workers.Crew;

/**
 * With what a plan is measured, whoever says in which order.
 *
 * @param id names the result
 * @param clusters where members come from
 * @param toolVersion version of this harness, for the result
 * @param time clock and waiting
 * @param listener is told how it gets on
 * @param ownDrivers makes the driver of each run of a scenario whose driver is none of ours
 * @param crew the workers of which this process is the first; empty if it is alone
 * @param images databases that the members can start from; empty to fill them through the API
 */
public record Session(
    String id,
    ClusterProvider clusters,
    String toolVersion,
    Time time,
    RunListener listener,
    Function<Scenario, Driver> ownDrivers,
    Optional<Crew> crew,
    Optional<DatabaseImages> images) {
  /** With members that are filled through the API. */
  public Session(
      String id,
      ClusterProvider clusters,
      String toolVersion,
      Time time,
      RunListener listener,
      Function<Scenario, Driver> ownDrivers,
      Optional<Crew> crew) {
    this(id, clusters, toolVersion, time, listener, ownDrivers, crew, Optional.empty());
  }

  /** With our drivers alone. */
  public Session(
      String id, ClusterProvider clusters, String toolVersion, Time time, RunListener listener) {
    this(
        id,
        clusters,
        toolVersion,
        time,
        listener,
        scenario -> {
          throw new IllegalArgumentException(
              "no code is registered to send the requests of " + scenario.id());
        },
        Optional.empty());
  }

  /** The same as the first of these workers; empty for none. */
  public Session leading(Optional<Crew> workers) {
    return new Session(id, clusters, toolVersion, time, listener, ownDrivers, workers, images);
  }

  /** The same with another listener. */
  Session reportingTo(RunListener other) {
    return new Session(id, clusters, toolVersion, time, other, ownDrivers, crew, images);
  }

  /**
   * Carries out one run on a cluster that is ready.
   *
   * @param run number of the repetition, from 1
   * @param position place in the order in which all runs are carried out, from 1
   * @param edges looks at the cluster before and after
   * @param load sees the requests, and may end it; {@link LoadWatch#NONE} if nobody does
   * @param lockstep keeps it in step with simultaneous runs
   */
  MeasuredRun carryOut(
      Plan plan,
      Scenario scenario,
      int run,
      int position,
      HeldCluster held,
      ClusterEdges edges,
      LoadWatch load,
      Lockstep lockstep)
      throws ClusterException, InterruptedException {
    Cluster cluster = held.cluster();
    boolean goesOn = !cluster.managed() || plan.freshMembers() == FreshMembers.REPETITION;
    Supplier<Driver> driver =
        () ->
            scenario.driver() == DriverKind.OTHER
                ? ownDrivers.apply(scenario)
                : ScenarioDrivers.open(scenario, cluster, goesOn, time);
    try {
      MeasuredRun result =
          new ScenarioRun(
                  time,
                  listener,
                  plan.iterationLimit(),
                  cluster,
                  driver,
                  scenario,
                  run,
                  plan.observe(),
                  plan.stopRules(),
                  load,
                  crew)
              .carryOut(
                  position,
                  Caveats.of(clusters, cluster, scenario),
                  edges,
                  held.prefill(),
                  lockstep);
      if (result.run().findings().stream().anyMatch(Finding::invalidates)) {
        listener.runWentWrong(scenario, run, cluster);
      }
      return result;
    } catch (ClusterException e) {
      listener.runWentWrong(scenario, run, cluster);
      throw e;
    }
  }

  /** What was measured of a plan until now. */
  BenchResult result(Plan plan, Instant startedAt, Status status, List<ScenarioResult> rows) {
    return new BenchResult(
        BenchResult.SCHEMA_VERSION,
        id,
        status,
        startedAt,
        time.now(),
        plan.source(),
        new Environments(clusters, plan.drivers(), toolVersion)
            .of(rows.stream().map(ScenarioResult::runs).toList()),
        rows,
        null,
        null);
  }
}
