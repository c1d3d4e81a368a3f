package org.etcdbench.runner;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.etcdbench.cluster.local.LocalSettings;
import org.etcdbench.cluster.ssh.HostNeeds;
import org.etcdbench.core.plan.Action;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.ByteSizes;
import org.etcdbench.core.scenario.CpuDemand;
import org.etcdbench.core.scenario.CpuShare;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.scenario.Pairing;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;

/**
 * Refuses a {@code db-size} that does not fit. etcd maps its whole database into memory, so a run
 * with less memory would measure page faults.
 *
 * @param memoryBytes available memory; empty if unknown or the members run elsewhere
 * @param dataDiskBytes free space for member data; empty if unknown or the members run elsewhere
 * @param cacheDiskBytes free space for building databases; empty if unknown or none are built
 * @param oneDisk whether the data and the cache share a file system
 */
record DatabaseSpaceCheck(
    OptionalLong memoryBytes,
    OptionalLong dataDiskBytes,
    OptionalLong cacheDiskBytes,
    boolean oneDisk) {
  /** etcd's index entry for a key of 48 bytes, and for each of its revisions. */
  private static final double KEY_INDEX_BYTES = 150;

  private static final double REVISION_INDEX_BYTES = 16;

  /** A stored key, its record, and its share of a partly filled page. */
  private static final double RECORD_BYTES = 200;

  static DatabaseSpaceCheck of(Job job, Map<String, String> environment) {
    ResourceCheck machine = ResourceCheck.of(job, environment);
    Optional<Path> cache =
        DatabaseCacheSettings.of(job.site(), environment).map(DatabaseCacheSettings::directory);
    return new DatabaseSpaceCheck(
        machine.memoryBytes(),
        machine.freeDiskBytes(),
        cache.map(ResourceCheck::freeBytes).orElse(OptionalLong.empty()),
        job.site().localProcesses() && job.site().processEtcd().orElseThrow().workDir() == null);
  }

  void require(Plan plan) {
    List<Database> databases = databases(plan);
    if (databases.isEmpty()) {
      return;
    }
    plan.scenarios().forEach(DatabaseSpaceCheck::requireOwnKeysFit);
    Database largest = Collections.max(databases, Comparator.comparingLong(Database::sizeBytes));
    String subject = "db-size " + ByteSizes.exact(largest.sizeBytes());
    int members = membersAtOnce(plan);
    String forMembers = " for " + Units.count(members, "member");
    double built = databases.stream().mapToDouble(Database::sizeBytes).sum();
    ResourceCheck.requireFits(
        subject,
        members
            * databases.stream().mapToDouble(DatabaseSpaceCheck::memoryEach).max().orElseThrow(),
        memoryBytes,
        "of memory" + forMembers,
        "is available; free some memory, reduce db-size or members, or use --cluster ssh");
    // the member that builds a database also writes all of it to its log
    ResourceCheck.requireFits(
        subject,
        built + largest.sizeBytes(),
        cacheDiskBytes,
        "of disk space to be built",
        "is free in the cache; reduce db-size, or choose another disk with ETCD_BENCH_CACHE");
    ResourceCheck.requireFits(
        subject,
        (double) (members + spareCopies(plan)) * largest.sizeBytes()
            + (oneDisk && cacheDiskBytes.isPresent() ? built : 0),
        dataDiskBytes,
        "of disk space" + forMembers,
        "is free; reduce db-size or members, or choose another disk with --work-dir");
    ResourceCheck.requireFits(
        subject,
        (double) largest.sizeBytes() * (100 + Database.TOLERANCE_PCT) / 100,
        LocalSettings.quotaBytes(plan.etcdArgs()),
        "of quota",
        "is allowed; raise --quota-backend-bytes in etcd.args, or remove it to have it set");
  }

  /** Returns the disk space and memory that a host needs for its member and databases. */
  static HostNeeds hostNeeds(Plan plan) {
    List<Database> databases = databases(plan);
    return new HostNeeds(
        databases.stream().mapToLong(Database::sizeBytes).sum()
            + (1 + spareCopies(plan))
                * databases.stream().mapToLong(Database::sizeBytes).max().orElse(0),
        (long) databases.stream().mapToDouble(DatabaseSpaceCheck::memoryEach).max().orElse(0));
  }

  private static List<Database> databases(Plan plan) {
    return plan.scenarios().stream().flatMap(test -> test.stored().stream()).distinct().toList();
  }

  /** Counts concurrent members; a throughput test may run all cluster sizes at once. */
  private static int membersAtOnce(Plan plan) {
    CpuDemand demand = DisturbPlanner.cpuDemand(plan);
    return demand.saturates()
            && demand.pairing() == Pairing.SIMULTANEOUS
            && demand.asked() != CpuShare.Rule.SHARED
        ? demand.sizes().stream().mapToInt(Integer::intValue).sum()
        : demand.largest();
  }

  /** A defragmentation writes a new file beside the old one. */
  private static int spareCopies(Plan plan) {
    return HostPlanner.events(plan).anyMatch(event -> event.action() == Action.DEFRAGMENT) ? 1 : 0;
  }

  private static double memoryEach(Database database) {
    double revisions =
        (database.sizeBytes() - database.freeBytes()) / (database.valueSizeBytes() + RECORD_BYTES);
    return database.sizeBytes()
        + revisions * (REVISION_INDEX_BYTES + KEY_INDEX_BYTES / database.history());
  }

  private static void requireOwnKeysFit(Scenario test) {
    test.stored()
        .ifPresent(
            database -> {
              long ownBytes = (long) ResourceCheck.databaseBytes(test);
              if (ownBytes + database.freeBytes() > database.sizeBytes()) {
                throw new RunRefusedException(
                    "the keys of test "
                        + test.id()
                        + " take at least "
                        + Units.bytes(ownBytes)
                        + ", which does not fit in db-size "
                        + ByteSizes.exact(database.sizeBytes())
                        + (database.freePct() == 0 ? "" : " with " + database.freePct() + "% free")
                        + "; raise db-size, or reduce key-space or value-size");
              }
            });
  }
}
