package org.etcdbench.cluster.existing;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import org.etcdbench.core.util.Require;
import org.etcdbench.core.util.Units;

/**
 * Keys found under another run's prefix.
 *
 * @param keys the number of keys, at least 1
 * @param origin the state of that run
 */
public record Leftover(RunPrefix prefix, long keys, Origin origin) {

  public Leftover {
    Objects.requireNonNull(prefix, "prefix is null");
    Objects.requireNonNull(origin, "origin is null");
    Require.atLeast("keys", keys, 1);
  }

  /** The state of the run that wrote the keys. */
  public enum Origin {
    /** The run was killed or failed to clean up, and its keys are safe to delete. */
    OVER("left by a run that has ended"),
    /** The run is active, or was killed so recently that its lease has not expired. */
    RUNNING("from a run that is still active or was killed less than a minute ago"),
    /** The run used {@code --keep}. */
    KEPT("left by a run with --keep"),
    /** There is no lease to check: the keys come from an earlier release or another program. */
    UNKNOWN("possibly still in use by another run");

    private final String words;

    Origin(String words) {
      this.words = words;
    }
  }

  /** Describes the keys for the user. */
  public String text() {
    return Units.count(keys, "key") + " under " + prefix.text() + ", " + origin.words;
  }

  /** Describes the keys and how to remove them through these client URLs. */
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
