package org.etcdbench.core.run.scenario;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.load.LoadWatch;
import org.etcdbench.core.plan.ObserveSettings;
import org.etcdbench.core.plan.StopRules;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.checks.ClusterEdges;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.SpillFile;

/** Runs one scenario on a cluster that no other run shares. */
public final class ScenarioRuns {

  private ScenarioRuns() {}

  public static MeasuredRun execute(
      Time time,
      RunListener listener,
      Duration iterationLimit,
      Cluster cluster,
      Driver driver,
      Scenario scenario,
      int run,
      ObserveSettings observe,
      int position,
      List<Finding> caveats)
      throws ClusterException, InterruptedException {
    return new ScenarioRun(
            time,
            listener,
            iterationLimit,
            cluster,
            () -> driver,
            scenario,
            run,
            observe,
            StopRules.NEVER,
            LoadWatch.NONE,
            Optional.empty(),
            new SpillFile(Path.of(System.getProperty("java.io.tmpdir"))))
        .execute(
            position,
            caveats,
            HeldCluster.of(cluster, listener),
            RunContext.alone(new ClusterEdges(cluster, time, null, false)));
  }
}
