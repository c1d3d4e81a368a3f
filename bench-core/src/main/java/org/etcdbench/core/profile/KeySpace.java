package org.etcdbench.core.profile;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.KeyOrder;

/**
 * What {@code key-space} says: a number of keys, or how large they are together with their values.
 */
sealed interface KeySpace {
  Pattern SIZE = Pattern.compile("(\\d{1,6}(?:\\.\\d{1,3})?)\\s?([MG])(i?)(?:B|(?<=i))");

  /** How many keys of these sizes that are. */
  long keys(int keySizeBytes, ValueSize values);

  /** So many keys. */
  record Count(long count) implements KeySpace {
    @Override
    public long keys(int keySizeBytes, ValueSize values) {
      return count;
    }
  }

  /** As many keys as it takes to store so much. */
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
    return new Count(Bounds.KEY_SPACE.parse(name, text));
  }
}
