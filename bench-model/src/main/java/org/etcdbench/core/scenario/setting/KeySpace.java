package org.etcdbench.core.scenario.setting;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.util.Require;

/** The {@code key-space} setting: a key count, or the total size of keys and values. */
public sealed interface KeySpace {
  Pattern SIZE = Pattern.compile("(\\d{1,6}(?:\\.\\d{1,3})?)\\s?([MG])(i?)(?:B|(?<=i))");

  /** Returns the number of keys for the given key and value sizes. */
  long keys(int keySizeBytes, ValueSize values);

  /** A fixed number of keys. */
  record Count(long count) implements KeySpace {
    @Override
    public long keys(int keySizeBytes, ValueSize values) {
      return count;
    }

    @Override
    public String toString() {
      return Long.toString(count);
    }
  }

  /** Enough keys to store the given number of bytes. */
  record Bytes(double bytes) implements KeySpace {
    @Override
    public long keys(int keySizeBytes, ValueSize values) {
      double each =
          keySizeBytes + values.data(keySizeBytes, 1, KeyOrder.SEQUENTIAL, 1).meanValueBytes();
      return (long) Math.ceil(bytes / each);
    }
  }

  static KeySpace parse(String name, String text) {
    Matcher size = SIZE.matcher(text);
    if (size.matches()) {
      double unit =
          Math.pow(size.group(3).isEmpty() ? 1000 : 1024, size.group(2).equals("M") ? 2 : 3);
      return new Bytes(Double.parseDouble(size.group(1)) * unit);
    }
    if (text.matches("(?i).*\\d\\s*[kmgt]i?b?")) {
      throw new IllegalArgumentException(
          name
              + " must be a number of keys like 10_000, or a size like 500MiB or 2GB, got: '"
              + text
              + "'");
    }
    long count = Values.whole(name, text);
    Require.atLeast(name, count, 1);
    return new Count(count);
  }
}
