package org.etcdbench.cluster.binary;

import java.util.Map;

/**
 * Knows which versions of etcd close the connection to a peer that is silent for 5 s. The others
 * report a frozen peer as active for minutes (etcd#23079).
 */
public final class PeerTimeouts {
  private static final int FIRST_AFFECTED_MINOR = 5;

  /** The first release with the fix, by minor version. */
  private static final Map<Integer, EtcdVersion> FIXED =
      Map.of(
          5, new EtcdVersion(3, 5, 37, ""),
          6, new EtcdVersion(3, 6, 18, ""),
          7, new EtcdVersion(3, 7, 5, ""));

  private static final EtcdVersion FIXED_FROM_THE_START = new EtcdVersion(3, 8, 0, "");

  private PeerTimeouts() {}

  /** Whether an active link of this version shows that the peer is up; false if it is unknown. */
  public static boolean applyIn(String version) {
    return EtcdVersion.parse(version)
        .filter(
            known ->
                (known.major() == 3 && known.minor() < FIRST_AFFECTED_MINOR)
                    || known.compareTo(FIXED.getOrDefault(known.minor(), FIXED_FROM_THE_START))
                        >= 0)
        .isPresent();
  }
}
