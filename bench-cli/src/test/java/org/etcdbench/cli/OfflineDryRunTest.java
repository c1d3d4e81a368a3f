package org.etcdbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.etcdbench.cli.console.ExitCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Downloads go to a proxy that counts its connections, and closes them. */
@EnabledOnOs(OS.LINUX)
class OfflineDryRunTest {
  @TempDir private Path cache;

  private final AtomicInteger connections = new AtomicInteger();
  private final ServerSocket proxy = new ServerSocket(0, 0, InetAddresses.forString("127.0.0.1"));

  OfflineDryRunTest() throws IOException {}

  @BeforeEach
  void startProxy() {
    new Thread(this::countConnections).start();
  }

  private void countConnections() {
    try {
      while (true) {
        Socket client = proxy.accept();
        connections.incrementAndGet();
        client.close();
      }
    } catch (IOException closed) {
      // the test has ended
    }
  }

  @AfterEach
  void stopProxy() throws IOException {
    proxy.close();
  }

  private CliRun run(String command) {
    String url = "http://127.0.0.1:" + proxy.getLocalPort();
    return CliRun.runWith(
        Map.of("ETCD_BENCH_CACHE", cache.toString(), "https_proxy", url, "http_proxy", url),
        (command + " --out " + cache.resolve("results")).split(" ", -1));
  }

  private void cacheEtcd(String version) throws IOException {
    Path file = Files.createDirectories(cache.resolve("etcd").resolve(version)).resolve("etcd");
    Files.writeString(file, "#!/bin/sh\necho 'etcd Version: " + version + "'\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          run quick                                          | download etcd 3.5.16
          run quick --etcd-version 3.5.16,3.6.4              | download etcd 3.6.4
          run quick --cluster docker                         | quay.io/coreos/etcd:v3.5.16
          run storage -p db-size=32MiB                       | download etcd 3.5.30
          run storage -p db-size=32MiB --etcd-version latest | the latest release
          capacity writes --slo p99<1s --etcd-version 3.6    | download etcd 3.6
          benchmark --members 1 put                          | download etcd 3.5.16
          disturb failures --etcd-version 3.5.16,3.5.30      | download etcd 3.5.30
          disturb failures --event upgrade=3.6@5s            | download etcd 3.6
          """)
  void aDryRunNamesWhatItWouldFetchAndFetchesNothing(String command, String fetched) {
    CliRun run = run(command + " --dry-run").endsWith(ExitCode.OK);

    assertThat(run.err()).containsOnlyOnce(fetched);
    assertThat(connections).hasValue(0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run writes -p etcd.args=--auto-compaction-retention=1s",
        "run writes --against etcd.flags.auto-compaction-retention=1s",
        "run writes -p etcd.env.ETCD_AUTO_COMPACTION_RETENTION=0,1s",
        "run writes -p etcd.flags.auto-compaction-retention=1s,0 --cluster docker",
        "capacity writes --slo p99<1s -p etcd.flags.auto-compaction-retention=1s",
        "disturb failures --event kill-leader@5s --against etcd.flags.auto-compaction-retention=1s"
      })
  void allSidesAvoidTheCompactionBugIfOneCompacts(String command) {
    assertThat(run(command + " --dry-run").endsWith(ExitCode.OK).err())
        .contains("3.5.30")
        .doesNotContain("3.5.16");
  }

  @Test
  void aCachedVersionIsNoDownload() throws IOException {
    cacheEtcd("3.5.30");

    assertThat(run("run storage -p db-size=32MiB --dry-run").endsWith(ExitCode.OK).err())
        .doesNotContain("download");
  }

  @Test
  void aDryRunRefusesAnUpgradeThatSkipsAVersionWithoutItsBinaries() {
    CliRun run = run("disturb failures --etcd-version 3.4.23 --event upgrade=3.6.4@5s --dry-run");

    assertThat(run.endsWith(ExitCode.USAGE).err()).contains("from 3.4.23 to 3.5");
    assertThat(connections).hasValue(0);
  }

  @Test
  void aRealRunStillFetches() {
    run("run storage -p db-size=32MiB --etcd-version latest").endsWith(ExitCode.FAILED);

    assertThat(connections).hasPositiveValue();
  }
}
