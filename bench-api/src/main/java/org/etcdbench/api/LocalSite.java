package org.etcdbench.api;

import java.nio.file.Path;
import java.util.Collections;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.ClusterProvider;
import org.etcdbench.core.cluster.binary.BinaryRequest;
import org.etcdbench.core.cluster.binary.EtcdBinaries;
import org.etcdbench.core.cluster.binary.EtcdBinary;
import org.etcdbench.core.cluster.binary.EtcdNotFoundException;
import org.etcdbench.core.cluster.cpu.CpuLimits;
import org.etcdbench.core.cluster.local.LocalClusters;
import org.etcdbench.core.cluster.local.LocalSecurity;
import org.etcdbench.core.cluster.local.LocalSettings;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.run.EtcdSecurity;
import org.etcdbench.core.run.Plan;
import org.etcdbench.core.time.Time;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Members that are started on this machine, with their data where the command line has it. */
record LocalSite() implements Site {
  private static final Logger log = LoggerFactory.getLogger(EtcdBench.class);

  @Override
  public Plan plan(Bench bench) {
    return bench.plan(MemberNames.ours());
  }

  @Override
  public ClusterProvider clusters(Plan plan, String resultId)
      throws ClusterException, EtcdNotFoundException, InterruptedException {
    Path cache = EtcdBinaries.defaultCacheDir(System.getenv());
    EtcdBinary etcd =
        EtcdBinaries.of(System.getenv(), cache, log::info)
            .resolve(new BinaryRequest(null, plan.etcdVersion()));
    // made only for certificates, and for logs of members that do not start
    Path files =
        cache.resolve("library").resolve(resultId + "-" + Long.toHexString(Time.SYSTEM.nanoTime()));
    EtcdSecurity asked = plan.security();
    LocalSecurity security =
        asked.equals(EtcdSecurity.NONE)
            ? null
            : new LocalSecurity(asked.tls(), asked.auth(), files);
    return LocalClusters.prepare(
        new LocalSettings(
            etcd.path(),
            etcd.origin(),
            plan.etcdArgs(),
            cache.resolve("work"),
            files,
            security,
            plan.machine()),
        CpuLimits.prepare(plan.machine().cpus(), Collections.max(plan.sizes()), Time.SYSTEM),
        Time.SYSTEM);
  }
}
