package org.etcdbench.cluster.existing;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The key prefix of a run. Its format shows later runs whether leftover keys may be deleted.
 *
 * @param text includes the leading and trailing slash
 */
public record RunPrefix(String text) {
  /** The key prefix shared by all runs. */
  public static final String OF_ALL = "/etcd-bench/";

  /** Earlier releases, which held no lease, used a hexadecimal suffix without the {@code r}. */
  private static final Pattern LEASED = Pattern.compile(OF_ALL + "[A-Za-z0-9._-]+-r[0-9a-f]+/");

  private static final Pattern KEPT = Pattern.compile(OF_ALL + "[A-Za-z0-9._-]+-k[0-9a-f]+/");

  /**
   * Builds the run ID used in the prefix.
   *
   * @param result the result's name
   * @param mark distinguishes runs whose results have the same name
   * @param keep whether the keys are kept after the run
   */
  public static String runId(String result, int mark, boolean keep) {
    return result + (keep ? "-k" : "-r") + HexFormat.of().toHexDigits(mark);
  }

  /** Whether the run holds a lease while it is active. */
  boolean leased() {
    return LEASED.matcher(text).matches();
  }

  /** Whether the run's keys were kept on purpose. */
  boolean kept() {
    return KEPT.matcher(text).matches();
  }

  /** Derives a positive lease ID from a hash of the prefix. */
  long leaseId() {
    UUID hash = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    return Math.max(1, hash.getLeastSignificantBits() >>> 1);
  }

  /** Returns the etcdctl command that deletes all keys under this prefix. */
  public String deletion(List<URI> urls) {
    return "etcdctl --endpoints="
        + urls.stream().map(URI::toString).collect(Collectors.joining(","))
        + " del --prefix "
        + text;
  }
}
