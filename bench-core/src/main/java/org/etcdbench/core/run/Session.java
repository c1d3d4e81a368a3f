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
 * The services that a benchmark needs to run a plan.
 *
 * @param id the result's ID
 * @param toolVersion the etcd-bench version to record in the result
 * @param ownDrivers creates the driver for each run of a custom operation
 * @param crew the workers that this process leads; empty for a single process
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
  /** Creates a session that fills members through the API. */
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

  /** Creates a single-process session with only the built-in drivers. */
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

  /** Returns a copy that leads the given workers, if any. */
  public Session leading(Optional<Crew> workers) {
    return new Session(id, clusters, toolVersion, time, listener, ownDrivers, workers, images);
  }

  Session reportingTo(RunListener other) {
    return new Session(id, clusters, toolVersion, time, other, ownDrivers, crew, images);
  }

  /**
   * Executes one run on a running cluster.
   *
   * @param run the repetition number, starting at 1
   * @param position the position among all runs, starting at 1
   * @param edges checks the cluster before and after the run
   * @param load observes the requests and may stop the load, or {@link LoadWatch#NONE}
   * @param lockstep synchronizes simultaneous runs
   */
  MeasuredRun execute(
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
    boolean reusesCluster = !cluster.managed() || plan.freshMembers() == FreshMembers.REPETITION;
    Supplier<Driver> driver =
        () ->
            scenario.driver() == DriverKind.OTHER
                ? ownDrivers.apply(scenario)
                : ScenarioDrivers.open(scenario, cluster, reusesCluster, time);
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
              .execute(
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

  /** Builds a result from the rows measured so far. */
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
