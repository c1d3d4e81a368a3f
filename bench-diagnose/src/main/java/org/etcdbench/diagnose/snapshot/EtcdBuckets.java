package org.etcdbench.diagnose.snapshot;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.etcdbench.cluster.bolt.BoltFile;
import org.etcdbench.cluster.bolt.DamagedFileException;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.diagnose.rules.Snapshot;

/**
 * Reads the buckets of {@code server/storage/schema} in etcd 3.4 and later. Use an instance once.
 */
final class EtcdBuckets {
  private static final String KEYS = "key";

  // the fields of leasepb.Lease and etcdserverpb.AlarmMember
  private static final int LEASE_ID = 1;
  private static final int LEASE_TTL = 2;
  private static final int ALARM_MEMBER = 1;
  private static final int ALARM_TYPE = 2;

  private static final Map<Long, String> ALARM_TYPES = Map.of(1L, "NOSPACE", 2L, "CORRUPT");
  private static final Pattern VERSION = Pattern.compile("(\\d{1,2}\\.\\d{1,2})\\.\\d+");

  /**
   * A defragmented file also has two meta pages, a root, and the two that a new file began with.
   */
  private static final int FIXED_PAGES = 5;

  private final BoltFile file;
  private final KeyTally keys;
  private final Set<String> memberIds = new TreeSet<>();
  private final List<ActiveAlarm> alarms = new ArrayList<>();
  private Snapshot.Leases leases = new Snapshot.Leases(0, 0, 0, 0, 0, 0);
  private Optional<String> version = Optional.empty();
  private OptionalLong compactedRevision = OptionalLong.empty();
  private long entries;

  EtcdBuckets(BoltFile file, long maxRemembered) {
    this.file = file;
    this.keys = new KeyTally(file.pageBytes(), maxRemembered);
  }

  /** Empty for the database of another program. */
  Optional<Snapshot> read(String name, long fileBytes, Snapshot.Checksum checksum)
      throws IOException {
    Map<String, BoltFile.Entry> buckets = file.buckets();
    BoltFile.Entry ofKeys = buckets.remove(KEYS);
    if (ofKeys == null || !buckets.containsKey("meta")) {
      return Optional.empty();
    }
    // the keys come first, because the leases need them
    long packedKeyBytes = readBucket(ofKeys, keys::add);
    long packedOtherBytes = (long) FIXED_PAGES * file.pageBytes();
    for (BoltFile.Entry bucket : buckets.values()) {
      packedOtherBytes += readBucket(bucket, visitorOf(bucket.name()));
    }
    // a store begins at revision 1, and a compaction may have removed the newest deletion
    long revision = Math.max(keys.newestRevision(), compactedRevision.orElse(1));
    List<Snapshot.Prefix> prefixes = keys.prefixes();
    return Optional.of(
        new Snapshot(
            name,
            checksum,
            file.hasDamagedMeta(),
            new Snapshot.Origin(version, memberIds, revision, compactedRevision),
            entries,
            new Snapshot.Space(
                fileBytes,
                file.sizeBytes(),
                file.visitedBytes(),
                packedOtherBytes + packedKeyBytes,
                packedOtherBytes + keys.packedLiveBytes()),
            Snapshot.Contents.of(prefixes),
            prefixes,
            keys.mostRewritten(),
            keys.mostWritten(),
            leases,
            alarms,
            keys.liveDigest()));
  }

  /** Returns the bucket's size after a defragmentation. */
  private long readBucket(BoltFile.Entry bucket, BoltFile.Visitor visitor) throws IOException {
    PagePacker pages = new PagePacker(file.pageBytes());
    file.forEachDescending(
        bucket,
        entry -> {
          entries++;
          pages.add(entry);
          visitor.visit(entry);
        });
    return pages.bytes();
  }

  private BoltFile.Visitor visitorOf(String bucket) {
    return switch (bucket) {
      case "lease" -> this::addLease;
      case "alarm" -> this::addAlarm;
      case "members" -> entry -> memberIds.add(entry.name());
      case "meta", "cluster" -> this::addSetting;
      default -> entry -> {};
    };
  }

  private void addLease(BoltFile.Entry entry) throws DamagedFileException {
    StoredMessage lease = new StoredMessage(entry.value(), entry);
    long id = lease.number(LEASE_ID);
    long attached = keys.byLease().count(id);
    leases =
        new Snapshot.Leases(
            leases.count() + 1,
            leases.withoutKeys() + (attached == 0 ? 1 : 0),
            leases.keys() + attached,
            leases.bytes() + keys.byLease().bytes(id),
            Math.max(leases.mostKeys(), attached),
            Math.max(leases.longestTtlSeconds(), lease.number(LEASE_TTL)));
  }

  private void addAlarm(BoltFile.Entry entry) throws DamagedFileException {
    StoredMessage alarm = new StoredMessage(entry.key(), entry);
    String type = ALARM_TYPES.get(alarm.number(ALARM_TYPE));
    if (type != null) {
      alarms.add(new ActiveAlarm(Long.toHexString(alarm.number(ALARM_MEMBER)), type));
    }
  }

  private void addSetting(BoltFile.Entry entry) throws DamagedFileException {
    if (entry.name().equals("finishedCompactRev")) {
      if (entry.value().limit() != KeyTally.REVISION_BYTES) {
        throw StoredMessage.invalid(entry);
      }
      compactedRevision =
          LongStream.of(entry.value().getLong(0)).filter(revision -> revision > 0).findFirst();
    } else if (entry.name().equals("clusterVersion")) {
      version =
          Optional.of(VERSION.matcher(StandardCharsets.US_ASCII.decode(entry.value())))
              .filter(Matcher::matches)
              .map(match -> match.group(1));
    }
  }
}
