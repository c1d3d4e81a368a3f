package org.etcdbench.cluster.cpu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.etcdbench.core.observe.HostProbe;
import org.etcdbench.core.result.CpuTopology;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.GeneratorCpus;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.ChildOutput;
import org.etcdbench.testing.JavaProcess;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests whichever CPU limiting mechanism this machine supports. */
@EnabledOnOs(OS.LINUX)
class CpuLimitsIT {
  private static final CpuShare SHARE = new CpuShare.Cpus(0.2);
  private static final List<String> SLEEPS = List.of("sleep", "30");

  private static CpuLimits limits() throws InterruptedException {
    try {
      return CpuLimits.prepare(CpuDemand.of(SHARE, 7), Time.SYSTEM);
    } catch (IllegalArgumentException e) {
      Assumptions.abort("no limits here: " + e.getMessage());
      throw e;
    }
  }

  /** Directories of control groups that belong to this process id. */
  private static List<Path> groupsOf(long pid) throws IOException {
    Path place = CpuQuotas.here().placeOfSelf().orElseThrow().top();
    try (Stream<Path> found = Files.walk(place)) {
      return found
          .filter(path -> path.getFileName().toString().startsWith("etcd-bench-" + pid + "-"))
          .toList();
    }
  }

  @Test
  @SystemTest
  void holdsAProcessToItsShareAndLeavesNothing() throws Exception {
    try (CpuLimits limits = limits()) {
      assertThat(limits.memberCpus().equalShare()).contains(0.2);
      Process member = Sleeper.start(limits, "a", 0);
      try {
        limits.hold("a");
        assertThat(quotaOf(member)).contains(0.2);
      } finally {
        member.destroyForcibly().waitFor();
        limits.release("a");
      }
    }

    assertThat(groupsOf(ProcessHandle.current().pid())).isEmpty();
  }

  private static Optional<Double> quotaOf(Process member) {
    return CpuQuotas.here().of(member.pid()).map(CpuQuota::cpus);
  }

  @Test
  @SystemTest
  void limitsAMemberThatJoinsAHeldClusterButNotOneOfAnotherCluster() throws Exception {
    try (CpuLimits limits = limits()) {
      limits.hold("a");
      Process joined = Sleeper.start(limits, "a", 3);
      Process starting = Sleeper.start(limits, "b", 3);
      try {
        assertThat(quotaOf(joined)).contains(0.2);
        assertThat(quotaOf(starting)).isEqualTo(CpuQuotas.here().ofSelf().map(CpuQuota::cpus));
      } finally {
        joined.destroyForcibly().waitFor();
        starting.destroyForcibly().waitFor();
      }
    }
  }

  @Test
  @SystemTest
  void keepsItsMembersWhenAnotherBenchmarkInThisProcessEnds() throws Exception {
    try (CpuLimits limits = limits()) {
      Process member = Sleeper.start(limits, "a", 0);
      try {
        limits.hold("a");
        limits().close();

        assertThat(quotaOf(member)).contains(0.2);
      } finally {
        member.destroyForcibly().waitFor();
      }
    }
  }

  @Test
  void stillCountsTheMachinesCpusWhileTheGeneratorIsPinned() throws Exception {
    int cpus = Runtime.getRuntime().availableProcessors();
    List<Integer> allowed = CpuList.HERE.allowed("self");
    try (CpuLimits limits = CpuLimits.prepare(CpuDemand.of(new CpuShare.Cpus(1), 1), Time.SYSTEM)) {
      Assumptions.assumeTrue(limits instanceof DedicatedCpus, "too few cores to dedicate one");

      assertThat(CpuList.HERE.allowed("self")).hasSizeLessThan(allowed.size());
      assertThat(HostProbe.cpus()).isEqualTo(cpus);
      assertThat(HostProbe.cpuTopology().map(CpuTopology::threads)).contains(allowed.size());
    }
    assertThat(CpuList.HERE.allowed("self")).isEqualTo(allowed);
    assertThat(GeneratorCpus.ownCores()).isEmpty();
  }

  @Test
  void runsAllMembersOnAMembersCpuWhileTheGeneratorIsPinned() throws Exception {
    try (CpuLimits limits = CpuLimits.prepare(CpuDemand.of(new CpuShare.Cpus(1), 1), Time.SYSTEM)) {
      Assumptions.assumeTrue(limits instanceof DedicatedCpus, "too few cores to dedicate one");

      assertThat(cpusOfAMember(CpuLimits.oneCpu(Time.SYSTEM).orElseThrow()))
          .isEqualTo(cpusOfAMember(limits))
          .doesNotContainAnyElementsOf(CpuList.HERE.allowed("self"));
    }
  }

  private static List<Integer> cpusOfAMember(CpuLimits limits) throws Exception {
    Process member = Sleeper.start(limits, "a", 0);
    try {
      return CpuList.HERE.allowed(Long.toString(member.pid()));
    } finally {
      member.destroyForcibly().waitFor();
    }
  }

  @Test
  @SystemTest
  void leavesNothingWhenItsOwnerIsKilled() throws Exception {
    limits().close();
    Process owner = ChildOutput.start(new ProcessBuilder(JavaProcess.command(CpuLimitsIT.class)));
    try (BufferedReader output = owner.inputReader()) {
      ProcessHandle member = ProcessHandle.of(Long.parseLong(output.readLine())).orElseThrow();
      assertThat(member.isAlive()).isTrue();

      owner.destroyForcibly().waitFor();

      member.onExit().get(10, TimeUnit.SECONDS);
      Await.until("the removal of its control groups", () -> groupsOf(owner.pid()).isEmpty());
    } finally {
      owner.destroyForcibly();
    }
  }

  /** Starts a CPU-limited process, prints its ID, and waits to be killed. */
  public static void main(String[] args) throws Exception {
    CpuLimits limits = CpuLimits.prepare(CpuDemand.of(SHARE, 7), Time.SYSTEM);
    Process member =
        new ProcessBuilder(limits.within("b", 0, SLEEPS))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    System.out.println(member.pid());
    System.in.read();
  }

  @Test
  void refusesMoreCpusThanThereAre() {
    assertThatThrownBy(
            () ->
                CpuLimits.prepare(CpuDemand.of(new CpuShare.Cpus(1_000_000), 1), Time.SYSTEM)
                    .close())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("member-cpus must be <= ");
  }
}
