package org.etcdbench.cluster.cpu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.core.result.CpuTopology;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses fake {@code /proc} and {@code /sys} trees. */
class CpuListTest {
  @TempDir private Path root;

  private void file(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private void siblings(int cpu, String cpus) throws IOException {
    file("sys/devices/system/cpu/cpu" + cpu + "/topology/thread_siblings_list", cpus + "\n");
  }

  @Test
  void findsWholeCoresOnly() throws IOException {
    file("proc/self/status", "Name:\tjava\nCpus_allowed:\tf7\nCpus_allowed_list:\t0-2,4-7\n");
    for (int cpu = 0; cpu < 8; cpu++) {
      siblings(cpu, cpu % 4 + "," + (cpu % 4 + 4));
    }

    assertThat(new CpuList(root).allowed("self")).containsExactly(0, 1, 2, 4, 5, 6, 7);
    assertThat(new CpuList(root).cores())
        .as("3 is not allowed, so 7 has a neighbour")
        .containsExactly(List.of(0, 4), List.of(1, 5), List.of(2, 6));
    assertThat(new CpuList(root).topology()).contains(new CpuTopology(4, 7));
  }

  @Test
  void refusesCoresOfSeveralKinds() throws IOException {
    file("proc/self/status", "Cpus_allowed_list:\t0-1\n");
    file("sys/devices/system/cpu/cpu0/cpu_capacity", "446\n");
    file("sys/devices/system/cpu/cpu1/cpu_capacity", "1024\n");

    assertThatThrownBy(() -> new CpuList(root).cores())
        .hasMessageContaining("more than one type of CPU");
  }
}
