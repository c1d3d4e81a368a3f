package org.etcdbench.core.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.etcdbench.cluster.cpu.CpuQuota;
import org.etcdbench.cluster.cpu.CpuQuotas;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses fake {@code /proc} and cgroup files in the kernel's layout. */
class CpuQuotasTest {
  private static final String V2 =
      "30 23 0:26 / /sys/fs/cgroup rw,nosuid shared:9 - cgroup2 cgroup2 rw,nsdelegate\n";
  private static final String V1 =
      """
      33 32 0:30 / /sys/fs/cgroup/cpu,cpuacct rw shared:5 - cgroup cgroup rw,cpu,cpuacct
      34 32 0:31 / /sys/fs/cgroup/cpuset rw,relatime - cgroup cgroup rw,cpuset
      42 32 0:39 / /sys/fs/cgroup/unified rw,relatime - cgroup2 cgroup2 rw
      """;

  @TempDir private Path root;
  private CpuQuotas machine;

  @BeforeEach
  void machine() {
    machine = new CpuQuotas(root);
  }

  private void file(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  @Test
  void readsTheLimitOfAContainerInVersion2() throws IOException {
    file("proc/self/mountinfo", "22 1 8:1 / / rw - ext4 /dev/sda1 rw\n" + V2);
    file("proc/self/cgroup", "0::/\n");
    file("sys/fs/cgroup/cpu.max", "150000 100000\n");

    assertThat(machine.ofSelf().map(CpuQuota::cpus)).contains(1.5);
    assertThat(HostProbe.cpuLimit(machine, 2)).hasValue(1.5);
    assertThat(HostProbe.cpuLimit(machine, 1)).as("one CPU is less").isEmpty();
  }

  @Test
  void takesTheLeastOfNestedGroupsInVersion2() throws IOException {
    file("proc/self/mountinfo", V2);
    file("proc/17/cgroup", "0::/user.slice/bench/m1\n");
    file("sys/fs/cgroup/user.slice/cpu.max", "300000 100000\n");
    file("sys/fs/cgroup/user.slice/bench/cpu.max", "50000 100000\n");
    file("sys/fs/cgroup/user.slice/bench/m1/cpu.max", "max 100000\n");

    assertThat(machine.of(17).map(CpuQuota::cpus)).contains(0.5);
    assertThat(machine.of(17).map(CpuQuota::group))
        .contains(root.resolve("sys/fs/cgroup/user.slice/bench"));
  }

  @Test
  void takesTheLeastOfNestedGroupsInVersion1() throws IOException {
    file("proc/self/mountinfo", V1);
    file("proc/self/cgroup", "5:cpuset:/\n4:cpu,cpuacct:/a/b\n0::/a\n");
    file("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us", "-1\n");
    file("sys/fs/cgroup/cpu,cpuacct/cpu.cfs_period_us", "100000\n");
    file("sys/fs/cgroup/cpu,cpuacct/a/cpu.cfs_quota_us", "120000\n");
    file("sys/fs/cgroup/cpu,cpuacct/a/cpu.cfs_period_us", "100000\n");
    file("sys/fs/cgroup/cpu,cpuacct/a/b/cpu.cfs_quota_us", "50000\n");
    file("sys/fs/cgroup/cpu,cpuacct/a/b/cpu.cfs_period_us", "20000\n");

    assertThat(machine.ofSelf().map(CpuQuota::cpus)).contains(1.2);
  }

  @Test
  void findsTheGroupOfAContainerThatSeesItsOwnAloneAndTheHostsName() throws IOException {
    file(
        "proc/self/mountinfo",
        "33 32 0:30 /docker/c0ffee /sys/fs/cgroup/cpu ro - cgroup cgroup rw,cpu\n");
    file("proc/self/cgroup", "4:cpu:/docker/c0ffee\n");
    file("sys/fs/cgroup/cpu/cpu.cfs_quota_us", "75000\n");
    file("sys/fs/cgroup/cpu/cpu.cfs_period_us", "100000\n");

    assertThat(machine.ofSelf().map(CpuQuota::cpus)).contains(0.75);
  }

  @Test
  void knowsOfNoLimitWhereThereIsNone() throws IOException {
    assertThat(machine.ofSelf()).as("no such files").isEmpty();
    file("proc/self/mountinfo", V2);
    file("proc/self/cgroup", "0::/a\n");
    file("sys/fs/cgroup/a/cpu.max", "max 100000\n");

    assertThat(machine.ofSelf()).isEmpty();
    assertThat(machine.of(4711)).as("a process that has ended").isEmpty();
    assertThat(HostProbe.cpuLimit(machine, 2)).isEmpty();
  }

  @Test
  void reportsThrottlingPerSharedLimit() throws IOException {
    file("proc/self/mountinfo", V2);
    file("proc/self/cgroup", "0::/all\n");
    file("proc/17/cgroup", "0::/all\n");
    file("proc/18/cgroup", "0::/alone\n");
    file("sys/fs/cgroup/all/cpu.max", "150000 100000\n");
    file("sys/fs/cgroup/alone/cpu.max", "50000 100000\n");
    file("sys/fs/cgroup/all/cpu.stat", stat(1000, 500, 7_000_000));
    file("sys/fs/cgroup/alone/cpu.stat", stat(1000, 0, 0));
    ThrottlingWatch watch = ThrottlingWatch.start(machine, Map.of("m1", 17L, "m2", 18L));
    file("sys/fs/cgroup/all/cpu.stat", stat(1100, 540, 9_500_000));
    file("sys/fs/cgroup/alone/cpu.stat", stat(1100, 0, 0));

    assertThat(watch.limitOf("m2")).contains(0.5);
    assertThat(watch.limitOf("m3")).isEmpty();
    assertThat(watch.read())
        .containsExactly(
            new CpuThrottling(List.of("the generator", "m1"), 1.5, 40, 2_500_000_000L));
    assertThat(watch.read().get(0).sentence())
        .isEqualTo(
            "the generator, m1 reached the shared CPU limit of 1.5 and were throttled in 40% of scheduler periods (2.5 s, summed over all CPUs)");
  }

  private static String stat(long periods, long throttled, long throttledUs) {
    return "usage_usec 5\nuser_usec 4\nsystem_usec 1\nnr_periods "
        + periods
        + "\nnr_throttled "
        + throttled
        + "\nthrottled_usec "
        + throttledUs
        + "\n";
  }

  @Test
  void readsTheNanosecondsOfVersion1() throws IOException {
    file("cpu/cpu.stat", "nr_periods 10\nnr_throttled 4\nthrottled_time 2000\n");

    assertThat(new CpuQuota(root.resolve("cpu"), 1).use()).contains(new CpuQuota.Use(10, 4, 2000));
  }
}
