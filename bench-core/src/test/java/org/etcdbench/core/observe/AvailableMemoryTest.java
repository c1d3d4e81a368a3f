package org.etcdbench.core.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses fake {@code /proc} and cgroup files in the kernel's layout. */
class AvailableMemoryTest {
  private static final String MEMINFO =
      "MemTotal:  9000 kB\nMemFree:  100 kB\nMemAvailable:  5000 kB\nSwapFree:  2 kB\n";

  @TempDir private Path root;

  private void file(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private void version2() throws IOException {
    file("proc/meminfo", MEMINFO);
    file("proc/self/mountinfo", "30 23 0:26 / /sys/fs/cgroup rw - cgroup2 cgroup2 rw\n");
    file("proc/self/cgroup", "0::/pod/bench\n");
    file("sys/fs/cgroup/pod/bench/memory.max", "max\n");
  }

  @Test
  void isUnknownWithoutProc() {
    assertThat(new AvailableMemory(root).bytes()).isEmpty();
  }

  @Test
  void isTheMachinesWithoutALowerLimit() throws IOException {
    version2();
    file("sys/fs/cgroup/pod/memory.max", "8000000\n");

    assertThat(new AvailableMemory(root).bytes()).hasValue(5000 << 10);
    assertThat(new AvailableMemory(root).swapBytes()).hasValue(2 << 10);
  }

  @Test
  void leavesThePageCacheOfAFullAncestorAvailable() throws IOException {
    version2();
    file("sys/fs/cgroup/pod/memory.max", "1000\n");
    file("sys/fs/cgroup/pod/memory.current", "1000\n");
    file(
        "sys/fs/cgroup/pod/memory.stat",
        "inactive_anon 200\nactive_anon 90\ninactive_file 300\nactive_file 400\nunevictable 10\n");

    assertThat(new AvailableMemory(root).bytes()).hasValue(700);
  }

  @Test
  void countsTheDescendantsOfAGroupInVersion1() throws IOException {
    file("proc/meminfo", MEMINFO);
    file(
        "proc/self/mountinfo", "33 32 0:30 / /sys/fs/cgroup/memory rw - cgroup cgroup rw,memory\n");
    file("proc/self/cgroup", "4:memory:/job\n1:cpu:/\n0::/\n");
    file("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712\n");
    file("sys/fs/cgroup/memory/job/memory.limit_in_bytes", "1000\n");
    file(
        "sys/fs/cgroup/memory/job/memory.stat",
        "active_anon 1\ntotal_inactive_anon 200\ntotal_active_anon 50\ntotal_active_file 700\n");

    assertThat(new AvailableMemory(root).bytes()).hasValue(750);
  }
}
