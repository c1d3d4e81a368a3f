package org.etcdbench.cluster;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.etcdbench.core.util.RangeEnd;
import org.etcdbench.core.util.ResponseLimit;

/**
 * Counts the keys of a range and estimates their size, without listing them. Each read returns the
 * first key of a part of the range and the part's count. The part with the most keys is split where
 * its keys first differ, so that each kind of key, such as a Kubernetes resource, gets a sample.
 */
public final class RangeSurvey {
  /** The most values that one survey reads. */
  private static final int MAX_SAMPLES = 64;

  /** Also counts the reads that find nothing, one for each byte that a part's keys share. */
  private static final int MAX_READS = 400;

  private static final ByteString UNBOUNDED = ByteString.copyFrom(new byte[1]);

  private final Reader reader;

  /** Reads the first key of a range with its value, and counts the range. */
  interface Reader {
    RangeResponse first(ByteString from, ByteString to)
        throws ClusterException, InterruptedException;
  }

  /**
   * The keys of a range.
   *
   * @param bytes the size of the keys and values that were asked for, as a response encodes them
   * @param estimated whether some of them were not read
   */
  public record Size(long keys, long bytes, boolean estimated) {}

  /**
   * Consecutive keys.
   *
   * @param sharedBytes how many bytes at the start of {@code first} all of them are known to share
   */
  private record Part(ByteString first, ByteString to, long keys, int pairBytes, int sharedBytes) {}

  RangeSurvey(Reader reader) {
    this.reader = reader;
  }

  /** Uses serializable reads, which load only one member. */
  public static RangeSurvey through(MemberLinks members) {
    return new RangeSurvey(
        (from, to) -> {
          RangeRequest request =
              RangeRequest.newBuilder()
                  .setKey(from)
                  .setRangeEnd(to)
                  .setLimit(1)
                  .setSerializable(true)
                  .build();
          return members.first(
              "read the keys",
              member ->
                  member.blocking(
                      channel ->
                          KVGrpc.newBlockingStub(channel)
                              .withDeadlineAfter(MemberLink.ASKED.toMillis(), TimeUnit.MILLISECONDS)
                              .withMaxInboundMessageSize(ResponseLimit.BYTES)
                              .range(request)));
        });
  }

  /** Counts the keys of a range, whose end is as in {@link #size}. */
  public long count(String from, byte[] end) throws ClusterException, InterruptedException {
    return reader.first(ByteString.copyFromUtf8(from), ByteString.copyFrom(end)).getCount();
  }

  /** Counts the keys that do not start with this prefix. */
  public long countOutside(String prefix) throws ClusterException, InterruptedException {
    ByteString inside = ByteString.copyFromUtf8(prefix);
    return reader.first(UNBOUNDED, inside).getCount()
        + reader.first(endOfPrefix(inside).orElseThrow(), UNBOUNDED).getCount();
  }

  /**
   * Counts the keys of a range, and estimates the size of the first {@code limit} of them.
   *
   * @param end exclusive; empty for one key, and a zero byte for no upper bound
   */
  public Size size(String from, byte[] end, long limit)
      throws ClusterException, InterruptedException {
    List<Part> parts = new ArrayList<>();
    read(ByteString.copyFromUtf8(from), ByteString.copyFrom(end), 0).ifPresent(parts::add);
    long count = parts.stream().mapToLong(Part::keys).sum();
    for (int reads = 1; reads < MAX_READS && parts.size() < MAX_SAMPLES; reads++) {
      Optional<Integer> largest = largest(keysWithin(parts, limit));
      if (largest.isEmpty()) {
        break;
      }
      int at = largest.get();
      parts.addAll(at, split(parts.remove(at)));
    }
    List<Long> within = keysWithin(parts, limit);
    long bytes = 0;
    for (int i = 0; i < parts.size(); i++) {
      bytes += within.get(i) * parts.get(i).pairBytes();
    }
    return new Size(count, bytes, largest(within).isPresent());
  }

  private static List<Long> keysWithin(List<Part> parts, long limit) {
    List<Long> within = new ArrayList<>();
    long left = limit;
    for (Part part : parts) {
      long keys = Math.min(left, part.keys());
      within.add(keys);
      left -= keys;
    }
    return within;
  }

  /** The index of the largest count; empty if each is at most 1, so that every key was read. */
  private static Optional<Integer> largest(List<Long> counts) {
    return counts.stream().filter(keys -> keys > 1).max(Long::compare).map(counts::indexOf);
  }

  /** Separates the keys that share one more byte with the first key from those that do not. */
  private List<Part> split(Part part) throws ClusterException, InterruptedException {
    int shared = part.sharedBytes() + 1;
    Optional<ByteString> border =
        shared > part.first().size()
            ? Optional.of(part.first().concat(UNBOUNDED))
            : endOfPrefix(part.first().substring(0, shared));
    Optional<Part> rest =
        border.isPresent() && isBelow(border.get(), part.to())
            ? read(border.get(), part.to(), part.sharedBytes())
            : Optional.empty();
    // other clients may change the keys between two reads
    long keys =
        shared > part.first().size()
            ? 1
            : Math.max(1, part.keys() - rest.map(Part::keys).orElse(0L));
    ByteString to = rest.isPresent() ? border.orElseThrow() : part.to();
    List<Part> parts =
        new ArrayList<>(List.of(new Part(part.first(), to, keys, part.pairBytes(), shared)));
    rest.ifPresent(parts::add);
    return parts;
  }

  private static boolean isBelow(ByteString key, ByteString end) {
    return end.equals(UNBOUNDED)
        || ByteString.unsignedLexicographicalComparator().compare(key, end) < 0;
  }

  /** The lowest key above all that have this prefix; empty if there is none. */
  private static Optional<ByteString> endOfPrefix(ByteString prefix) {
    ByteString end = ByteString.copyFrom(RangeEnd.ofPrefix(prefix.toByteArray()));
    return end.equals(UNBOUNDED) ? Optional.empty() : Optional.of(end);
  }

  private Optional<Part> read(ByteString from, ByteString to, int sharedBytes)
      throws ClusterException, InterruptedException {
    RangeResponse response = reader.first(from, to);
    return response.getKvsList().stream()
        .findFirst()
        .map(
            pair ->
                new Part(
                    pair.getKey(), to, response.getCount(), pair.getSerializedSize(), sharedBytes));
  }
}
