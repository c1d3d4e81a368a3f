package org.etcdbench.cluster.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.scenario.MemberMachine;
import org.etcdbench.core.time.ManualTime;
import org.etcdbench.core.time.Time;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskSpeedTest {
  private static final String VARIABLE = "ETCD_UNSAFE_NO_FSYNC";

  @TempDir private Path directory;

  /** A clock that advances for each thread whenever that thread reads it, so once for each sync. */
  private record StepTime(Duration step, ThreadLocal<ManualTime> ofThread) implements Time {
    StepTime(Duration step) {
      this(step, ThreadLocal.withInitial(ManualTime::new));
    }

    @Override
    public long nanoTime() {
      ofThread.get().advance(step);
      return ofThread.get().nanoTime();
    }

    @Override
    public Instant now() {
      return ofThread.get().now();
    }

    @Override
    public void sleep(Duration duration) throws InterruptedException {
      ofThread.get().sleep(duration);
    }

    @Override
    public void sleepUntil(long atNs) throws InterruptedException {
      ofThread.get().sleepUntil(atNs);
    }
  }

  @ParameterizedTest
  @CsvSource({"10, false", "11, true"})
  void aDiskIsSlowIfItsSyncsTakeOverTenMilliseconds(long syncMs, boolean slow) throws Exception {
    assertThat(DiskSpeed.isSlow(directory, new StepTime(Duration.ofMillis(syncMs))))
        .isEqualTo(slow);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aMissingDirectoryIsNotSlow() throws Exception {
    assertThat(DiskSpeed.isSlow(directory.resolve("missing"), new ManualTime())).isFalse();
  }

  private Map<String, String> envWithoutSyncs(List<String> args, Map<String, String> env) {
    return new LocalSettings(
            directory, "", args, directory, directory, null, MemberMachine.SHARED, env)
        .withoutSyncs()
        .env();
  }

  @Test
  void syncsAreTurnedOffOnlyIfTheUserDidNotDecide() {
    assertThat(envWithoutSyncs(List.of(), Map.of("GOGC", "50")))
        .isEqualTo(Map.of("GOGC", "50", VARIABLE, "true"));
    assertThat(envWithoutSyncs(List.of(), Map.of(VARIABLE, "false")))
        .isEqualTo(Map.of(VARIABLE, "false"));
    // etcd refuses to start if a variable and a flag set the same option
    assertThat(envWithoutSyncs(List.of("--unsafe-no-fsync"), Map.of())).isEmpty();
  }
}
