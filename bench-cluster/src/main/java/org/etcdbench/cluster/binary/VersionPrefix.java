package org.etcdbench.cluster.binary;

import java.util.regex.Pattern;

/**
 * A version requirement. {@code 3.5} matches 3.5.16 but not 3.50.1, a full version matches exactly,
 * and an empty string matches any version.
 */
public record VersionPrefix(String text) {
  /** Matches any version. */
  public static final VersionPrefix ANY = new VersionPrefix("");

  /** Matches versions that still receive fixes, the preferred fallback for the default. */
  static final VersionPrefix MAINTAINED = new VersionPrefix("3.5 or newer");

  /** Matches the maintained versions from the one that fixed the compaction bug (etcd#19406). */
  static final VersionPrefix COMPACTION_FIXED = new VersionPrefix("3.5.19 or newer");

  /** Matches any final release; the search then picks the newest. */
  static final VersionPrefix LATEST = new VersionPrefix("latest");

  private static final EtcdVersion OLDEST_MAINTAINED = new EtcdVersion(3, 5, 0, "");
  private static final EtcdVersion OLDEST_FIXED = new EtcdVersion(3, 5, 19, "");

  private static final Pattern PARTIAL =
      Pattern.compile("(0|[1-9]\\d{0,5})(\\.(0|[1-9]\\d{0,5}))?");

  /**
   * Parses a version requirement.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static VersionPrefix parse(String text) {
    VersionPrefix prefix = new VersionPrefix(text);
    if (!prefix.isAny()
        && !prefix.equals(LATEST)
        && !prefix.isFull()
        && !PARTIAL.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "--etcd-version must be numbers separated by dots like 3.5 or 3.5.16, or latest, got: '"
              + text
              + "'");
    }
    return prefix;
  }

  /** Whether every version matches. */
  boolean isAny() {
    return text.isEmpty();
  }

  /** Whether exactly one version matches. */
  boolean isFull() {
    return EtcdVersion.parse(text).isPresent();
  }

  boolean matches(EtcdVersion version) {
    if (equals(LATEST)) {
      return !version.suffix().startsWith("-");
    }
    if (equals(MAINTAINED)) {
      return version.compareTo(OLDEST_MAINTAINED) >= 0;
    }
    if (equals(COMPACTION_FIXED)) {
      return version.compareTo(OLDEST_FIXED) >= 0;
    }
    if (isAny() || isFull()) {
      return isAny() || version.toString().equals(text);
    }
    return (version + ".").startsWith(text + ".");
  }

  /** Whether the text is a valid version that meets this requirement. */
  public boolean matches(String version) {
    return EtcdVersion.parse(version).filter(this::matches).isPresent();
  }
}
