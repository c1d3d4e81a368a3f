package org.etcdbench.cluster;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeResponse;
import java.util.List;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.time.Time;

/** Reads all keys under a prefix from one member, page by page. */
public final class KeyPages {
  private static final int MAX_KEYS = 1000;

  /** Pages are sized by the largest pair so far, and the first page has one key. */
  private static final int PAGE_BYTES = 1 << 20;

  private KeyPages() {}

  /** Receives each key-value pair. */
  public interface Reader {
    void read(byte[] key, byte[] value);
  }

  /**
   * Reads the keys at the cluster's current revision.
   *
   * @throws ClusterException if the member is unresponsive, is a learner, or has no quorum
   */
  public static void read(Endpoint member, Access access, Time time, String prefix, Reader reader)
      throws ClusterException, InterruptedException {
    try (GrpcControlPlane control = new GrpcControlPlane(List.of(member), access, time)) {
      control.authenticate();
      KeyRange left = KeyRange.under(ByteString.copyFromUtf8(prefix));
      long revision = 0;
      boolean more = true;
      int largestBytes = 0;
      while (more) {
        KeyRange range = left;
        long at = revision;
        int limit =
            largestBytes == 0 ? 1 : Math.max(1, Math.min(MAX_KEYS, PAGE_BYTES / largestBytes));
        RangeResponse page =
            control
                .links()
                .first("read the keys under " + prefix, link -> link.page(range, at, limit));
        revision = revision == 0 ? page.getHeader().getRevision() : revision;
        for (KeyValue pair : page.getKvsList()) {
          reader.read(pair.getKey().toByteArray(), pair.getValue().toByteArray());
          largestBytes = Math.max(largestBytes, pair.getSerializedSize());
          left = new KeyRange(KeyRange.after(pair.getKey()), left.to());
        }
        more = page.getMore();
      }
    }
  }
}
