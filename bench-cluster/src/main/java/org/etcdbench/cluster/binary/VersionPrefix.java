package org.etcdbench.cluster.binary;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * A version requirement. {@code 3.5} matches 3.5.16 but not 3.50.1, a full version matches exactly,
 * and an empty string matches any version.
 *
 * @param avoided versions with these regressions do not match
 */
public record VersionPrefix(String text, Set<KnownRegression> avoided) {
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

  public VersionPrefix {
    avoided = Set.copyOf(avoided);
  }

  /** A requirement that accepts versions with known regressions. */
  public VersionPrefix(String text) {
    this(text, Set.of());
  }

  /**
   * Parses a version requirement.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static VersionPrefix parse(String text) {
    VersionPrefix prefix = new VersionPrefix(text);
    if (!prefix.isAny()
        && !prefix.isLatest()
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

  boolean isLatest() {
    return text.equals(LATEST.text);
  }

  /** Returns a copy that excludes versions with these regressions, unless it names exactly one. */
  VersionPrefix avoiding(Set<KnownRegression> regressions) {
    return isFull() ? this : new VersionPrefix(text, regressions);
  }

  /** Whether exactly one version matches. */
  boolean isFull() {
    return EtcdVersion.parse(text).isPresent();
  }

  boolean matches(EtcdVersion version) {
    if (KnownRegression.of(version).filter(avoided::contains).isPresent()) {
      return false;
    }
    if (isLatest()) {
      return !version.suffix().startsWith("-");
    }
    if (text.equals(MAINTAINED.text)) {
      return version.compareTo(OLDEST_MAINTAINED) >= 0;
    }
    if (text.equals(COMPACTION_FIXED.text)) {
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
