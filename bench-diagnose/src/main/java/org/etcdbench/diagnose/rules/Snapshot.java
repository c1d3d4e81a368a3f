package org.etcdbench.diagnose.rules;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.etcdbench.core.result.member.ActiveAlarm;

/**
 * What a snapshot, or a copy of a member's database, consists of. It holds no values.
 *
 * @param damagedMeta whether one of the file's two meta pages is invalid
 * @param entries in all buckets, which {@code etcdutl snapshot status} 3.5 calls total keys
 * @param contents all keys together
 * @param prefixes the largest first
 * @param mostRewritten by their number of old revisions
 * @param mostWritten by their version, which also counts compacted revisions
 * @param liveDigest equal for files with the same live keys, values and revisions
 */
public record Snapshot(
    String file,
    Checksum checksum,
    boolean damagedMeta,
    Origin origin,
    long entries,
    Space space,
    Contents contents,
    List<Prefix> prefixes,
    List<Key> mostRewritten,
    List<Key> mostWritten,
    Leases leases,
    List<ActiveAlarm> alarms,
    long liveDigest) {
  /** The state of a file's checksum. A wrong one is an error. */
  public enum Checksum {
    VERIFIED,
    /** The file is too large to hash by default. */
    SKIPPED,
    /** A member's own file has none. */
    ABSENT
  }

  /**
   * The cluster and the point in its history that a file is from.
   *
   * @param version major and minor, such as {@code 3.5}; empty if it is not stored
   * @param compactedRevision empty if no compaction has finished
   */
  public record Origin(
      Optional<String> version,
      Set<String> memberIds,
      long revision,
      OptionalLong compactedRevision) {
    /** Whether the files have a member in common. */
    boolean sameCluster(Origin other) {
      return !Collections.disjoint(memberIds, other.memberIds);
    }

    /** Whether the files should hold the same live data. */
    public boolean sameState(Origin other) {
      return sameCluster(other) && revision == other.revision;
    }
  }

  /**
   * The sizes of a database.
   *
   * @param fileBytes includes the space that a member has reserved for growth
   * @param sizeBytes what etcd reports, and compares with its quota
   * @param defragmentedBytes the predicted size after a defragmentation
   * @param compactedBytes the predicted size after compacting all history and then defragmenting
   */
  public record Space(
      long fileBytes,
      long sizeBytes,
      long inUseBytes,
      long defragmentedBytes,
      long compactedBytes) {}

  /**
   * The revisions of some keys. Sizes include the key, the value and etcd's metadata.
   *
   * @param oldRevisions those that were replaced or deleted, and the deletions themselves
   */
  public record Contents(long keys, long liveBytes, long oldRevisions, long historyBytes) {
    public static final Contents NONE = new Contents(0, 0, 0, 0);

    public static Contents of(List<Prefix> prefixes) {
      return prefixes.stream().map(Prefix::contents).reduce(NONE, Contents::plus);
    }

    /** These keys without their history. */
    public Contents compacted() {
      return new Contents(keys, liveBytes, 0, 0);
    }

    public long bytes() {
      return liveBytes + historyBytes;
    }

    public long revisions() {
      return keys + oldRevisions;
    }

    public Contents plus(Contents other) {
      return new Contents(
          keys + other.keys,
          liveBytes + other.liveBytes,
          oldRevisions + other.oldRevisions,
          historyBytes + other.historyBytes);
    }
  }

  /**
   * The name of a key or prefix.
   *
   * @param full only for the terminal
   * @param hidden with hashes for the parts that may identify an object
   */
  public record Name(String full, String hidden) {}

  /** A group of keys. */
  public record Prefix(Name name, Contents contents) {}

  /** A key, with the number by which it is ranked. */
  public record Key(Name name, long count, long historyBytes) {}

  /**
   * The leases, and the live keys that expire with them.
   *
   * @param mostKeys of any one lease
   */
  public record Leases(
      long count, long withoutKeys, long keys, long bytes, long mostKeys, long longestTtlSeconds) {}

  /** The parts that add up to the size of a database. */
  public enum Part {
    LIVE_DATA,
    HISTORY,
    FREE_PAGES,
    /** The unused rest of each page, the tree's branches, and all buckets other than the keys. */
    OVERHEAD;

    public String noun() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  public long bytesOf(Part part) {
    return switch (part) {
      case LIVE_DATA -> contents.liveBytes;
      case HISTORY -> contents.historyBytes;
      case FREE_PAGES -> space.sizeBytes - space.inUseBytes;
      case OVERHEAD -> space.inUseBytes - contents.bytes();
    };
  }

  /** The largest of several databases, which a new member would take longest to copy. */
  public static Optional<Snapshot> largest(List<Snapshot> all) {
    return all.stream().max(Comparator.comparingLong(one -> one.space.sizeBytes));
  }
}
