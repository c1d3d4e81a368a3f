package org.etcdbench.diagnose.snapshot;

import com.google.common.base.Ascii;
import com.google.common.base.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Shows a key, which may be any bytes, on one line. */
final class KeyText {
  /** Longer than any key of Kubernetes. */
  private static final int MAX_CHARS = 700;

  private KeyText() {}

  /** The key as text, or with escapes such as {@code \x1b} if it is not printable UTF-8. */
  static String of(byte[] key) {
    String text = new String(key, StandardCharsets.UTF_8);
    boolean printable =
        Utf8.isWellFormed(key)
            && text.codePoints()
                .noneMatch(
                    c -> Character.isISOControl(c) || Character.getType(c) == Character.FORMAT);
    return Ascii.truncate(printable ? text : escaped(key), MAX_CHARS, "...");
  }

  private static String escaped(byte[] key) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < key.length && text.length() <= MAX_CHARS; i++) {
      if (key[i] >= ' ' && key[i] <= '~' && key[i] != '\\') {
        text.append((char) key[i]);
      } else {
        text.append("\\x").append(HexFormat.of().toHexDigits(key[i]));
      }
    }
    return text.toString();
  }
}
