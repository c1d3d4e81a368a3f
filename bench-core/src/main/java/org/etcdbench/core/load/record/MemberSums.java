package org.etcdbench.core.load.record;

import com.google.common.collect.Maps;
import java.util.HashMap;
import java.util.Map;
import org.etcdbench.core.result.MemberLatency;

/** Adds up response times by member, and allocates only for a new member. Not thread-safe. */
final class MemberSums {
  private final Map<String, Sum> sums = new HashMap<>();

  private static final class Sum {
    private long count;
    private long ns;
  }

  void record(String member, long responseNs) {
    add(member, 1, responseNs);
  }

  void add(MemberSums other) {
    other.sums.forEach((member, sum) -> add(member, sum.count, sum.ns));
  }

  private void add(String member, long count, long ns) {
    Sum sum = sums.computeIfAbsent(member, any -> new Sum());
    sum.count += count;
    sum.ns += ns;
  }

  Map<String, MemberLatency> toLatencies() {
    return Map.copyOf(Maps.transformValues(sums, sum -> new MemberLatency(sum.count, sum.ns)));
  }
}
