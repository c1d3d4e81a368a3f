package org.etcdbench.cluster.cpu;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterChanges;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.driver.Drivers;
import org.etcdbench.core.observe.HostProbe;
import org.etcdbench.core.observe.MachineProbe;
import org.etcdbench.core.result.CpuTopology;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.time.Time;

/**
 * Sets CPU limits and reads them back from the kernel, in the guest of {@code .ci/kernels}. The
 * guest has cgroup v2, 8 cores of 2 threads each, and no test libraries.
 */
final class KernelChecks {
  private static final CpuShare TENTH = new CpuShare.Cpus(0.1);

  private KernelChecks() {}

  public static void main(String[] args) throws Exception {
    switch (args[0]) {
      case "quota" -> {
        twoClustersAtOnce(args[1]);
        quotasOfRealMembers();
      }
      case "dedicated" -> {
        equalCores();
        coresOfRealMembers();
      }
      case "killed" -> killed();
      case "refused" -> refused();
      default -> throw new IllegalArgumentException("unknown check: " + args[0]);
    }
  }

  private static void twoClustersAtOnce(String mechanism) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(2);
    try (CpuLimits limits = CpuLimits.prepare(CpuDemand.of(TENTH, 3), Time.SYSTEM)) {
      expect("means", limits.memberCpus().how(), "limited to 4 ms per 40 ms by " + mechanism);
      List<Callable<String>> clusters = List.of(() -> held(limits, "a"), () -> held(limits, "b"));
      for (Future<String> cluster : threads.invokeAll(clusters)) {
        expect(
            "quota and burst before and after hold", cluster.get(), "none, then 4000 40000 4000");
      }
    } finally {
      threads.shutdown();
    }
  }

  private static String held(CpuLimits limits, String cluster) throws Exception {
    Process member = Sleeper.start(limits, cluster, 0);
    try {
      String before = quota(member.pid());
      limits.hold(cluster);
      return before + ", then " + quota(member.pid());
    } finally {
      member.destroyForcibly().waitFor();
      limits.release(cluster);
    }
  }

  private static void quotasOfRealMembers() throws Exception {
    try (LocalClusters clusters = clusters(new CpuShare.Cpus(0.8));
        Cluster cluster = clusters.open(1, "quota")) {
      ClusterChanges changes = cluster.changes().orElseThrow();
      expect("quota of m1", quota(etcd("m1")), "4000 5000 4000");
      changes.add();
      expect("quota of m2 after joining", quota(etcd("m2")), "4000 5000 4000");
      changes.stop("m2");
      changes.start("m2");
      expect("quota of m2 after a restart", quota(etcd("m2")), "4000 5000 4000");
    }
  }

  private static void equalCores() throws Exception {
    CpuDemand demand =
        new CpuDemand(CpuShare.Rule.EQUAL, List.of(3, 5), true, Pairing.SIMULTANEOUS);
    try (CpuLimits limits = CpuLimits.prepare(demand, Time.SYSTEM)) {
      expect("share", limits.memberCpus().label(), "2");
      for (int slot = 0; slot < 5; slot++) {
        Process member = Sleeper.start(limits, "a", slot);
        expect("CPUs of a member", cpus(member.pid()), List.of(6 + 2 * slot, 7 + 2 * slot));
        member.destroyForcibly().waitFor();
      }
      Process common = Sleeper.start(CpuLimits.oneCpu(Time.SYSTEM).orElseThrow(), "b", 0);
      expect("CPU of the extra runs", cpus(common.pid()), List.of(15));
      common.destroyForcibly().waitFor();
      expect("CPUs of the generator", CpuList.HERE.allowed("self"), List.of(0, 1, 2, 3, 4, 5));
      expect("CPUs that the JVM counts", Runtime.getRuntime().availableProcessors(), 6);
      expect("recorded CPUs", HostProbe.cpus(), 16);
      expect("recorded topology", HostProbe.cpuTopology(), Optional.of(new CpuTopology(8, 16)));
      expect("CPUs in the machine's utilization", MachineProbe.start().since().cpus(), 16);
      expect("3 event loops", Drivers.detail(DriverKind.LEAN).contains(" 3 event loops"), true);
    }
    expect("CPUs of the generator afterwards", CpuList.HERE.allowed("self").size(), 16);
  }

  private static void coresOfRealMembers() throws Exception {
    try (LocalClusters clusters = clusters(new CpuShare.Cpus(1));
        Cluster cluster = clusters.open(1, "pinned")) {
      ClusterChanges changes = cluster.changes().orElseThrow();
      expect("CPUs of the generator", CpuList.HERE.allowed("self"), CpuList.parse("0-11"));
      expect("CPUs of m1", cpus(etcd("m1")), List.of(12));
      changes.add();
      expect("CPUs of m2 after joining", cpus(etcd("m2")), List.of(14));
      changes.remove("m2");
      changes.add();
      expect("CPUs of m3, which replaces m2", cpus(etcd("m3")), List.of(14));
    }
  }

  private static void killed() throws Exception {
    CpuLimits limits = CpuLimits.prepare(CpuDemand.of(TENTH, 1), Time.SYSTEM);
    Process member = Sleeper.start(limits, "a", 0);
    limits.hold("a");
    expect("quota before the kill", quota(member.pid()), "4000 40000 4000");
    Commands.run(List.of("sh", "-c", "kill -KILL " + ProcessHandle.current().pid()));
  }

  private static void refused() throws InterruptedException {
    try (CpuLimits limits = CpuLimits.prepare(CpuDemand.of(TENTH, 1), Time.SYSTEM)) {
      throw new AssertionError("expected a refusal, got: " + limits.memberCpus());
    } catch (IllegalArgumentException e) {
      System.out.println("ok  refused: " + e.getMessage());
    }
  }

  /** Returns a provider with CPU shares for two members. */
  private static LocalClusters clusters(CpuShare share) throws Exception {
    Path work = Files.createTempDirectory("kernels");
    return LocalClusters.prepare(
        EtcdForTests.plain(
            Path.of("/usr/bin/etcd"), "Debian", List.of(), work, work.resolve("logs")),
        CpuLimits.prepare(CpuDemand.of(share, 2), Time.SYSTEM),
        Time.SYSTEM);
  }

  /** Waits until the member's wrapper commands have exec'd etcd, and returns its process ID. */
  private static long etcd(String member) throws InterruptedException {
    while (true) {
      Optional<ProcessHandle> found =
          ProcessHandle.current()
              .descendants()
              .filter(process -> process.info().command().equals(Optional.of("/usr/bin/etcd")))
              .filter(
                  process ->
                      process
                          .info()
                          .commandLine()
                          .orElse("")
                          .matches(".*--name[= ]" + member + " .*"))
              .findFirst();
      if (found.isPresent()) {
        return found.get().pid();
      }
      Time.SYSTEM.sleep(Duration.ofMillis(200));
    }
  }

  private static List<Integer> cpus(long process) throws IOException {
    return CpuList.HERE.allowed(Long.toString(process));
  }

  /** The quota, period and burst in microseconds. */
  private static String quota(long process) throws IOException {
    Optional<Path> group = CpuQuotas.here().of(process).map(CpuQuota::group);
    return group.isEmpty()
        ? "none"
        : Files.readString(group.get().resolve("cpu.max")).strip()
            + " "
            + Files.readString(group.get().resolve("cpu.max.burst")).strip();
  }

  static void expect(String what, Object actual, Object expected) {
    if (!actual.equals(expected)) {
      throw new AssertionError(what + ": expected " + expected + ", got " + actual);
    }
    System.out.println("ok  " + what + ": " + actual);
  }
}
