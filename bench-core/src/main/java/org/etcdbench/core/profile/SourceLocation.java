package org.etcdbench.core.profile;

import java.util.Comparator;

/**
 * The source location of a value. Defaults sort first, then file positions, then overrides. A
 * conflict between two values is reported at the later location.
 *
 * @param where the location as shown in error messages
 * @param major the 1-based line, or the index of the override
 * @param minor the 1-based column
 */
record SourceLocation(String where, Origin origin, int major, int minor)
    implements Comparable<SourceLocation> {
  private static final Comparator<SourceLocation> ORDER =
      Comparator.comparing(SourceLocation::origin)
          .thenComparingInt(SourceLocation::major)
          .thenComparingInt(SourceLocation::minor)
          .thenComparing(SourceLocation::where);

  /** The location used for default values. */
  static final SourceLocation DEFAULT = new SourceLocation("default", Origin.DEFAULT, 0, 0);

  enum Origin {
    DEFAULT,
    FILE,
    OVERRIDE
  }

  static SourceLocation inFile(String file, int line, int column) {
    return new SourceLocation(file + ":" + line + ":" + column, Origin.FILE, line, column);
  }

  /** The file as a whole. */
  static SourceLocation of(String file) {
    return new SourceLocation(file, Origin.FILE, 0, 0);
  }

  static SourceLocation of(ProfileOverride override, int index) {
    return new SourceLocation("-p " + override.source(), Origin.OVERRIDE, index, 0);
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
