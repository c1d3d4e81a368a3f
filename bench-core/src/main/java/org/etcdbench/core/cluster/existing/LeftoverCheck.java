package org.etcdbench.core.cluster.existing;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.etcdbench.core.cluster.Board;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.PrefixKeys;
import org.etcdbench.core.cluster.existing.Leftover.Origin;
import org.etcdbench.core.cluster.internal.LeaseMarker;

/**
 * Finds keys of other runs, says how they are removed, and removes those of runs that are over if
 * that is asked for. A run is over when nobody holds its lease.
 */
public final class LeftoverCheck {
  private final boolean remove;
  private final Consumer<String> tell;

  /**
   * A check.
   *
   * @param remove whether to remove keys of runs that are over
   * @param tell gets a sentence for each prefix with keys
   */
  public LeftoverCheck(boolean remove, Consumer<String> tell) {
    this.remove = remove;
    this.tell = tell;
  }

  /**
   * Looks once.
   *
   * @param urls of members, for the commands that it names
   * @return what is still there
   * @throws ClusterException if members do not say, or keys cannot be removed
   */
  public List<Leftover> run(PrefixKeys keys, List<URI> urls) throws ClusterException {
    keys.paceDeletions(true);
    List<Leftover> left = new ArrayList<>();
    for (Map.Entry<String, Long> part : keys.parts(RunPrefix.OF_ALL).entrySet()) {
      if (part.getKey().equals(Board.OF_ALL)) {
        // these go with their leases
        continue;
      }
      RunPrefix prefix = new RunPrefix(part.getKey());
      Leftover leftover = new Leftover(prefix, part.getValue(), origin(keys, prefix));
      if (leftover.origin() == Origin.OVER || leftover.origin() == Origin.RUNNING) {
        LeaseMarker.read(keys, prefix.text()).map(ttl -> leaseNotice(prefix, ttl)).ifPresent(tell);
      }
      if (remove && leftover.origin() == Origin.OVER) {
        keys.delete(prefix.text());
        tell.accept("removed " + leftover.text());
      } else {
        left.add(leftover);
        tell.accept(leftover.advice(urls));
      }
    }
    if (left.size() == PrefixKeys.MOST_PARTS) {
      tell.accept(
          "more prefixes may contain leftover keys: only the first "
              + PrefixKeys.MOST_PARTS
              + " were checked");
    }
    return left;
  }

  /** The same before a run, which begins unless keys cannot be removed as asked. */
  void beforeRun(PrefixKeys keys, List<URI> urls) throws ClusterException {
    try {
      run(keys, urls);
    } catch (ClusterException e) {
      if (remove) {
        throw e;
      }
      tell.accept("cannot check for keys left by earlier runs: " + e.getMessage());
    }
  }

  void tell(String sentence) {
    tell.accept(sentence);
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
