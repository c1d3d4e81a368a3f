package org.etcdbench.cluster.cpu;

import static org.etcdbench.cluster.cpu.KernelChecks.expect;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.time.Time;

/** Checks which cores members get, in the same guest as {@link KernelChecks}. */
final class CoreChecks {
  private static final CpuDemand SIDE_BY_SIDE =
      new CpuDemand(CpuShare.Rule.SHARED, List.of(1), true, Pairing.SIDE_BY_SIDE);

  private CoreChecks() {}

  public static void main(String[] args) throws Exception {
    switch (args[0]) {
      case "busy" -> besideALoopOnTheLastCpu();
      case "jobs" -> twoJobs();
      case "job" -> job();
      default -> throw new IllegalArgumentException("unknown check: " + args[0]);
    }
  }

  private static CpuLimits dedicated(int members) throws InterruptedException {
    return CpuLimits.prepare(CpuDemand.of(new CpuShare.Cpus(2), members), Time.SYSTEM);
  }

  private static void besideALoopOnTheLastCpu() throws Exception {
    try (CpuLimits limits = dedicated(3)) {
      expectNotTheLastCore(cpus(limits, 3));
      expect("others use the members' cores", othersPct(limits) > 15, false);
    }
    try (CpuLimits limits = CpuLimits.prepare(SIDE_BY_SIDE, Time.SYSTEM)) {
      expectNotTheLastCore(cpus(limits, 1));
    }
    try (CpuLimits limits = dedicated(7)) {
      expectNotTheLastCore(cpus(limits, 7));
      expect("cores needed in a shortage", limits.shortage().orElseThrow().needed(), 8);
      expect(
          "method",
          String.valueOf(limits.memberCpus().method()),
          MemberCpus.Method.DEDICATED.name());
    }
    try (CpuLimits limits = CommonCpu.open(CpuList.HERE, 14)) {
      expect("others use the core of CPU 14", othersPct(limits) > 15, true);
    }
  }

  /** Emulation can make any other core look a little busy, which changes the order. */
  private static void expectNotTheLastCore(List<Integer> cpus) {
    expect(cpus + " avoid the busy core", Collections.disjoint(cpus, List.of(14, 15)), true);
  }

  private static double othersPct(CpuLimits limits) throws Exception {
    Process member = Sleeper.start(limits, "a", 0);
    try {
      OthersOnCores others = OthersOnCores.start(Map.of("m1", member.pid()));
      Time.SYSTEM.sleep(Duration.ofSeconds(2));
      return Objects.requireNonNull(others.pctByMember().get("m1"));
    } finally {
      member.destroyForcibly().waitFor();
    }
  }

  /** The jobs belong to two users, and choose their cores at the same moment. */
  private static void twoJobs() throws Exception {
    List<Process> jobs = List.of(startJob("bench"), startJob("nobody"));
    try {
      for (Process job : jobs) {
        expect("a job", String.valueOf(job.inputReader().readLine()), "started");
      }
      for (Process job : jobs) {
        job.outputWriter().append('\n').flush();
      }
      List<Integer> ofMembers = new ArrayList<>();
      for (Process job : jobs) {
        ofMembers.addAll(CpuList.parse(String.valueOf(job.inputReader().readLine())));
      }
      expect("different CPUs among " + ofMembers, ofMembers.stream().distinct().count(), 8L);
      try (CpuLimits third = CpuLimits.prepare(SIDE_BY_SIDE, Time.SYSTEM)) {
        List<Integer> shared = cpus(third, 1);
        expect(
            "a third job avoids them on " + shared, Collections.disjoint(shared, ofMembers), true);
        ofMembers.addAll(shared);
        for (Process job : jobs) {
          expect("a generator avoids all members", leaves(job, ofMembers), true);
        }
      }
      try (CpuLimits large = dedicated(3)) {
        expect("cores that a large job shares", large.shortage().orElseThrow().claimed(), 2);
      }
    } finally {
      for (Process job : jobs) {
        job.destroyForcibly().waitFor();
      }
    }
    try (CpuLimits limits = dedicated(7)) {
      expect("claims after kill -9", limits.shortage().map(CoreShortage::claimed).orElse(0), 0);
    }
  }

  private static Process startJob(String user) throws IOException {
    ProcessHandle.Info self = ProcessHandle.current().info();
    List<String> command =
        new ArrayList<>(List.of("setpriv", "--reuid", user, self.command().orElseThrow()));
    command.addAll(List.of(self.arguments().orElseThrow()));
    command.set(command.size() - 1, "job");
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }

  private static void job() throws Exception {
    BufferedReader orders =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    System.out.println("started");
    orders.readLine();
    try (CpuLimits limits = dedicated(2)) {
      System.out.println(CpuList.format(cpus(limits, 2)));
      orders.readLine();
    }
  }

  private static boolean leaves(Process job, List<Integer> cpus) throws Exception {
    for (int tries = 0; tries < 100; tries++) {
      if (Collections.disjoint(CpuList.HERE.allowed(Long.toString(job.pid())), cpus)) {
        return true;
      }
      Time.SYSTEM.sleep(Duration.ofMillis(200));
    }
    return false;
  }

  /** The CPUs that the kernel allows the first members, in the order of their slots. */
  private static List<Integer> cpus(CpuLimits limits, int members) throws Exception {
    List<Integer> all = new ArrayList<>();
    for (int slot = 0; slot < members; slot++) {
      Process member = Sleeper.start(limits, "a", slot);
      all.addAll(CpuList.HERE.allowed(Long.toString(member.pid())));
      member.destroyForcibly().waitFor();
    }
    return all;
  }
}
