package org.etcdbench.diagnose.capture;

/**
 * A watch event for one key.
 *
 * @param valueBytes the size of the new value; 0 for a deletion
 * @param leased whether the key is attached to a lease; false for a deletion
 */
record KeyChange(Kind kind, int valueBytes, boolean leased) {

  /** The type of change. */
  enum Kind {
    /** A new key was written. */
    CREATED,
    /** An existing key was overwritten, possibly with the same value. */
    UPDATED,
    /** The key was deleted, explicitly or because its lease ended. */
    DELETED
  }
}
