package org.etcdbench.diagnose.status;

import java.math.BigInteger;
import java.util.regex.Pattern;

/** Compares the addresses and IDs by which outputs name members. */
public final class Addresses {
  private static final Pattern SCHEME = Pattern.compile("^\\w+://");

  /** etcdctl's default endpoint, which is another member on each node. */
  private static final Pattern LOCAL =
      Pattern.compile("(?:127\\.0\\.0\\.1|localhost|\\[::1\\]|0\\.0\\.0\\.0)?:2379/?");

  /** Reports often replace all addresses with the same placeholder. */
  private static final Pattern REDACTED =
      Pattern.compile("xxx|x\\.x\\b|[*<]|redacted", Pattern.CASE_INSENSITIVE);

  private static final Pattern WHOLE_URL =
      Pattern.compile("https?://(?:[\\w-]++(?:\\.[\\w-]++)*+|\\[[\\da-fA-F:]++\\]):\\d+");
  private static final Pattern HEX = Pattern.compile("[0-9a-f]{1,16}");

  private Addresses() {}

  /** The address without its scheme, which etcdctl prints only if it was given one. */
  static String plain(String address) {
    return SCHEME.matcher(address).replaceFirst("");
  }

  /** Whether the same text often stands for different members. */
  public static boolean isGeneric(String address) {
    return isLocal(address) || REDACTED.matcher(address).find();
  }

  static boolean isLocal(String address) {
    return LOCAL.matcher(plain(address)).matches();
  }

  /** Whether the text is a whole URL, without a placeholder or a part that was cut. */
  static boolean isExact(String url) {
    return WHOLE_URL.matcher(url).matches() && !REDACTED.matcher(url).find();
  }

  /** A key that is equal for an ID and for its copy from jq 1.6, which rounds to a double. */
  static String key(String id) {
    return HEX.matcher(id).matches() ? Double.toString(new BigInteger(id, 16).doubleValue()) : id;
  }
}
