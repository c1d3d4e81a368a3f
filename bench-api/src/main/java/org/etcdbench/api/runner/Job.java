package org.etcdbench.api.runner;

import java.util.Optional;
import org.etcdbench.core.run.Plan;

/**
 * One result that an experiment will produce.
 *
 * @param name the directory name, without its timestamp
 * @param writes all loads, used to estimate database growth
 * @param resumed the result to continue
 */
record Job(String name, Plan plan, Plan writes, Site site, Optional<Resumption> resumed) {

  Job(String name, Plan plan, Plan writes, Site site) {
    this(name, plan, writes, site, Optional.empty());
  }

  Job(String name, Plan plan, Site site) {
    this(name, plan, plan, site);
  }
}
