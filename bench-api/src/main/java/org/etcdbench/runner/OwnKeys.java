package org.etcdbench.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.etcdbench.cluster.existing.RunPrefix;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.run.guard.ScenarioWrites;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.scenario.Scenario;

/**
 * An upper bound on the keys that a command writes into a range of existing keys that it reads.
 *
 * @param sets those with the largest pairs first
 */
record OwnKeys(List<KeySet> sets) {
  /** The run's prefix, and the revisions and field tags of a pair in a response. */
  private static final long OVERHEAD_BYTES = 100;

  record KeySet(double keys, long pairBytes) {}

  /**
   * The keys that a read can find.
   *
   * @param test the test that sends it
   * @param kept whether the keys of earlier runs and tests remain
   */
  static OwnKeys seenBy(Scenario read, Scenario test, Plan plan, boolean kept) {
    if (!coversOwnPrefix(read.data().existingKeys().orElseThrow())) {
      return new OwnKeys(List.of());
    }
    int runs = kept ? plan.withAllReplacements().runs() : 1;
    return new OwnKeys(
        (kept ? plan.scenarios() : List.of(test))
            .stream()
                .flatMap(one -> one.kinds().stream().map(kind -> written(one, kind, runs)))
                .sorted(Comparator.comparingLong(KeySet::pairBytes).reversed())
                .toList());
  }

  private static KeySet written(Scenario test, Scenario kind, int runs) {
    double writes =
        ScenarioWrites.foreseen(test) ? ScenarioWrites.count(test) : Double.POSITIVE_INFINITY;
    boolean createsKeys = kind.needsPrefill() || kind.operation().carriesValue();
    double keys = createsKeys ? Math.min(Math.ceil(writes), (double) kind.data().keySpace()) : 0;
    return new KeySet(
        runs * keys, OVERHEAD_BYTES + kind.data().keySizeBytes() + kind.data().valueSizeBytes());
  }

  private static boolean coversOwnPrefix(ExistingKeys range) {
    ExistingKeys own = new ExistingKeys(RunPrefix.OF_ALL, null, true);
    byte[] end = range.rangeEnd();
    boolean unbounded = Arrays.equals(end, new byte[1]);
    return range.several()
        && Arrays.compareUnsigned(range.from().getBytes(UTF_8), own.rangeEnd()) < 0
        && (unbounded || Arrays.compareUnsigned(own.from().getBytes(UTF_8), end) < 0);
  }

  long keys() {
    return Math.round(sets.stream().mapToDouble(KeySet::keys).sum());
  }

  /** The most that these keys add to a response of at most {@code limit} keys. */
  long bytes(long limit) {
    double left = (double) limit;
    double bytes = 0;
    for (KeySet set : sets) {
      double keys = Math.min(left, set.keys());
      bytes += keys * set.pairBytes();
      left -= keys;
    }
    return Math.round(bytes);
  }
}
