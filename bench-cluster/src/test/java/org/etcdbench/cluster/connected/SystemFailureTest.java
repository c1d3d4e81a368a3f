package org.etcdbench.cluster.connected;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemFailureTest {
  private static final String FATAL =
      "{\"level\":\"fatal\",\"msg\":\"failed to save Raft hard state and entries\","
          + "\"error\":\"write /data/wal/0.tmp: no space left on device\"}\n";

  @TempDir private Path directory;

  private Path log(String text) throws IOException {
    return Files.writeString(directory.resolve("m1.log"), text);
  }

  @Test
  void findsTheFatalSystemError() throws IOException {
    assertThat(SystemFailure.in(log(FATAL + "goroutine 1 [running]:\n")))
        .contains("no space left on device");
    assertThat(SystemFailure.in(log("panic: open db: too many open files\n")))
        .contains("too many open files");
  }

  @Test
  void ignoresNonFatalErrors() throws IOException {
    assertThat(SystemFailure.in(log(FATAL.replace("fatal", "warn")))).isEmpty();
    assertThat(SystemFailure.in(log("{\"level\":\"fatal\",\"msg\":\"bad flag\"}\n"))).isEmpty();
    assertThat(SystemFailure.in(directory.resolve("none"))).isEmpty();
  }
}
