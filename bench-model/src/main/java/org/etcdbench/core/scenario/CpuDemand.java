package org.etcdbench.core.scenario;

import java.util.Collections;
import java.util.List;

/**
 * The CPU requirements of a plan.
 *
 * @param asked the value of {@code member-cpus}
 * @param sizes the distinct cluster sizes, at least one
 * @param saturates whether any test is a {@linkplain Scenario#saturates throughput test}
 * @param pairing whether the throughput tests of all sizes can run at the same time
 */
public record CpuDemand(CpuShare asked, List<Integer> sizes, boolean saturates, Pairing pairing) {

  public CpuDemand {
    sizes = List.copyOf(sizes);
  }

  /** Returns the demand of throughput tests that run on one cluster at a time. */
  public static CpuDemand of(CpuShare asked, int largest) {
    return new CpuDemand(asked, List.of(largest), true, Pairing.ALTERNATING);
  }

  /** The size of the largest cluster. */
  public int largest() {
    return Collections.max(sizes);
  }

  /** Returns the sum of all cluster sizes. */
  public int total() {
    return sizes.stream().mapToInt(Integer::intValue).sum();
  }
}
