package org.etcdbench.diagnose.report;

import com.google.common.primitives.Longs;
import java.util.Optional;
import org.etcdbench.core.scenario.ByteSizes;
import org.etcdbench.core.scenario.Database;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.rules.Snapshot;

/**
 * A profile that rehearses a scale-out with generated data. Only a few numbers come from the
 * snapshot.
 */
public record SnapshotProfile(Snapshot snapshot) {
  /** The size of a generated revision without its value: a 48-byte key and metadata. */
  private static final int RECORD_BYTES = 96;

  // the limits of Database
  private static final int MAX_HISTORY = 10_000;
  private static final int MAX_FREE_PCT = 90;
  private static final int MIN_KEYS = 20;

  /** Members accept requests of up to 1.5 MiB by default. */
  private static final int MAX_VALUE_BYTES = 1 << 20;

  /** Shrinking by less than this would not show in the time of a join. */
  private static final double NOTABLE_SHARE = 0.2;

  private static final String TEMPLATE =
      """
      # Rehearses growing from 3 to 7 members. Run it with: etcd-bench disturb FILE
      #
      # The database is generated, with the shape of a snapshot%s:
      # %s, %s and %s.
      # Add --etcd-version for the version that you operate, and --hosts for your own machines.

      members: 3

      db-size: %s
      db-value-size: %s
      db-history: %s
      db-free: %s%%

      # Each member joins as a learner, and is promoted when it has caught up.
      events:
        - add-member@20s
        - promote@caught-up
        - add-member@+10s
        - promote@caught-up
        - add-member@+10s
        - promote@caught-up
        - add-member@+10s
        - promote@caught-up

      timeout: 10s
      key-space: 1000
      max-in-flight: 10_000

      # A snapshot does not record the load, so set these rates to your own.
      scenarios:
        - operation: put
          target: all
          conns: 3
          rate: 100

        - operation: range
          consistency: linearizable
          target: all
          conns: 3
          rate: 100
      """;

  public String text() {
    Snapshot.Contents contents = snapshot.contents();
    long sizeBytes = snapshot.space().sizeBytes();
    Database database = like(contents, sizeBytes, unusedShare());
    return TEMPLATE.formatted(
        snapshot.origin().version().map(version -> " of etcd " + version).orElse(""),
        Units.decimalBytes(sizeBytes),
        Units.groupedCount(contents.keys(), "key"),
        Units.groupedCount(contents.oldRevisions(), "old revision"),
        ByteSizes.exact(database.sizeBytes()),
        database.valueSizeBytes(),
        database.history(),
        database.freePct());
  }

  /**
   * The options for the database after a compaction and a defragmentation; empty if those free
   * little.
   */
  public Optional<String> optionsAfterShrinking() {
    Database shrunk = like(snapshot.contents().compacted(), snapshot.space().compactedBytes(), 0);
    return shrunk.sizeBytes() > (1 - NOTABLE_SHARE) * snapshot.space().sizeBytes()
        ? Optional.empty()
        : Optional.of(
            "-p db-size=%s -p db-value-size=%s -p db-history=1 -p db-free=0%%"
                .formatted(ByteSizes.exact(shrunk.sizeBytes()), shrunk.valueSizeBytes()));
  }

  /**
   * Generated pages are full, so the gaps that compactions left in the real ones count as free too.
   */
  private double unusedShare() {
    return Math.max(
        0, 1 - (double) snapshot.space().defragmentedBytes() / snapshot.space().sizeBytes());
  }

  /**
   * A new member copies the whole file and indexes each revision, so the size and their number are
   * kept.
   */
  private static Database like(Snapshot.Contents contents, long bytes, double freeShare) {
    long sizeBytes = Math.max(Database.MIN_BYTES, Math.round(bytes / Units.BYTES_PER_MIB) << 20);
    long maxBytesPerKey = sizeBytes / MIN_KEYS;
    long valueBytes =
        Longs.constrainToRange(
            contents.bytes() / Math.max(1, contents.revisions()) - RECORD_BYTES,
            1,
            Math.min(MAX_VALUE_BYTES, maxBytesPerKey));
    long history =
        Longs.constrainToRange(
            Math.round((double) contents.revisions() / Math.max(1, contents.keys())),
            1,
            Math.max(1, Math.min(MAX_HISTORY, maxBytesPerKey / (2 * (valueBytes + RECORD_BYTES)))));
    return new Database(
        sizeBytes,
        (int) history,
        (int) Math.min(MAX_FREE_PCT, Math.round(Units.PERCENT * freeShare)),
        (int) valueBytes);
  }
}
