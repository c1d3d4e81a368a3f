package org.etcdbench.core.internal;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Classifies and hides the slash-separated segments of keys. */
final class KeyLevel {
  private static final int MAX_CHARS = 40;
  private static final int HASH_BYTES = 3;

  /** Matches alphabetic words, allowing digits only in terms such as v1beta1 or k8s. */
  private static final Pattern WORDS =
      Pattern.compile(
          "%1$s(?:[._-]%1$s)*"
              .formatted("(?:[A-Za-z]+|v\\d{1,2}(?:(?:alpha|beta)\\d{1,2})?|k8s|ipv[46])"));

  /** Matches hexadecimal IDs that happen to contain no digits. */
  private static final Pattern HEXADECIMAL = Pattern.compile("[a-f]{8,}|[A-F]{8,}");

  private KeyLevel() {}

  /** Whether a segment other than the last may name a kind of resource, such as {@code pods}. */
  static boolean isKind(String text) {
    return text.length() <= MAX_CHARS
        && WORDS.matcher(text).matches()
        && !HEXADECIMAL.matcher(text).matches();
  }

  /** A short hash that stands for a segment which may identify a single object. */
  static String hidden(String text, byte[] salt) {
    Hasher hasher = Hashing.sha256().newHasher().putBytes(salt);
    byte[] digest = hasher.putString(text, StandardCharsets.UTF_8).hash().asBytes();
    return "#" + HexFormat.of().formatHex(digest, 0, HASH_BYTES);
  }
}
