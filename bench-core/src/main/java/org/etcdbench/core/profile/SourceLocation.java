package org.etcdbench.core.profile;

import java.util.Comparator;
import java.util.Optional;

/**
 * The source location of a value. Defaults sort first, then file positions, then overrides. A
 * conflict between two values is reported at the later location.
 *
 * @param where the location as shown in error messages
 * @param major the 1-based line, or the index of the override
 * @param minor the 1-based column
 * @param override the override that has the value; empty for a file or a default
 */
public record SourceLocation(
    String where, Origin origin, int major, int minor, Optional<ProfileOverride> override)
    implements Comparable<SourceLocation> {
  private static final Comparator<SourceLocation> ORDER =
      Comparator.comparing(SourceLocation::origin)
          .thenComparingInt(SourceLocation::major)
          .thenComparingInt(SourceLocation::minor)
          .thenComparing(SourceLocation::where);

  /** The location used for default values. */
  static final SourceLocation DEFAULT =
      new SourceLocation("default", Origin.DEFAULT, 0, 0, Optional.empty());

  enum Origin {
    DEFAULT,
    FILE,
    OVERRIDE
  }

  static SourceLocation inFile(String file, int line, int column) {
    return new SourceLocation(
        file + ":" + line + ":" + column, Origin.FILE, line, column, Optional.empty());
  }

  /** The file as a whole. */
  static SourceLocation of(String file) {
    return new SourceLocation(file, Origin.FILE, 0, 0, Optional.empty());
  }

  static SourceLocation of(ProfileOverride override, int index) {
    return new SourceLocation(
        "-p " + override.source(), Origin.OVERRIDE, index, 0, Optional.of(override));
  }

  boolean overrides() {
    return origin == Origin.OVERRIDE;
  }

  SourceLocation orLater(SourceLocation other) {
    return compareTo(other) >= 0 ? this : other;
  }

  @Override
  public int compareTo(SourceLocation other) {
    return ORDER.compare(this, other);
  }
}
