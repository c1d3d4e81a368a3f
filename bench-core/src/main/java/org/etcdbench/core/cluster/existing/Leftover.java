package org.etcdbench.core.cluster.existing;

import java.net.URI;
import java.util.List;
import java.util.Objects;

/**
 * Keys that some run has, or left, under a prefix.
 *
 * @param prefix what they begin with
 * @param keys how many there are, at least 1
 * @param origin what is known of their run
 */
public record Leftover(RunPrefix prefix, long keys, Origin origin) {

  public Leftover {
    Objects.requireNonNull(prefix, "prefix is null");
    Objects.requireNonNull(origin, "origin is null");
    if (keys < 1) {
      throw new IllegalArgumentException("keys must be >= 1, got: " + keys);
    }
  }

  /** What is known of the run that wrote keys. */
  public enum Origin {
    /** It is over, and nobody needs its keys: it was killed, or could not delete them. */
    OVER("left by a run that has ended"),
    /** It goes on, or was killed just now: its lease lasts a little longer. */
    RUNNING("from a run that is still active or was killed less than a minute ago"),
    /** It was told to keep them. */
    KEPT("left by a run with --keep"),
    /** It holds no lease that would tell: it is of an earlier release, or no run of ours. */
    UNKNOWN("possibly still in use by another run");

    private final String words;

    Origin(String words) {
      this.words = words;
    }
  }

  /** What is there, in words. */
  public String text() {
    return keys + (keys == 1 ? " key" : " keys") + " under " + prefix.text() + ", " + origin.words;
  }

  /**
   * The same, and how they are removed.
   *
   * @param urls of members
   */
  String advice(List<URI> urls) {
    String command = prefix.deletion(urls);
    return text()
        + switch (origin) {
          case OVER -> "; remove them with --remove-leftovers, or: " + command;
          case RUNNING -> "; if it is still active, the two runs will interfere with each other";
          case KEPT -> "; when they are no longer needed, remove them with: " + command;
          case UNKNOWN -> "; if no run uses them, remove them with: " + command;
        };
  }
}
