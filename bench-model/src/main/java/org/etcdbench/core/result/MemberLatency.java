package org.etcdbench.core.result;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.etcdbench.core.util.Require;

/**
 * The response time of the requests that one member served. It has no histogram, which would
 * multiply the generator's memory by the number of members.
 *
 * @param count at least 1
 */
public record MemberLatency(long count, long sumNs) {
  public MemberLatency {
    Require.atLeast("count", count, 1);
    Require.atLeast("sumNs", sumNs, 0);
  }

  /** Returns the exact mean in nanoseconds. */
  public double meanNs() {
    return (double) sumNs / count;
  }

  /** Adds up the requests of each member. The result is sorted by the members' names. */
  public static Map<String, MemberLatency> merge(Collection<Map<String, MemberLatency>> parts) {
    Map<String, MemberLatency> all = new TreeMap<>();
    for (Map<String, MemberLatency> part : parts) {
      part.forEach((member, latency) -> all.merge(member, latency, MemberLatency::plus));
    }
    return Collections.unmodifiableMap(all);
  }

  private MemberLatency plus(MemberLatency more) {
    return new MemberLatency(count + more.count, sumNs + more.sumNs);
  }
}
