package org.etcdbench.diagnose.capture;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.Operation;

/** Derives a load for each key set, apportioning the cluster-wide request counts. */
final class LoadShares {
  /** Smaller sets beyond this number are merged to keep the profile readable. */
  static final int MAX_SETS = 15;

  /** Kubernetes writes all keys under this prefix in transactions. */
  private static final String KUBERNETES = "/registry/";

  /** A set with a smaller share of the reads gets no read load. */
  private static final double MIN_READ_SHARE = 0.01;

  private final CapturedActivity activity;
  private final int apiServers;
  private final List<KeySet> sets;
  private final ToLongFunction<KeySet> weight;

  private LoadShares(CapturedActivity activity) {
    boolean written = activity.sets().stream().anyMatch(set -> set.changes() > 0);
    this.activity = activity;
    this.weight = written ? KeySet::changes : KeySet::keys;
    this.apiServers = Kubernetes.apiServers(activity).orElse(0);
    this.sets =
        mergeSmallest(
            activity.sets().stream()
                .filter(set -> apiServers == 0 || !Kubernetes.isBackground(set))
                .toList());
  }

  /** Returns the non-empty loads, in descending order of changes. */
  static List<SetLoad> of(CapturedActivity activity) {
    return new LoadShares(activity).loads();
  }

  private List<KeySet> mergeSmallest(List<KeySet> all) {
    List<KeySet> sorted =
        all.stream()
            .filter(set -> weight.applyAsLong(set) > 0)
            .sorted(Comparator.comparingLong(weight).reversed())
            .toList();
    if (sorted.size() <= MAX_SETS + 1) {
      return sorted;
    }
    KeySet others = new KeySet("others (" + (sorted.size() - MAX_SETS) + " prefixes)");
    sorted.stream().skip(MAX_SETS).forEach(others::add);
    return Stream.concat(sorted.stream().limit(MAX_SETS), Stream.of(others)).toList();
  }

  private List<SetLoad> loads() {
    Map<KeySet, Double> shares = shares(0);
    Map<KeySet, Double> readShares = shares(MIN_READ_SHARE);
    Map<KeySet, WriteMix> writers = writers();
    double ranges =
        Math.max(
            0,
            activity.calls().map(ClientCalls::rangesPerSec).orElse(0.0)
                - apiServers * ApiServers.READS_PER_SEC);
    List<SetLoad> loads = new ArrayList<>();
    for (KeySet set : sets) {
      double reads = ranges * readShares.getOrDefault(set, 0.0);
      if (apiServers > 0 && Kubernetes.expires(set)) {
        loads.add(
            new SetLoad(
                set,
                Map.of(
                    Operation.RANGE,
                    reads,
                    Operation.CREATE_LEASED,
                    activity.perSec(set.written()))));
        continue;
      }
      loads.add(
          activity.writes().isPresent()
              ? SetLoad.of(set, writers.getOrDefault(set, WriteMix.PUT), activity.seconds(), reads)
              : unwatched(set, shares.getOrDefault(set, 0.0), reads));
    }
    return loads.stream().filter(SetLoad::any).toList();
  }

  /** Estimates a load from request counters alone, when writes could not be watched. */
  private SetLoad unwatched(KeySet set, double share, double reads) {
    double puts = activity.calls().map(ClientCalls::putsPerSec).orElse(0.0);
    double txns = activity.calls().map(ClientCalls::txnsPerSec).orElse(0.0);
    return new SetLoad(
        set,
        Map.of(Operation.RANGE, reads, Operation.PUT, share * puts, Operation.TXN, share * txns));
  }

  /**
   * Weights sets by changes, or by keys if nothing changed. Drops shares below {@code minShare} and
   * normalizes the rest to sum to 1.
   */
  private Map<KeySet, Double> shares(double minShare) {
    double all = sets.stream().mapToLong(weight).sum();
    List<KeySet> relevant =
        sets.stream().filter(set -> weight.applyAsLong(set) >= minShare * all).toList();
    double sum = relevant.stream().mapToLong(weight).sum();
    Map<KeySet, Double> shares = new HashMap<>();
    relevant.forEach(set -> shares.put(set, weight.applyAsLong(set) / sum));
    return shares;
  }

  private Map<KeySet, WriteMix> writers() {
    if (activity.calls().isEmpty()) {
      Map<KeySet, WriteMix> writers = new HashMap<>();
      sets.forEach(
          set -> writers.put(set, set.path().startsWith(KUBERNETES) ? WriteMix.TXN : WriteMix.PUT));
      return writers;
    }
    ClientCalls calls = activity.calls().get();
    double written = sets.stream().mapToLong(KeySet::written).sum();
    double counted = calls.putsPerSec() * activity.seconds();
    double all = calls.putsPerSec() + calls.txnsPerSec();
    // Assume that members without metrics receive the same request mix.
    return WriteClassifier.of(
        sets, calls.complete() || all == 0 ? counted : written * calls.putsPerSec() / all);
  }
}
