package org.etcdbench.core.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses fake {@code /proc} files in the kernel's layout. */
class CpuWaitsTest {
  @TempDir private Path processes;

  private void thread(int process, int thread, String schedstat) throws IOException {
    Path task = processes.resolve(process + "/task/" + thread);
    Files.createDirectories(task);
    Files.writeString(task.resolve("schedstat"), schedstat + "\n");
  }

  @Test
  void addsUpWhatThreadsDidSinceTheBeginning() throws IOException {
    thread(17, 17, "1000 50 3");
    thread(17, 18, "2000 70 4");
    CpuWaits waits = CpuWaits.start(processes, Map.of("m1", 17L, "m2", 99L));
    thread(17, 18, "2600 100 9");
    thread(17, 19, "5 7 1");

    assertThat(waits.since("m1")).contains(new CpuWaits.SchedulerTimes(605, 37));
    assertThat(waits.since("m2")).as("it had ended").isEmpty();
    assertThat(waits.since("m3")).isEmpty();
  }

  @Test
  void knowsNothingWhereTheKernelDoesNotCount() throws IOException {
    thread(17, 17, "");

    assertThat(CpuWaits.start(processes, Map.of("m1", 17L)).since("m1")).isEmpty();
  }

  @Test
  void coversNeitherAWrapperScriptNorAKernelThatCountsZero() throws IOException {
    thread(17, 17, "1000 50 3");
    thread(17, 18, "2000 70 4");
    thread(20, 20, "1000 50 3");
    thread(30, 30, "0 0 0");
    thread(30, 31, "0 0 0");

    CpuWaits waits = CpuWaits.start(processes, Map.of("etcd", 17L, "script", 20L, "zero", 30L));

    assertThat(List.of("etcd", "script", "zero", "unknown"))
        .filteredOn(waits::covers)
        .containsExactly("etcd");
  }
}
