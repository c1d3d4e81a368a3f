package org.etcdbench.core.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.atomic.AtomicBoolean;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.time.Time;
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
