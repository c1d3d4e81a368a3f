package org.etcdbench.cluster.existing;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.etcdbench.cluster.Board;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.LeaseMarker;
import org.etcdbench.cluster.PrefixKeys;
import org.etcdbench.cluster.existing.Leftover.Origin;

/**
 * Reports keys left by other runs, and optionally removes those of finished runs. A run counts as
 * finished once its lease is gone.
 */
public final class LeftoverCheck {
  private final boolean remove;
  private final Consumer<String> report;

  /**
   * Creates a check.
   *
   * @param remove whether to remove the keys of finished runs
   * @param report receives a message for each prefix that has keys
   */
  public LeftoverCheck(boolean remove, Consumer<String> report) {
    this.remove = remove;
    this.report = report;
  }

  /**
   * Runs the check.
   *
   * @param urls the client URLs for suggested commands
   * @return the leftovers that remain
   * @throws ClusterException if keys cannot be listed or removed
   */
  public List<Leftover> run(PrefixKeys keys, List<URI> urls) throws ClusterException {
    keys.paceDeletions(true);
    List<Leftover> left = new ArrayList<>();
    for (Map.Entry<String, Long> part : keys.parts(RunPrefix.OF_ALL).entrySet()) {
      if (part.getKey().equals(Board.OF_ALL)) {
        // worker coordination keys expire with their leases
        continue;
      }
      RunPrefix prefix = new RunPrefix(part.getKey());
      Leftover leftover = new Leftover(prefix, part.getValue(), origin(keys, prefix));
      if (leftover.origin() == Origin.OVER || leftover.origin() == Origin.RUNNING) {
        LeaseMarker.read(keys, prefix.text())
            .map(ttl -> leaseNotice(prefix, ttl))
            .ifPresent(report);
      }
      if (remove && leftover.origin() == Origin.OVER) {
        keys.delete(prefix.text());
        report.accept("removed " + leftover.text());
      } else {
        left.add(leftover);
        report.accept(leftover.advice(urls));
      }
    }
    if (left.size() == PrefixKeys.MOST_PARTS) {
      report.accept(
          "more prefixes may contain leftover keys: only the first "
              + PrefixKeys.MOST_PARTS
              + " were checked");
    }
    return left;
  }

  /** Runs the check, but treats a failure as a warning unless removal was requested. */
  void beforeRun(PrefixKeys keys, List<URI> urls) throws ClusterException {
    try {
      run(keys, urls);
    } catch (ClusterException e) {
      if (remove) {
        throw e;
      }
      report.accept("cannot check for keys left by earlier runs: " + e.getMessage());
    }
  }

  void report(String sentence) {
    report.accept(sentence);
  }

  private static Origin origin(PrefixKeys keys, RunPrefix prefix) throws ClusterException {
    if (prefix.kept()) {
      return Origin.KEPT;
    }
    if (!prefix.leased()) {
      return Origin.UNKNOWN;
    }
    return keys.leases().held(prefix.leaseId()) ? Origin.RUNNING : Origin.OVER;
  }

  private static String leaseNotice(RunPrefix prefix, Duration ttl) {
    return "leases of the run under "
        + prefix.text()
        + " may remain for "
        + ttl.toSeconds()
        + " s after it ends; they expire by themselves, and are not revoked because they cannot be distinguished from other clients' leases";
  }
}
