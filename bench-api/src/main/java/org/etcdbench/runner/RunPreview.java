package org.etcdbench.runner;

import java.time.Duration;
import java.util.List;
import org.etcdbench.core.plan.Plan;

/**
 * What an experiment will do.
 *
 * @param plans one for each result
 * @param expected about how long it takes; for a capacity search, at most
 * @param notice lines to show before anything is written to an existing cluster or to hosts; empty
 *     for members on this machine, and for workers other than the first
 * @param warnings to show before it starts
 */
public record RunPreview(
    List<Plan> plans, Duration expected, List<String> notice, List<String> warnings) {

  /** The first plan; only a comparison has others. */
  public Plan plan() {
    return plans.get(0);
  }
}
