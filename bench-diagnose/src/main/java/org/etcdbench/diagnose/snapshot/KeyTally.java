package org.etcdbench.diagnose.snapshot;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.zip.CRC32C;
import org.etcdbench.cluster.bolt.BoltFile;
import org.etcdbench.cluster.bolt.DamagedFileException;
import org.etcdbench.core.util.KeyGroups;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.rules.Snapshot;

/**
 * Sorts the entries of etcd's bucket {@code key} into live data and history. It receives the newest
 * first, so an entry is live unless it is a deletion or its key was seen before. Keys that were
 * written only once need not be remembered. Not thread-safe.
 */
final class KeyTally {
  // an entry's key: the revision (8), '_', the position in its transaction (8), and 't' for a
  // deletion
  private static final int SUB_REVISION_AT = 9;
  static final int REVISION_BYTES = 17;

  // the fields of mvccpb.KeyValue
  private static final int MOD_REVISION = 3;
  private static final int VERSION = 4;
  private static final int LEASE = 6;

  private final long maxRemembered;
  private final KeyGroups<PrefixTally> prefixes =
      new KeyGroups<>(PrefixTally::new, PrefixTally::merge, true);

  /** By the key's hash. With ten million keys, two share a hash in one of 370,000 files. */
  private final CountTable history = new CountTable();

  private final CountTable byLease = new CountTable();
  private final TopKeys mostRewritten = new TopKeys();
  private final TopKeys mostWritten = new TopKeys();
  private final PagePacker livePages;
  private final CRC32C liveDigest = new CRC32C();
  private long newestRevision;
  private long previousRevision = Long.MAX_VALUE;
  private long previousSubRevision;

  /** Creates a tally that remembers at most this many rewritten keys and leases. */
  KeyTally(int pageBytes, long maxRemembered) {
    this.livePages = new PagePacker(pageBytes);
    this.maxRemembered = maxRemembered;
  }

  void add(BoltFile.Entry entry) throws IOException {
    long revision = nextRevision(entry);
    // etcdutl snapshot restore --bump-revision adds an empty entry
    if (entry.value().limit() == 0) {
      return;
    }
    boolean deletion = entry.key().limit() > REVISION_BYTES;
    StoredMessage message = new StoredMessage(entry.value(), entry);
    byte[] key = message.key();
    if (!deletion && message.number(MOD_REVISION) != revision) {
      throw StoredMessage.invalid(entry);
    }
    long id = idOf(key);
    boolean live = !deletion && !history.contains(id);
    prefixes.of(key).add(key, live, entry.bytes());
    if (live) {
      addLive(entry, message, id);
    } else {
      mostRewritten.offer(key, history.add(id, 1, entry.bytes()));
    }
    if (history.size() + byLease.size() > maxRemembered) {
      throw new IOException(
          "it has more than "
              + Units.number(maxRemembered)
              + " rewritten keys and leases, which is the limit for this Java heap; raise it, as with ETCD_BENCH_JAVA_OPTS=-Xmx4g");
    }
  }

  private void addLive(BoltFile.Entry entry, StoredMessage message, long id) {
    livePages.add(entry);
    liveDigest.update(entry.value().duplicate());
    if (message.number(VERSION) > 1) {
      history.add(id, 0, 0);
      mostWritten.offer(message.key(), message.number(VERSION));
    }
    if (message.number(LEASE) != 0) {
      byLease.add(message.number(LEASE), 1, entry.bytes());
    }
  }

  /** Returns the entry's revision, which must precede that of the previous entry. */
  private long nextRevision(BoltFile.Entry entry) throws DamagedFileException {
    ByteBuffer key = entry.key();
    if (key.limit() != REVISION_BYTES
        && !(key.limit() == REVISION_BYTES + 1 && key.get(REVISION_BYTES) == 't')) {
      throw StoredMessage.invalid(entry);
    }
    long revision = key.getLong(0);
    long subRevision = key.getLong(SUB_REVISION_AT);
    if (revision < 1
        || revision > previousRevision
        || (revision == previousRevision && subRevision > previousSubRevision)) {
      throw StoredMessage.invalid(entry);
    }
    previousRevision = revision;
    previousSubRevision = subRevision;
    newestRevision = Math.max(newestRevision, revision);
    return revision;
  }

  private static long idOf(byte[] key) {
    return Hashing.farmHashFingerprint64().hashBytes(key).asLong();
  }

  long newestRevision() {
    return newestRevision;
  }

  /** The size of the live entries after a defragmentation. */
  long packedLiveBytes() {
    return livePages.bytes();
  }

  long liveDigest() {
    return liveDigest.getValue();
  }

  /** The number and size of the live keys, by the ID of their lease. */
  CountTable byLease() {
    return byLease;
  }

  /** The largest first. */
  List<Snapshot.Prefix> prefixes() {
    return prefixes.all().stream()
        .map(PrefixTally::prefix)
        .sorted(
            Comparator.comparingLong((Snapshot.Prefix one) -> -one.contents().bytes())
                .thenComparing(one -> one.name().full()))
        .toList();
  }

  List<Snapshot.Key> mostRewritten() {
    return mostRewritten.map(this::describe);
  }

  List<Snapshot.Key> mostWritten() {
    return mostWritten.map(this::describe);
  }

  private Snapshot.Key describe(byte[] key, long count) {
    return new Snapshot.Key(
        new Snapshot.Name(KeyText.of(key), prefixes.hide(key)), count, history.bytes(idOf(key)));
  }
}
