package org.etcdbench.cluster.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.etcdbench.core.time.ManualTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailedFetchTest {
  @TempDir private Path directory;
  private final ManualTime time = new ManualTime();
  private FailedFetch failed;

  @BeforeEach
  void inADirectoryThatIsNotThere() {
    failed = new FailedFetch(directory.resolve("cache"), "3.5.16", time);
  }

  @Test
  void isRememberedForAnHour() {
    assertThat(failed.recent()).isEmpty();
    assertThat(failed.now("no\nnetwork")).isEqualTo("could not be fetched: no network");

    time.advance(Duration.ofMinutes(59));
    assertThat(failed.recent())
        .hasValue("could not be fetched 59 min ago (next attempt in 1 min): no network");
    time.advance(Duration.ofMinutes(1));
    assertThat(failed.recent()).isEmpty();
  }

  @Test
  void isForgottenWhenItWasFetched() {
    failed.now("no network");
    failed.forget();
    failed.forget();

    assertThat(failed.recent()).isEmpty();
  }

  @Test
  void ignoresAFutureOrCorruptRecord() throws Exception {
    failed.now("no network");
    Path file = directory.resolve("cache/.not-fetched-3.5.16");

    Files.writeString(file, time.now().plusSeconds(1) + "\nno network");
    assertThat(failed.recent()).isEmpty();
    Files.writeString(file, time.now().toString());
    assertThat(failed.recent()).isEmpty();
    Files.write(file, new byte[] {(byte) 0xff, '\n'});
    assertThat(failed.recent()).isEmpty();
  }

  @Test
  void keepsAReasonShort() {
    assertThat(failed.now("x".repeat(1000))).hasSizeLessThan(400).endsWith("…");
  }
}
