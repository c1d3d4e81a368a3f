package org.etcdbench.cluster.local;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.cluster.bolt.BoltFile;

/**
 * Detaches a stopped member's database from its cluster, as {@code etcdutl snapshot restore} does:
 * it removes the members and resets the index of the last applied raft entry. That tool does not
 * come with every etcd binary. Only meta pages have a checksum, so values can be changed in place.
 */
final class DatabaseDetacher {
  private DatabaseDetacher() {}

  /** Detaches the database and syncs the file. Keys, history and free pages are not touched. */
  static void detach(Path file) throws IOException {
    try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
      BoltFile database = new BoltFile(out.getChannel());
      Map<String, BoltFile.Entry> buckets = database.buckets();
      Map<String, BoltFile.Entry> meta = new HashMap<>();
      database.forEachDescending(get(buckets, "meta"), entry -> meta.put(entry.name(), entry));
      long indexAt = get(meta, "consistent_index").valueAt();
      out.seek(database.countAt(get(buckets, "members")));
      out.writeShort(0);
      out.seek(indexAt);
      out.writeLong(0);
      out.getFD().sync();
    }
  }

  private static BoltFile.Entry get(Map<String, BoltFile.Entry> entries, String name)
      throws IOException {
    return Optional.ofNullable(entries.get(name))
        .orElseThrow(() -> new IOException("the database has no entry " + name));
  }
}
