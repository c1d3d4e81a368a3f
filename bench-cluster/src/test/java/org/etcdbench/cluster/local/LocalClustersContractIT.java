package org.etcdbench.cluster.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.ClusterProviderContract;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.EtcdProcesses;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.io.TempDir;

@SystemTest
class LocalClustersContractIT extends ClusterProviderContract {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  Path workRoot;

  @Override
  protected ClusterProvider provider() throws Exception {
    return LocalClusters.prepare(EtcdForTests.settings(EtcdForTests.any(), workRoot), Time.SYSTEM);
  }

  @Override
  protected void requireNothingLeft() throws Exception {
    EtcdProcesses.awaitEnd(EtcdProcesses.all(workRoot));
    assertThat(EtcdProcesses.all(workRoot)).isEmpty();
  }
}
