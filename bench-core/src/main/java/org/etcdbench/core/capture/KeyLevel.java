package org.etcdbench.core.capture;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * What stands between two slashes of a key.
 *
 * @param shown it, or a short hash of it if it may be the name of a single object
 * @param kind whether it is the name of a kind, such as {@code pods}
 */
record KeyLevel(String shown, boolean kind) {
  private static final int LONGEST = 40;
  private static final int HASH_BYTES = 3;

  /** Words of letters; the only digits in them are those of versions and the like. */
  private static final Pattern WORDS =
      Pattern.compile(
          "%1$s(?:[._-]%1$s)*"
              .formatted("(?:[A-Za-z]+|v\\d{1,2}(?:(?:alpha|beta)\\d{1,2})?|k8s|ipv[46])"));

  /** What numbers look like if no digit happens to be in them. */
  private static final Pattern HEXADECIMAL = Pattern.compile("[a-f]{8,}|[A-F]{8,}");

  /** A level with others below it. */
  static KeyLevel inner(String text, byte[] salt) {
    boolean kind =
        text.length() <= LONGEST
            && WORDS.matcher(text).matches()
            && !HEXADECIMAL.matcher(text).matches();
    return kind ? new KeyLevel(text, true) : last(text, salt);
  }

  /** The last level of a key, which is the name of one object. */
  static KeyLevel last(String text, byte[] salt) {
    return new KeyLevel("#" + hash(text, salt), false);
  }

  private static String hash(String text, byte[] salt) {
    try {
      MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
      sha256.update(salt);
      byte[] digest = sha256.digest(text.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(digest, 0, HASH_BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this JVM", e);
    }
  }
}
