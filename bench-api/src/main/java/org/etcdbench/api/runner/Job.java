package org.etcdbench.api.runner;

import org.etcdbench.core.run.Plan;

/**
 * One result that an experiment will produce.
 *
 * @param name of the result's directory, after the time
 * @param writes every load that it sends, for the estimate of database growth
 */
record Job(String name, Plan plan, Plan writes, Site site) {

  Job(String name, Plan plan, Site site) {
    this(name, plan, plan, site);
  }
}
