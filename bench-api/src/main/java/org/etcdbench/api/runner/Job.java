package org.etcdbench.api.runner;

import java.util.Optional;
import org.etcdbench.core.run.Plan;

/**
 * One result that an experiment will produce.
 *
 * @param name of the result's directory, after the time
 * @param writes every load that it sends, for the estimate of database growth
 * @param resumed the result that it continues
 */
record Job(String name, Plan plan, Plan writes, Site site, Optional<Resumption> resumed) {

  Job(String name, Plan plan, Plan writes, Site site) {
    this(name, plan, writes, site, Optional.empty());
  }

  Job(String name, Plan plan, Site site) {
    this(name, plan, plan, site);
  }
}
