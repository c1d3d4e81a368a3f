package org.etcdbench.api;

import java.net.URI;
import java.util.List;
import java.util.Set;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.ClusterProvider;
import org.etcdbench.core.cluster.MemberFacts;
import org.etcdbench.core.cluster.binary.VersionPrefix;
import org.etcdbench.core.cluster.existing.ExistingClusters;
import org.etcdbench.core.cluster.existing.ExistingSettings;
import org.etcdbench.core.cluster.existing.RunPrefix;
import org.etcdbench.core.observe.metrics.FactsFromMetrics;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.run.EtcdSecurity;
import org.etcdbench.core.run.Growth;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.time.Time;

/** Members that run already: they have the number and the names that they have. */
record ExistingSite(List<URI> urls, Access access) implements Site {
  @Override
  public Plan plan(Bench bench) throws ClusterException {
    try (ExistingClusters there =
        new ExistingClusters(
            ExistingSettings.of(urls, "names"), access, MemberFacts.NONE, Time.SYSTEM)) {
      Plan plan = bench.set("members", there.size()).plan(new MemberNames(there.names()));
      if (!plan.etcdArgs().isEmpty()
          || !plan.security().equals(EtcdSecurity.NONE)
          || !plan.machine().peerDelay().none()
          || plan.machine().cpus() instanceof CpuShare.Cpus) {
        throw new IllegalArgumentException(
            "etcd.args, etcd.tls, etcd.auth, peer-delay and member-cpus are for EtcdBench.local:"
                + " these members run already");
      }
      return plan;
    }
  }

  @Override
  public ClusterProvider clusters(Plan plan, String resultId) {
    String runId = RunPrefix.runId(resultId, Long.hashCode(Time.SYSTEM.nanoTime()), false);
    return new ExistingClusters(
        new ExistingSettings(
            urls,
            runId,
            false,
            Set.of(),
            ExistingSettings.DEFAULT_HASH_UP_TO_BYTES,
            Growth.of(plan).bytes(),
            VersionPrefix.parse(plan.etcdVersion())),
        access,
        new FactsFromMetrics(access, Time.SYSTEM),
        Time.SYSTEM);
  }
}
