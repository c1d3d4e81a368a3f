package org.etcdbench.cluster.ssh;

import com.google.common.math.IntMath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.etcdbench.core.result.HostSetup;

/**
 * Chooses the hosts of a cluster. Within a repetition, a larger cluster contains the hosts of a
 * smaller one, as after a scale-out.
 *
 * @param step the smallest cluster size: each repetition moves on by this many hosts, so the
 *     smallest cluster visits all hosts in as few repetitions as possible
 */
record Rotation(HostSetup.Order order, int step) {
  /**
   * All hosts, starting with those that a cluster uses first.
   *
   * @param repetition from 1
   */
  <T> List<T> of(List<T> hosts, int repetition) {
    if (order == HostSetup.Order.FIXED) {
      return hosts;
    }
    // one further step after each full cycle, so that the same hosts are not always together
    int cycle = hosts.size() / IntMath.gcd(hosts.size(), step);
    List<T> rotated = new ArrayList<>(hosts);
    Collections.rotate(rotated, -((repetition - 1) * step + (repetition - 1) / cycle));
    return rotated;
  }
}
