package org.etcdbench.runner;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.etcdbench.cluster.local.LocalSettings;
import org.etcdbench.cluster.ssh.HostNeeds;
import org.etcdbench.core.observe.AvailableMemory;
import org.etcdbench.core.observe.HostProbe;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.run.guard.ScenarioWrites;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.KeyWatches;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;

/**
 * Refuses a plan that cannot fit on this machine. Its estimates are lower bounds, so it refuses
 * nothing that could have run.
 *
 * @param managed whether the members are started for the run
 * @param freeDiskBytes free space for member data; empty if unknown
 * @param memoryBytes available memory; empty if unknown
 * @param heapBytes the load generator's maximum heap size
 */
record ResourceCheck(
    boolean managed, OptionalLong freeDiskBytes, OptionalLong memoryBytes, long heapBytes) {

  /** The minimum database overhead per key: the revision and the record's fields. */
  private static final long RECORD_BYTES = 50;

  /** The minimum in-memory index overhead per key ({@code mvcc/key_index.go}). */
  private static final long INDEX_BYTES = 100;

  static ResourceCheck of(Job job, Map<String, String> environment) {
    long installed = HostProbe.memoryBytes();
    OptionalLong memory =
        installed == 0
            ? OptionalLong.empty()
            : OptionalLong.of(AvailableMemory.here().bytes().orElse(installed));
    Site site = job.site();
    boolean startedElsewhere = site.managed() && !site.onThisMachine();
    return new ResourceCheck(
        site.managed(),
        site.localProcesses()
            ? freeBytes(site.processEtcd().orElseThrow().workRoot(environment))
            : OptionalLong.empty(),
        startedElsewhere ? OptionalLong.empty() : memory,
        Runtime.getRuntime().maxMemory());
  }

  static OptionalLong freeBytes(Path directory) {
    return Stream.iterate(directory.toAbsolutePath(), Objects::nonNull, Path::getParent)
        .filter(Files::exists)
        .limit(1)
        .mapToLong(path -> path.toFile().getUsableSpace())
        .filter(bytes -> bytes > 0)
        .findFirst();
  }

  void require(Plan plan) {
    for (Scenario test : plan.scenarios()) {
      requireHeap(test);
      test.keyWatches().ifPresent(keys -> requireHeapForKeys(test, keys));
      if (managed && test.driver() != DriverKind.LOOPBACK) {
        requireRoom(test, LocalSettings.quotaBytes(plan.etcdArgs()));
      }
    }
  }

  private void requireRoom(Scenario test, OptionalLong quotaBytes) {
    double database = databaseBytes(test);
    double index = indexBytes(test);
    String members = " for " + Units.count(test.members(), "member");
    requireFits(
        "test " + test.id(),
        database * test.members(),
        freeDiskBytes,
        "of disk space" + members,
        "is free; reduce key-space or value-size, or choose another disk with --work-dir");
    requireFits(
        "test " + test.id(),
        index * test.members(),
        memoryBytes,
        "of memory" + members,
        "is available; free some memory, or reduce key-space");
    requireFits(
        "test " + test.id(),
        database,
        quotaBytes,
        "in each database",
        "is allowed by the quota; reduce key-space or value-size, or raise it with -p etcd.args=--quota-backend-bytes=N");
  }

  /** Each request in flight holds its value, and an outage fills every slot until the deadline. */
  private void requireHeap(Scenario test) {
    double bytes = 0;
    for (Scenario kind : test.kinds()) {
      double inFlight =
          kind.load() instanceof OpenLoad open
              ? Math.min(open.maxInFlight(), open.peakPerSec() * kind.deadline().toMillis() / 1000)
              : kind.clients().orElseThrow();
      bytes =
          Math.max(
              bytes,
              kind.operation().carriesValue()
                  ? inFlight * kind.data().meanValueBytes() * kind.data().keysPerWrite()
                  : 0);
    }
    requireFits(
        "test " + test.id(),
        bytes,
        OptionalLong.of(heapBytes),
        "of Java heap for its requests in flight",
        "is available; reduce clients, max-in-flight or value-size, or raise -Xmx in ETCD_BENCH_JAVA_OPTS");
  }

  private void requireHeapForKeys(Scenario test, KeyWatches watches) {
    double keys = Math.min(Math.min(watches.keys(), test.watchers()), test.data().keySpace());
    requireFits(
        "test " + test.id(),
        keys * test.data().keySizeBytes(),
        OptionalLong.of(heapBytes),
        "of Java heap for its watched keys",
        "is available; watch fewer or shorter keys, or raise -Xmx in ETCD_BENCH_JAVA_OPTS");
  }

  /** Refuses the run if the subject needs more than a known limit. */
  static void requireFits(
      String subject, double bytes, OptionalLong limit, String what, String advice) {
    if (limit.isPresent() && bytes > limit.getAsLong()) {
      throw new RunRefusedException(
          subject
              + " needs "
              + Units.bytes((long) bytes)
              + " "
              + what
              + ", but only "
              + Units.bytes(limit.getAsLong())
              + " "
              + advice);
    }
  }

  /** Returns the disk space and memory that each host must have. */
  static HostNeeds hostNeeds(Plan plan) {
    HostNeeds stored = DatabaseSpaceCheck.hostNeeds(plan);
    return new HostNeeds(
        Math.max(
            stored.databaseBytes(),
            (long)
                plan.scenarios().stream()
                    .mapToDouble(ResourceCheck::databaseBytes)
                    .max()
                    .orElse(0)),
        Math.max(
            stored.indexBytes(),
            (long)
                plan.scenarios().stream().mapToDouble(ResourceCheck::indexBytes).max().orElse(0)));
  }

  /** Returns a lower bound on the database space for a test's keys. */
  static double databaseBytes(Scenario test) {
    return ScenarioWrites.prefilled(test)
        .mapToDouble(
            data -> data.keySpace() * (data.keySizeBytes() + data.meanValueBytes() + RECORD_BYTES))
        .sum();
  }

  /** Returns a lower bound on the memory that a member needs to index a test's keys. */
  static double indexBytes(Scenario test) {
    return ScenarioWrites.prefilled(test)
        .mapToDouble(data -> (double) data.keySpace() * (data.keySizeBytes() + INDEX_BYTES))
        .sum();
  }
}
