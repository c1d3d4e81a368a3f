package org.etcdbench.core.run.prefill;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ControlPlane;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.time.Time;

/**
 * Brings a database to a requested state with keys that no load uses. How many pages a key takes
 * depends on how they are packed, so it writes in rounds and reads the size after each.
 */
record DatabaseFiller(Database database, ControlPlane control, BulkWriter writer, Time time) {
  private static final String STORED = "/stored/";
  private static final String DELETED = "/deleted/";

  /** Keys of about 48 bytes, like those of Kubernetes. */
  private static final int DIGITS = 40;

  private static final long MAX_KEYS = 1L << 40;

  /** The maximum overhead of etcd and bbolt per revision. */
  private static final int RECORD_BYTES = 100;

  /** Before the first measurement, assume that pages are less than half full. */
  private static final double WORST_PACKING = 2.5;

  private static final double CLOSE_ENOUGH = 0.995;

  /** A round aims below the target, because an excess cannot be taken back. */
  private static final double AIM = 0.97;

  /** etcd commits its backend every 100 ms, and reports the size of the last commit. */
  private static final Duration COMMIT = Duration.ofMillis(150);

  /**
   * Writes the database.
   *
   * @param others the sets of the load, which count toward the size
   */
  void write(List<KeySet> others) throws ClusterException, InterruptedException {
    // compacting to the deletion comes last, or later writes would reuse the free pages
    OptionalLong deletedAt =
        database.freePct() == 0 ? OptionalLong.empty() : OptionalLong.of(writeAndDelete());
    for (KeySet set : others) {
      if (!set.backlog()) {
        writer.write(set);
      }
    }
    List<KeySet> backlogs = others.stream().filter(KeySet::backlog).toList();
    double backlogBytes =
        backlogs.stream()
            .mapToDouble(set -> set.data().keySpace() * (set.pairBytes() + RECORD_BYTES))
            .sum();
    fill(STORED, database.history(), database.sizeBytes() - Math.round(backlogBytes));
    for (KeySet set : backlogs) {
      writer.write(set);
    }
    if (deletedAt.isPresent()) {
      control.compact(deletedAt.getAsLong());
    }
  }

  /** Returns the revision of the last deletion. */
  private long writeAndDelete() throws ClusterException, InterruptedException {
    // each deletion adds a tombstone, whose pages become free too
    double pairBytes = DIGITS + RECORD_BYTES + database.valueSizeBytes();
    fill(DELETED, 1, Math.round(database.freeBytes() * pairBytes / (pairBytes + RECORD_BYTES)));
    control.clear(DELETED);
    return control.revision();
  }

  private void fill(String prefix, int revisions, long targetBytes)
      throws ClusterException, InterruptedException {
    KeySet set = KeySet.of(prefix, DIGITS, database.valueSizeBytes(), MAX_KEYS);
    long startBytes = sizeBytes();
    double bytesPerKey = revisions * (set.pairBytes() + RECORD_BYTES) * WORST_PACKING;
    long keys = 0;
    for (long size = startBytes; size < CLOSE_ENOUGH * targetBytes; ) {
      long more = Math.max(1, (long) (AIM * (targetBytes - size) / bytesPerKey));
      for (int revision = 0; revision < revisions; revision++) {
        writer.write(set, keys, more);
      }
      keys += more;
      size = sizeBytes();
      bytesPerKey = Math.max(revisions * set.pairBytes(), (double) (size - startBytes) / keys);
    }
  }

  private long sizeBytes() throws ClusterException, InterruptedException {
    for (long before = -1; ; ) {
      time.sleep(COMMIT);
      long now =
          control.statuses().stream()
              .filter(MemberStatus::answered)
              .mapToLong(MemberStatus::dbSizeBytes)
              .max()
              .orElseThrow(
                  () ->
                      new ClusterException(
                          "no member reported its database size during the prefill"));
      if (now == before) {
        return now;
      }
      before = now;
    }
  }
}
