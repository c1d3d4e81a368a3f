package org.etcdbench.core.workload;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.util.RangeEnd;
import org.etcdbench.core.util.SplitMix64;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a scenario: a prefix, then the key's number in exactly {@code key-size} digits, so
 * that keys sort as their numbers do and the key space has exactly as many keys as asked for.
 *
 * <p>Immutable, safe for use by several threads.
 */
public final class Keys {
  private static final byte[] DIGITS =
      "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
          .getBytes(StandardCharsets.US_ASCII);

  /** One fifth of the keys receives four fifths of the requests. */
  private static final int HOT_PART = 5;

  private final byte[] prefix;
  private final Data data;
  private final int radix;
  private final long numbers;
  private final @Nullable Zipf zipf;

  /**
   * Creates a key generator.
   *
   * @param prefix prepended to each key and not counted in the key size; may be empty
   */
  public Keys(String prefix, Data data) {
    this(prefix, data, data.keySpace());
  }

  /** Creates a generator whose range of key numbers may exceed the key space. */
  Keys(String prefix, Data data, long numbers) {
    this.prefix = prefix.getBytes(StandardCharsets.UTF_8);
    this.data = data;
    this.numbers = numbers;
    this.zipf =
        data.keyOrder() == KeyOrder.ZIPFIAN || data.keyOrder() == KeyOrder.LATEST
            ? new Zipf(data.keySpace())
            : null;
    // Prefer readable decimal digits when they fit.
    this.radix = numbers <= Math.pow(10, data.keySizeBytes()) ? 10 : DIGITS.length;
  }

  public String prefix() {
    return new String(prefix, StandardCharsets.UTF_8);
  }

  /** Returns the size of the key space. */
  public long count() {
    return data.keySpace();
  }

  /** Returns the length of every key, including the prefix. */
  public int lengthBytes() {
    return prefix.length + data.keySizeBytes();
  }

  /** Returns the key number for a request, from 0 to key space − 1. */
  public long numberFor(long requestIndex) {
    return switch (data.keyOrder()) {
      case SEQUENTIAL -> requestIndex % data.keySpace();
      case UNIFORM -> SplitMix64.below(data.keySpace(), data.seed(), requestIndex);
      case LATEST ->
          Math.floorMod(
              requestIndex - Objects.requireNonNull(zipf).rank(data.seed(), requestIndex),
              data.keySpace());
      case HOT -> hot(requestIndex);
      case ZIPFIAN -> Objects.requireNonNull(zipf).at(data.seed(), requestIndex);
    };
  }

  private long hot(long requestIndex) {
    long count = Math.max(1, data.keySpace() / HOT_PART);
    boolean cold =
        SplitMix64.below(HOT_PART, data.seed(), requestIndex) == 0 && count < data.keySpace();
    long at = SplitMix64.at(~data.seed(), requestIndex) >>> 1;
    return cold ? count + at % (data.keySpace() - count) : at % count;
  }

  /** Returns the exclusive end of the prefix's range; a single zero byte means unbounded. */
  public byte[] end() {
    return RangeEnd.ofPrefix(prefix);
  }

  /** Returns the exclusive end of these keys, which omits later keys with the same prefix. */
  byte[] rangeEnd() {
    return Arrays.copyOf(key(numbers - 1), lengthBytes() + 1);
  }

  /** A new buffer that {@link #write} can fill: it holds the prefix already. */
  public byte[] newBuffer() {
    byte[] key = new byte[lengthBytes()];
    System.arraycopy(prefix, 0, key, 0, prefix.length);
    return key;
  }

  /** Writes the digits of a key number after the prefix. */
  public void write(long number, byte[] key) {
    writeDigits(number, key, prefix.length, key.length);
  }

  /** Fills the buffer with whole keys that have consecutive numbers, wrapping around. */
  void writeConsecutive(long firstNumber, byte[] buffer) {
    long number = firstNumber;
    for (int at = 0; at < buffer.length; at += lengthBytes()) {
      System.arraycopy(prefix, 0, buffer, at, prefix.length);
      writeDigits(number++ % data.keySpace(), buffer, at + prefix.length, at + lengthBytes());
    }
  }

  /**
   * Fills the buffer with distinct whole keys, of which every selection and order is equally likely
   * (Floyd's algorithm P; Bentley and Floyd 1987).
   */
  void writeDistinct(long requestIndex, byte[] buffer) {
    long[] chosen = new long[buffer.length / lengthBytes()];
    for (int count = 0; count < chosen.length; count++) {
      long highest = data.keySpace() - chosen.length + count;
      long drawn = SplitMix64.below(highest + 1, data.seed(), requestIndex * chosen.length + count);
      int found = 0;
      while (found < count && chosen[found] != drawn) {
        found++;
      }
      int place = found == count ? 0 : found + 1;
      System.arraycopy(chosen, place, chosen, place + 1, count - place);
      chosen[place] = found == count ? drawn : highest;
    }
    for (int i = 0; i < chosen.length; i++) {
      int at = i * lengthBytes();
      System.arraycopy(prefix, 0, buffer, at, prefix.length);
      writeDigits(chosen[i], buffer, at + prefix.length, at + lengthBytes());
    }
  }

  private void writeDigits(long number, byte[] key, int from, int to) {
    long rest = number;
    for (int at = to - 1; at >= from; at--) {
      key[at] = DIGITS[(int) (rest % radix)];
      rest /= radix;
    }
  }

  /** The key of this number, in a new array. */
  public byte[] key(long number) {
    byte[] key = newBuffer();
    write(number, key);
    return key;
  }
}
