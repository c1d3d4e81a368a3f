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
record Place(String where, Origin origin, int major, int minor) implements Comparable<Place> {
  private static final Comparator<Place> ORDER =
      Comparator.comparing(Place::origin)
          .thenComparingInt(Place::major)
          .thenComparingInt(Place::minor)
          .thenComparing(Place::where);

  /** The location used for default values. */
  static final Place DEFAULT = new Place("default", Origin.DEFAULT, 0, 0);

  enum Origin {
    DEFAULT,
    FILE,
    OVERRIDE
  }

  static Place inFile(String file, int line, int column) {
    return new Place(file + ":" + line + ":" + column, Origin.FILE, line, column);
  }

  /** The file as a whole. */
  static Place of(String file) {
    return new Place(file, Origin.FILE, 0, 0);
  }

  static Place of(ProfileOverride override, int index) {
    return new Place("-p " + override.source(), Origin.OVERRIDE, index, 0);
  }

  boolean overrides() {
    return origin == Origin.OVERRIDE;
  }

  Place orLater(Place other) {
    return compareTo(other) >= 0 ? this : other;
  }

  @Override
  public int compareTo(Place other) {
    return ORDER.compare(this, other);
  }
}
