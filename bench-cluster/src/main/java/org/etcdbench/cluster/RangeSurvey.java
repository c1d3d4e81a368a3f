package org.etcdbench.cluster;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import java.util.concurrent.TimeUnit;
import org.etcdbench.core.scenario.ExistingKeys;

/**
 * Counts and measures the keys of a range. A member walks the whole range of a read, whatever its
 * limit is, and applies no write meanwhile. See {@link StoreSize} for when that is harmless.
 */
public final class RangeSurvey {
  private static final ByteString UNBOUNDED = ByteString.copyFrom(new byte[1]);

  private final RangeScan.Reader reader;

  /**
   * The keys of a range.
   *
   * @param bytes the size of the keys and values in the largest response
   * @param complete false if the measurement ended early, so that a response has at least this size
   */
  public record Size(long keys, long bytes, boolean complete) {}

  /**
   * How a client reads a range.
   *
   * @param limit the most keys in a response
   * @param paged whether it continues until it has all keys
   */
  public record Read(ExistingKeys keys, long limit, boolean paged) {}

  RangeSurvey(RangeScan.Reader reader) {
    this.reader = reader;
  }

  /** Uses serializable reads, which load only one member. */
  public static RangeSurvey through(MemberLinks members) {
    return new RangeSurvey(
        (range, limit) -> {
          RangeRequest request =
              RangeRequest.newBuilder()
                  .setKey(range.from())
                  .setRangeEnd(range.to())
                  .setLimit(limit)
                  .setCountOnly(limit == 0)
                  .setSerializable(true)
                  .build();
          return members.first(
              "read the keys",
              member ->
                  member.blocking(
                      channel ->
                          KVGrpc.newBlockingStub(channel)
                              .withDeadlineAfter(MemberLink.ASKED.toMillis(), TimeUnit.MILLISECONDS)
                              .withMaxInboundMessageSize(Integer.MAX_VALUE)
                              .range(request)));
        });
  }

  public long count(ExistingKeys keys) throws ClusterException, InterruptedException {
    return reader.read(KeyRange.of(keys), 0).getCount();
  }

  /** Counts the keys that do not start with this prefix. */
  public long countOutside(String prefix) throws ClusterException, InterruptedException {
    KeyRange inside = KeyRange.under(ByteString.copyFromUtf8(prefix));
    return reader.read(new KeyRange(UNBOUNDED, inside.from()), 0).getCount()
        + reader.read(new KeyRange(inside.to(), UNBOUNDED), 0).getCount();
  }

  /**
   * Reads what a client would read, once and in small pages.
   *
   * @param maxBytes ends the measurement as soon as a response is known to be larger
   */
  public Size size(Read read, long maxBytes) throws ClusterException, InterruptedException {
    RangeScan scan = new RangeScan(reader, KeyRange.of(read.keys()));
    long largestBytes = 0;
    long bytes = 0;
    long left = read.limit();
    while (scan.hasNext() && left > 0) {
      if (bytes > maxBytes) {
        return new Size(scan.keys(), bytes, false);
      }
      RangeResponse page = scan.next(left);
      bytes += page.getKvsList().stream().mapToLong(KeyValue::getSerializedSize).sum();
      largestBytes = Math.max(largestBytes, bytes);
      left -= page.getKvsCount();
      if (left == 0 && read.paged() && bytes <= maxBytes) {
        left = read.limit();
        bytes = 0;
      }
    }
    return new Size(scan.keys(), largestBytes, true);
  }
}
