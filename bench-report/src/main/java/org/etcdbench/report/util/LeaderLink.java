package org.etcdbench.report.util;

/** The leader's network link, which carries each write once for every follower. */
public final class LeaderLink {

  /** Framing takes 6% of an Ethernet link. */
  public static final double USABLE_SHARE = 0.94;

  /** The size of a raft entry and its message, excluding the key and value. */
  private static final int ENTRY_OVERHEAD_BYTES = 60;

  private LeaderLink() {}

  public static double bytesPerWrite(int members, double keyAndValueBytes) {
    return (members - 1.0) * (keyAndValueBytes + ENTRY_OVERHEAD_BYTES);
  }

  /** The write rate that fills a link of this nominal speed. */
  public static double writesPerSec(double linkBytesPerSec, int members, double keyAndValueBytes) {
    return USABLE_SHARE * linkBytesPerSec / bytesPerWrite(members, keyAndValueBytes);
  }
}
