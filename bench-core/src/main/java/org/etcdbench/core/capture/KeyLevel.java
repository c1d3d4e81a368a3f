package org.etcdbench.core.capture;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * One slash-separated segment of a key.
 *
 * @param shown the segment, or a short hash if it may identify a single object
 * @param kind whether the segment names a resource kind, such as {@code pods}
 */
record KeyLevel(String shown, boolean kind) {
  private static final int MAX_CHARS = 40;
  private static final int HASH_BYTES = 3;

  /** Matches alphabetic words, allowing digits only in terms such as v1beta1 or k8s. */
  private static final Pattern WORDS =
      Pattern.compile(
          "%1$s(?:[._-]%1$s)*"
              .formatted("(?:[A-Za-z]+|v\\d{1,2}(?:(?:alpha|beta)\\d{1,2})?|k8s|ipv[46])"));

  /** Matches hexadecimal IDs that happen to contain no digits. */
  private static final Pattern HEXADECIMAL = Pattern.compile("[a-f]{8,}|[A-F]{8,}");

  /** Classifies a segment other than the last one. */
  static KeyLevel inner(String text, byte[] salt) {
    boolean kind =
        text.length() <= MAX_CHARS
            && WORDS.matcher(text).matches()
            && !HEXADECIMAL.matcher(text).matches();
    return kind ? new KeyLevel(text, true) : last(text, salt);
  }

  /** Hashes the last segment of a key, which names a single object. */
  static KeyLevel last(String text, byte[] salt) {
    return new KeyLevel("#" + hash(text, salt), false);
  }

  private static String hash(String text, byte[] salt) {
    Hasher hasher = Hashing.sha256().newHasher().putBytes(salt);
    byte[] digest = hasher.putString(text, StandardCharsets.UTF_8).hash().asBytes();
    return HexFormat.of().formatHex(digest, 0, HASH_BYTES);
  }
}
