package org.etcdbench.core.result.histogram;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * HdrHistogram's compressed V2 encoding in Base64, for the layout of {@link Histograms#create}.
 * After a header, each number is a count or the negated length of a series of empty buckets, in
 * ZigZag LEB128.
 */
final class BucketEncoding {
  private static final int COMPRESSED_V2_COOKIE = 0x1c849314;
  private static final int V2_COOKIE = 0x1c849313;
  private static final int PREFIX_BYTES = 2 * Integer.BYTES;
  private static final int HEADER_BYTES = 40;

  /** Longer numbers are left to HdrHistogram, so that the total cannot overflow. */
  private static final int MAX_NUMBER_BYTES = 6;

  private static final int BITS_PER_BYTE = 7;
  private static final int LOW_BITS = (1 << BITS_PER_BYTE) - 1;
  private static final long MAX_COUNT = (1L << (MAX_NUMBER_BYTES * BITS_PER_BYTE - 1)) - 1;

  private BucketEncoding() {}

  /** Empty if the histogram is damaged, has another layout or has a huge count. */
  static Optional<BucketCounts> read(String histogram) {
    return payload(histogram).flatMap(BucketEncoding::counts);
  }

  /** Encodes the counts exactly as HdrHistogram does; empty if their total is huge. */
  static Optional<String> write(BucketCounts counts) {
    if (counts.total() > MAX_COUNT) {
      return Optional.empty();
    }
    ByteBuffer plain = ByteBuffer.allocate(HEADER_BYTES + 1 + counts.size() * 2 * MAX_NUMBER_BYTES);
    plain.position(HEADER_BYTES);
    int next = 0;
    for (int position = 0; position < counts.size(); position++) {
      int empty = counts.bucket(position) - next;
      if (empty > 0) {
        putNumber(plain, empty == 1 ? 0 : -empty);
      }
      putNumber(plain, counts.count(position));
      next += empty + 1;
    }
    if (counts.size() == 0) {
      putNumber(plain, 0);
    }
    plain.flip();
    plain.putInt(V2_COOKIE).putInt(plain.limit() - HEADER_BYTES);
    plain.putInt(0).putInt(Histograms.DIGITS);
    plain.putLong(Histograms.RESOLUTION_NS).putLong(Histograms.HIGHEST_NS).putDouble(1);
    return Optional.of(Base64.getEncoder().encodeToString(compress(plain.rewind())));
  }

  private static void putNumber(ByteBuffer buffer, long number) {
    long bits = (number << 1) ^ (number >> (Long.SIZE - 1));
    for (; bits > LOW_BITS; bits >>>= BITS_PER_BYTE) {
      buffer.put((byte) (bits | ~LOW_BITS));
    }
    buffer.put((byte) bits);
  }

  private static byte[] compress(ByteBuffer plain) {
    // deflate adds a few bytes to data that it cannot compress, far fewer than the header has
    ByteBuffer stored = ByteBuffer.allocate(PREFIX_BYTES + 2 * plain.remaining());
    Deflater deflater = new Deflater();
    try {
      deflater.setInput(plain);
      deflater.finish();
      int length = deflater.deflate(stored.position(PREFIX_BYTES));
      stored.rewind().putInt(COMPRESSED_V2_COOKIE).putInt(length);
      return Arrays.copyOf(stored.array(), PREFIX_BYTES + length);
    } finally {
      deflater.end();
    }
  }

  private static Optional<BucketCounts> counts(byte[] numbers) {
    BucketCounts counts = new BucketCounts(numbers.length);
    long bucket = 0;
    int at = 0;
    while (at < numbers.length) {
      long bits = 0;
      int length = 0;
      do {
        if (at == numbers.length || length == MAX_NUMBER_BYTES) {
          return Optional.empty();
        }
        bits |= (long) (numbers[at] & LOW_BITS) << (BITS_PER_BYTE * length++);
      } while (numbers[at++] < 0);
      long number = (bits >>> 1) ^ -(bits & 1);
      bucket += number < 0 ? -number : 1;
      if (bucket > BucketCounts.BUCKETS) {
        return Optional.empty();
      }
      if (number > 0) {
        counts.append((int) bucket - 1, number);
      }
    }
    return Optional.of(counts);
  }

  /** The uncompressed numbers. */
  private static Optional<byte[]> payload(String histogram) {
    Inflater inflater = new Inflater();
    try {
      ByteBuffer stored = ByteBuffer.wrap(Base64.getDecoder().decode(histogram));
      if (stored.remaining() < PREFIX_BYTES
          || stored.getInt() != COMPRESSED_V2_COOKIE
          || stored.getInt() != stored.remaining()) {
        return Optional.empty();
      }
      inflater.setInput(stored);
      ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
      if (inflater.inflate(header.array()) != HEADER_BYTES || header.getInt() != V2_COOKIE) {
        return Optional.empty();
      }
      int length = header.getInt();
      if (length < 0
          || length > BucketCounts.BUCKETS * MAX_NUMBER_BYTES
          || !hasUsualLayout(header)) {
        return Optional.empty();
      }
      byte[] numbers = new byte[length];
      boolean complete = inflater.inflate(numbers) == length && inflater.finished();
      return complete ? Optional.of(numbers) : Optional.empty();
    } catch (DataFormatException | IllegalArgumentException e) {
      return Optional.empty();
    } finally {
      inflater.end();
    }
  }

  /** Checks the index offset, the precision, the range and the conversion ratio. */
  private static boolean hasUsualLayout(ByteBuffer header) {
    return header.getInt() == 0
        && header.getInt() == Histograms.DIGITS
        && header.getLong() == Histograms.RESOLUTION_NS
        && header.getLong() == Histograms.HIGHEST_NS
        && header.getDouble() == 1;
  }
}
