package org.etcdbench.diagnose.capture;

import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.util.Units;

/** Samples the value sizes of each key set. */
final class ValueReader {
  /** Limits the reads in flight. A member holds each value twice: as loaded, and as encoded. */
  private static final int BATCH_SIZE = 10;

  private ValueReader() {}

  /**
   * Reads the sets round-robin, so that each gets samples before {@code maxBytes} is reached.
   *
   * @return the reason for stopping early; empty if all samples were read
   */
  static Optional<String> read(MemberData member, List<KeySet> sets, long maxBytes)
      throws InterruptedException {
    long bytes = 0;
    for (int from = 0; from < KeySample.SIZE; from += BATCH_SIZE) {
      for (KeySet set : sets) {
        List<byte[]> keys = set.sample();
        if (from < keys.size()) {
          if (bytes >= maxBytes) {
            return Optional.of(
                "Sampled fewer values than planned: reached the size limit after "
                    + Units.bytes(bytes));
          }
          try {
            List<Integer> sizes =
                member.valueSizes(keys.subList(from, Math.min(keys.size(), from + BATCH_SIZE)));
            set.addValueSizes(sizes);
            bytes += sizes.stream().mapToLong(Integer::longValue).sum();
          } catch (ClusterException e) {
            return Optional.of("Could not sample all value sizes: " + e.getMessage());
          }
        }
      }
    }
    return Optional.empty();
  }
}
