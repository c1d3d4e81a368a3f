package org.etcdbench.core.driver;

import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeanWatchIT {
  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  private static final class Ignoring implements WatchListener {
    @Override
    public void received(int watcher, long revision, byte[] mark) {}

    @Override
    public void ended(int watchers, String why) {}
  }

  private static WeakReference<WatchConnection> closedWatch(Driver driver, Endpoint member)
      throws Exception {
    WatchConnection watch =
        driver.watch(
            member, new WatchedKeys(new byte[] {'a'}, new byte[] {'b'}, 0), 1, new Ignoring());
    watch.ready().toCompletableFuture().get(Await.LIMIT.toSeconds(), TimeUnit.SECONDS);
    watch.close();
    return new WeakReference<>(watch);
  }

  @Test
  void aClosedWatchIsReleasedBeforeItsTimeout() throws Exception {
    try (LocalClusters clusters =
            LocalClusters.prepare(
                EtcdForTests.settings(EtcdForTests.any(), directory), Time.SYSTEM);
        Cluster cluster = clusters.open(1, "watched");
        Driver driver = new LeanDriver(DriverSamples.settings(Duration.ofHours(1)))) {
      WeakReference<WatchConnection> watch = closedWatch(driver, cluster.endpoints().get(0));

      Await.until(
          "the closed watch is collected",
          () -> {
            System.gc();
            return watch.refersTo(null);
          });
    }
  }
}
