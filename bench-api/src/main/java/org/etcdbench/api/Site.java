package org.etcdbench.api;

import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.ClusterProvider;
import org.etcdbench.core.cluster.binary.EtcdNotFoundException;
import org.etcdbench.core.run.Plan;

/** Where the members of a benchmark are. */
sealed interface Site permits LocalSite, ExistingSite {
  /** What a benchmark comes to with these members. */
  Plan plan(Bench bench) throws ClusterException;

  ClusterProvider clusters(Plan plan, String resultId)
      throws ClusterException, EtcdNotFoundException, InterruptedException;
}
