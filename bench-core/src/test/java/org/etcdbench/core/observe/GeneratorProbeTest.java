package org.etcdbench.core.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.driver.Driver;
import org.etcdbench.core.driver.DriverSamples;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.driver.ForwardingConnection;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.junit.jupiter.api.Test;

class GeneratorProbeTest {
  private static final long STRETCH_NS = 200_000_000;

  /** Linux reports the user and the system time of a process in steps of this length. */
  private static final long TICK_NS = 10_000_000;

  /** Uses this much CPU time, however busy the machine is. */
  private static void spin(long ns) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long startNs = threads.getCurrentThreadCpuTime();
    while (threads.getCurrentThreadCpuTime() - startNs < ns) {
      Thread.onSpinWait();
    }
  }

  @Test
  void seesTheCpuThatAThreadTakes() {
    GeneratorProbe probe = GeneratorProbe.start(Time.SYSTEM);
    spin(STRETCH_NS);
    GeneratorProbe.Stretch busy = probe.lap();

    assertThat(busy.elapsedNs()).isGreaterThanOrEqualTo(STRETCH_NS);
    assertThat(busy.cpuNs()).isGreaterThanOrEqualTo(STRETCH_NS - 3 * TICK_NS);
    assertThat(busy.busiestThreadPct() / 100 * busy.elapsedNs())
        .isBetween(0.99 * STRETCH_NS, busy.cpuNs() + 3.0 * TICK_NS);
  }

  @Test
  void countsADriverThreadThatBecomesKnownDuringTheStretch() {
    Set<Thread> known = new HashSet<>();
    try (Driver driver = Drivers.open(DriverKind.LOOPBACK, DriverSamples.settings(Await.LIMIT));
        Connection connection =
            new ForwardingConnection(
                driver.connect(new Endpoint("m1", URI.create("http://m1:1")))) {
              @Override
              public Set<Thread> ioThreads() {
                return known;
              }
            }) {
      GeneratorProbe probe = GeneratorProbe.start(Time.SYSTEM, List.of(connection));
      assertThat(probe.lap().driverCpuNs()).isNull();

      spin(STRETCH_NS);
      known.add(Thread.currentThread());

      assertThat(probe.lap().driverCpuNs()).isGreaterThanOrEqualTo(STRETCH_NS);
    }
  }

  @Test
  void excludesRelayThreads() throws InterruptedException {
    AtomicBoolean over = new AtomicBoolean();
    Thread relay =
        new Thread(
            () -> {
              while (!over.get()) {
                Thread.onSpinWait();
              }
            },
            PeerDelay.THREAD + "-1-1");
    relay.start();
    GeneratorProbe probe = GeneratorProbe.start(Time.SYSTEM);
    Time.SYSTEM.sleepUntil(Time.SYSTEM.nanoTime() + STRETCH_NS);
    GeneratorProbe.Stretch idle = probe.lap();
    over.set(true);
    relay.join();

    assertThat(idle.busiestThreadPct()).isLessThan(40);
  }

  @Test
  void beginsANewStretchWithEachLap() throws InterruptedException {
    GeneratorProbe probe = GeneratorProbe.start(Time.SYSTEM);
    spin(STRETCH_NS);
    probe.lap();
    Time.SYSTEM.sleepUntil(Time.SYSTEM.nanoTime() + STRETCH_NS);
    GeneratorProbe.Stretch idle = probe.lap();

    assertThat(idle.elapsedNs()).isGreaterThanOrEqualTo(STRETCH_NS);
    assertThat(idle.busiestThreadPct()).isLessThan(80);
  }
}
