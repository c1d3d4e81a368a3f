package org.etcdbench.core.cluster.cpu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.etcdbench.core.Await;
import org.etcdbench.core.JavaProcess;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.time.Time;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** With the means that this machine has. */
class CpuLimitsIT {
  private static final CpuShare SHARE = new CpuShare.Cpus(0.2);
  private static final List<String> SLEEPS = List.of("sleep", "30");

  private static CpuLimits limits() throws InterruptedException {
    try {
      return CpuLimits.prepare(SHARE, 7, Time.SYSTEM);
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
  void holdsAProcessToItsShareAndLeavesNothing() throws Exception {
    try (CpuLimits limits = limits()) {
      assertThat(limits.memberCpus().equalShare()).contains(0.2);
      Process member =
          new ProcessBuilder(limits.within("a", 0, SLEEPS))
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      try {
        limits.hold("a");
        // what starts it becomes it, so its id is known before its limit holds
        Await.until(
            "the quota",
            () -> CpuQuotas.here().of(member.pid()).filter(q -> q.isOf(0.2)).isPresent());
      } finally {
        member.destroyForcibly().waitFor();
        limits.release("a");
      }
    }

    assertThat(groupsOf(ProcessHandle.current().pid())).isEmpty();
  }

  @Test
  void leavesNothingWhenItsOwnerIsKilled() throws Exception {
    limits().close();
    Process owner =
        new ProcessBuilder(JavaProcess.command(CpuLimitsIT.class))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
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

  /** Holds a process and says which, until it is killed. */
  public static void main(String[] args) throws Exception {
    CpuLimits limits = CpuLimits.prepare(SHARE, 7, Time.SYSTEM);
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
            () -> CpuLimits.prepare(new CpuShare.Cpus(1_000_000), 1, Time.SYSTEM).close())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("member-cpus must be <= ");
  }
}
