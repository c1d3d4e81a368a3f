package org.etcdbench.core.run.scenario;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.plan.FreshMembers;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.Status;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.run.guard.OutOfMemory;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.SpillFile;

/** Operations on a {@link Session} that all kinds of benchmark share. */
public final class Sessions {
  private Sessions() {}

  /**
   * Executes one run on a running cluster.
   *
   * @param run the repetition number, starting at 1
   * @param position the position among all runs, starting at 1
   * @param load observes the requests and may stop the load, or {@link LoadWatch#NONE}
   */
  public static MeasuredRun execute(
      Session session,
      Plan plan,
      Scenario scenario,
      int run,
      int position,
      HeldCluster held,
      RunContext context,
      LoadWatch load)
      throws ClusterException, InterruptedException {
    Cluster cluster = held.cluster();
    session.listener().clusterReady(cluster);
    boolean reusesCluster = !cluster.managed() || plan.freshMembers() == FreshMembers.REPETITION;
    try {
      MeasuredRun result =
          new ScenarioRun(
                  session.time(),
                  session.listener(),
                  plan.iterationLimit(),
                  cluster,
                  held.driver(session, scenario, reusesCluster),
                  scenario,
                  run,
                  plan.observe(),
                  plan.stopRules(),
                  load,
                  session.crew(),
                  new SpillFile(session.directory().orElseGet(Sessions::temporaryDirectory)))
              .execute(position, Caveats.of(session.clusters(), cluster, scenario), held, context);
      if (result.run().findings().stream().anyMatch(Finding::invalidates)) {
        session.listener().runWentWrong(scenario, run, cluster);
      }
      return result;
    } catch (ClusterException e) {
      session.listener().runWentWrong(scenario, run, cluster);
      throw e;
    } catch (OutOfMemoryError e) {
      // the load ended without waiting for its requests
      cluster.lateWrites().expect();
      throw OutOfMemory.failure(e);
    }
  }

  private static Path temporaryDirectory() {
    return Path.of(System.getProperty("java.io.tmpdir"));
  }

  /** Builds a result from the rows measured so far. */
  public static BenchResult result(
      Session session, Plan plan, Instant startedAt, Status status, List<ScenarioResult> rows) {
    return result(session, plan, startedAt, status, rows, plan.source(), List.of());
  }

  /** Builds a result from rows that were merged from other results. */
  public static BenchResult result(
      Session session,
      Plan plan,
      Instant startedAt,
      Status status,
      List<ScenarioResult> rows,
      BenchResult.ProfileSource source,
      List<BenchResult> parts) {
    return new BenchResult(
        BenchResult.SCHEMA_VERSION,
        session.id(),
        status,
        startedAt,
        session.time().now(),
        source,
        new Environments(session.clusters(), plan.drivers(), session.toolVersion()).of(rows, parts),
        rows,
        null,
        null);
  }
}
