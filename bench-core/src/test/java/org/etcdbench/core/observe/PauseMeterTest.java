package org.etcdbench.core.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.etcdbench.core.result.GeneratorPauses.Hiccups;
import org.etcdbench.core.time.ManualTime;
import org.etcdbench.core.time.Time;
import org.junit.jupiter.api.Test;

class PauseMeterTest {
  private static final long US = 1_000;
  private static final long MS = 1_000_000;

  /** A clock that oversleeps by each given delay in turn, and then interrupts the meter. */
  private static final class Wakes implements Time {
    private final ManualTime clock = new ManualTime();
    private final long[] lateNs;

    /** Only touched by the meter's own thread. */
    private int next;

    private Wakes(long... lateNs) {
      this.lateNs = lateNs;
    }

    static PauseMeter meter(long... lateNs) {
      return meterOn("Linux", lateNs);
    }

    static PauseMeter meterOn(String os, long... lateNs) {
      PauseMeter meter = PauseMeter.start(new Wakes(lateNs), os);
      // Joins the thread, which ignores interrupts until all delays are used.
      meter.close();
      return meter;
    }

    @Override
    public long nanoTime() {
      return clock.nanoTime();
    }

    @Override
    public Instant now() {
      return clock.now();
    }

    @Override
    public void sleep(Duration duration) {
      throw new AssertionError("the meter has moments to keep, not lengths");
    }

    @Override
    public void sleepUntil(long atNs) throws InterruptedException {
      if (next == lateNs.length) {
        throw new InterruptedException();
      }
      clock.advance(Duration.ofNanos(atNs + lateNs[next++] - clock.nanoTime()));
    }
  }

  @Test
  void recordsEachSampleThatAPauseDelayed() {
    PauseMeter meter = Wakes.meter(0, 500 * US, 35 * MS, 0, 20 * US);

    // One sample was 35 ms late, which also delayed those due 10, 20 and 30 ms later.
    assertThat(meter.hiccups()).isEqualTo(new Hiccups(8, 35 * MS, 35 * MS, 35 * MS, 4, 3, 0));
  }

  @Test
  void keepsTheScheduleWhateverTheDelays() {
    PauseMeter meter = Wakes.meter(9 * MS, 9 * MS, 9 * MS, 9 * MS);

    // Scheduling each sample relative to the previous wake-up would hide a slow drift.
    assertThat(meter.hiccups()).isEqualTo(new Hiccups(4, 9 * MS, 9 * MS, 9 * MS, 4, 0, 0));
  }

  @Test
  void computesQuantilesOverAllSamples() {
    long[] late = new long[2000];
    for (int i = 0; i < late.length; i++) {
      late[i] = (i + 1) * US;
    }

    // The 1 ms threshold is inclusive.
    assertThat(Wakes.meter(late).hiccups())
        .isEqualTo(new Hiccups(2000, 2000 * US, 1980 * US, 1998 * US, 1001, 0, 0));
  }

  @Test
  void reportsTheLongestDelaySinceThePreviousCall() {
    PauseMeter meter = Wakes.meter(3 * MS, 7 * MS, 5 * MS);

    assertThat(meter.longestSinceNs()).isEqualTo(7 * MS);
    assertThat(meter.longestSinceNs()).isZero();
    assertThat(meter.hiccups().maxNs()).isEqualTo(7 * MS);
  }

  @Test
  void countsNoPauseWhenOnlyTheTimerOfMacOsIsLate() {
    long[] late = {1015 * US, 0, 1015 * US, 2520 * US};

    assertThat(Wakes.meterOn("Mac OS X", late).hiccups().over1Ms()).isZero();
    assertThat(Wakes.meterOn("Mac OS X", late).pausesNs(0)).isEmpty();
    assertThat(Wakes.meterOn("Linux", late).hiccups().over1Ms()).isEqualTo(3);
  }

  @Test
  void countsWhatExceedsTheTimersLeewayOnMacOs() {
    PauseMeter meter = Wakes.meterOn("Mac OS X", 1015 * US, 35 * MS);

    assertThat(meter.hiccups())
        .isEqualTo(new Hiccups(5, 32_500 * US, 32_500 * US, 32_500 * US, 4, 3, 0));
  }

  @Test
  void isEmptyWithoutSamples() {
    assertThat(Wakes.meter().hiccups()).isEqualTo(new Hiccups(0, 0, 0, 0, 0, 0, 0));
  }

  @Test
  void listsEachPauseOnceAndOmitsThoseBelowAMillisecond() {
    PauseMeter meter = Wakes.meter(0, 500 * US, 35 * MS, 2 * MS);

    assertThat(meter.pausesNs(new ManualTime().nanoTime()))
        .isEqualTo(Map.of(30 * MS, 65 * MS, 70 * MS, 72 * MS));
  }
}
