package org.etcdbench.cli.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.RawEtcd;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.time.Time;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The default address is replaced with that of a member which the test starts. */
class DefaultEndpointIT {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  private String put(String defaultEndpoint) throws Exception {
    StringWriter out = new StringWriter();
    CommandLine line =
        new CommandLine(
                BenchmarkCommand.create(
                    new Surroundings(Map.of(), directory, Time.SYSTEM), defaultEndpoint))
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(new StringWriter()));
    line.parseArgs("put", "--total=3", "--out", directory.resolve("results").toString());
    var unused = line.<BenchmarkCommand>getCommand().call();
    return out.toString();
  }

  @Test
  void isUsedOnlyWhileItHoldsNoKeysOfOtherPrograms() throws Exception {
    try (LocalClusters clusters =
            LocalClusters.prepare(
                EtcdForTests.settings(EtcdForTests.any(), directory), Time.SYSTEM);
        Cluster cluster = clusters.open(1, "theirs");
        RawEtcd raw = new RawEtcd(cluster.endpoints().get(0))) {
      String address = cluster.endpoints().get(0).uri().getAuthority();
      raw.put("/etcd-bench/earlier-k1/00000000", "kept");

      assertThat(put(address)).contains("Requests/sec:");

      raw.put("/registry/pods/default/a", "theirs");
      long revision = raw.revision();
      assertThatThrownBy(() -> put(address))
          .isInstanceOf(UsageException.class)
          .hasMessageEndingWith("add --endpoints=" + address);
      assertThat(raw.revision()).isEqualTo(revision);
    }
  }
}
