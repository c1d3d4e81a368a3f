package org.etcdbench.diagnose.rules;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Builds the figures of databases that are too large to store. */
public final class SnapshotSamples {
  private SnapshotSamples() {}

  /** A database without overhead that was never compacted. */
  public static Snapshot of(long keys, long oldRevisions, long revisionBytes, long freeBytes) {
    Snapshot.Contents contents =
        new Snapshot.Contents(
            keys, keys * revisionBytes, oldRevisions, oldRevisions * revisionBytes);
    long sizeBytes = contents.bytes() + freeBytes;
    return new Snapshot(
        "a.db",
        Snapshot.Checksum.VERIFIED,
        false,
        new Snapshot.Origin(
            Optional.of("3.5"), Set.of("1"), contents.revisions() + 1, OptionalLong.empty()),
        contents.revisions(),
        new Snapshot.Space(
            sizeBytes, sizeBytes, contents.bytes(), contents.bytes(), contents.liveBytes()),
        contents,
        List.of(),
        List.of(),
        List.of(),
        new Snapshot.Leases(0, 0, 0, 0, 0, 0),
        List.of(),
        0);
  }
}
