package org.etcdbench.diagnose.preflight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.core.time.ManualTime;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.Components;
import org.etcdbench.testing.tier.TimingTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FsyncProbeIT {
  /** The factor by which repeated measurements may differ on a shared disk. */
  private static final double TWICE_MEASURED = 3;

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path directory;

  @Test
  void reportsTheTimeOfEachSyncAloneAndStopsAtItsLimit() throws Exception {
    ManualTime time = new ManualTime();
    // the probe reads the clock three times for each write, once of them right after the sync
    Time stepping = new ActingTime(time, () -> time.advance(Duration.ofMillis(100)));

    FsyncProbe.Finding found = new FsyncProbe(stepping).measure(directory);

    assertThat(found.writes()).isEqualTo(100);
    assertThat(List.of(found.p50Ns(), found.p99Ns(), found.maxNs())).containsOnly(100_000_000L);
    assertThat(directory).isEmptyDirectory();
  }

  /**
   * {@link #reportsTheTimeOfEachSyncAloneAndStopsAtItsLimit} checks the figures on a manual clock.
   */
  @Test
  @TimingTest
  void findsWhatFioFinds() throws Exception {
    Fio.Syncs fio = new Fio(Components.program("fio")).measure(directory);

    FsyncProbe.Finding ours = new FsyncProbe(Time.SYSTEM).measure(directory);

    assertThat(ours.writes()).isEqualTo(fio.count());
    assertThat((double) ours.p50Ns() / fio.p50Ns()).isBetween(1 / TWICE_MEASURED, TWICE_MEASURED);
  }

  @Test
  void endsWhenItIsInterruptedWhileItSyncsAndLeavesNothing() throws Exception {
    AtomicInteger readings = new AtomicInteger();
    // the third reading comes right before the first sync
    FsyncProbe probe =
        new FsyncProbe(
            new ActingTime(
                Time.SYSTEM,
                () -> {
                  if (readings.incrementAndGet() == 3) {
                    Thread.currentThread().interrupt();
                  }
                }));

    assertThatThrownBy(() -> probe.measure(directory)).isInstanceOf(InterruptedException.class);

    assertThat(Thread.currentThread().isInterrupted()).isFalse();
    assertThat(directory).isEmptyDirectory();
  }

  /** A clock that runs an action before each reading. */
  private record ActingTime(Time time, Runnable action) implements Time {
    @Override
    public long nanoTime() {
      action.run();
      return time.nanoTime();
    }

    @Override
    public Instant now() {
      return time.now();
    }

    @Override
    public void sleep(Duration duration) {
      throw new UnsupportedOperationException("a probe does not wait");
    }

    @Override
    public void sleepUntil(long atNs) {
      throw new UnsupportedOperationException("a probe does not wait");
    }
  }
}
