package org.etcdbench.diagnose.fault;

/**
 * The IDs of a member that was started or restored with etcd's default peer URL and token, and of
 * its cluster. They are hashes of these settings, so any number of clusters have them.
 */
public final class DefaultIds {
  /** Without the last four digits, which jq 1.6 changes when it rounds an ID to a double. */
  private static final String MEMBER = "8e9e05c52164";

  private static final String CLUSTER = "cdf818194e3a";
  private static final int ID_CHARS = 16;

  private DefaultIds() {}

  /** Takes the hexadecimal ID of a member or of a cluster. */
  public static boolean include(String id) {
    return id.length() == ID_CHARS && (id.startsWith(MEMBER) || id.startsWith(CLUSTER));
  }
}
