package org.etcdbench.diagnose.log.result;

import java.util.Locale;

/**
 * A request as etcd logs it.
 *
 * @param key its first key, escaped as in the log; of {@link Type#OTHER} the name of the call
 * @param paged whether a read of several keys has a limit
 * @param writes its puts and deletions
 * @param valueBytes the size of the values that it writes
 */
public record LoggedRequest(Type type, String key, boolean paged, int writes, long valueBytes) {

  /** The kinds of request. */
  public enum Type {
    /** Reads one key. */
    GET,
    /** Reads a range of keys with their values. */
    LIST,
    /** Reads a range of keys without their values. */
    KEYS,
    /** Counts a range of keys. */
    COUNT,
    /** Writes one key. */
    PUT,
    /** Writes in a transaction. */
    TXN,
    /** Deletes one key. */
    DELETE,
    /** Deletes a range of keys. */
    DELETE_RANGE,
    /** Any other call, or a line that ends before its request. */
    OTHER;

    /** Returns whether the request reads a range of keys. */
    public boolean scans() {
      return this == LIST || this == KEYS || this == COUNT;
    }

    /** Returns the name used in tables and JSON. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
