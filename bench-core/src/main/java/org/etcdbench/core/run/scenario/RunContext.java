package org.etcdbench.core.run.scenario;

import org.etcdbench.core.run.checks.ClusterEdges;

/**
 * How a run relates to the other runs of its benchmark.
 *
 * @param edges checks the cluster before and after the run
 * @param lockstep synchronizes simultaneous runs
 * @param onlyCpuTime whether the run serves only to measure the members' CPU time per request
 * @param progress receives a long run before it ends
 */
public record RunContext(
    ClusterEdges edges, Lockstep lockstep, boolean onlyCpuTime, RunProgress progress) {

  /** The context of an ordinary run, during which no other takes place. */
  public static RunContext alone(ClusterEdges edges) {
    return new RunContext(edges, Lockstep.alone(), false, RunProgress.NONE);
  }
}
