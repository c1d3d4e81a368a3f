package org.etcdbench.core.observe;

import static org.etcdbench.core.util.Units.PERCENT;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.cluster.cpu.CpuQuota;
import org.etcdbench.cluster.cpu.CpuQuotas;

/**
 * Detects cgroup CPU throttling of the generator and managed members between two snapshots, at no
 * cost in between. Not thread-safe.
 */
final class ThrottlingWatch {
  private static final String GENERATOR = "the generator";

  /** Throttling below this percentage is normal and not reported. */
  private static final double MIN_REPORTED_PCT = 1;

  private final Map<String, CpuQuota> quotas = new LinkedHashMap<>();
  private final Map<CpuQuota, CpuQuota.Use> before = new LinkedHashMap<>();

  private ThrottlingWatch() {}

  /** Takes the first snapshot, given process IDs by member name. */
  static ThrottlingWatch start(CpuQuotas machine, Map<String, Long> members) {
    ThrottlingWatch watch = new ThrottlingWatch();
    machine.ofSelf().ifPresent(quota -> watch.quotas.put(GENERATOR, quota));
    members.forEach((name, id) -> machine.of(id).ifPresent(quota -> watch.quotas.put(name, quota)));
    watch
        .quotas
        .values()
        .forEach(quota -> quota.use().ifPresent(use -> watch.before.put(quota, use)));
    return watch;
  }

  /** How many CPUs a member may use at most; empty if there is no limit, or none is known. */
  Optional<Double> limitOf(String member) {
    return Optional.ofNullable(quotas.get(member)).map(CpuQuota::cpus);
  }

  /** The member's throttled time since the start, summed over CPUs. */
  long throttledNs(String member) {
    CpuQuota quota = quotas.get(member);
    CpuQuota.Use then = quota == null ? null : before.get(quota);
    return quota == null || then == null
        ? 0
        : quota.use().map(now -> now.since(then).throttledNs()).orElse(0L);
  }

  /** Returns the process groups that were throttled since the start. */
  List<CpuThrottling> read() {
    List<CpuThrottling> all = new ArrayList<>();
    before.forEach(
        (quota, then) ->
            quota
                .use()
                .map(now -> throttling(quota, now.since(then)))
                .filter(throttling -> throttling.throttledPct() >= MIN_REPORTED_PCT)
                .ifPresent(all::add));
    return all;
  }

  private CpuThrottling throttling(CpuQuota quota, CpuQuota.Use use) {
    return new CpuThrottling(
        quotas.entrySet().stream()
            .filter(entry -> entry.getValue().equals(quota))
            .map(Map.Entry::getKey)
            .toList(),
        quota.cpus(),
        use.periods() == 0 ? 0 : PERCENT * use.throttled() / use.periods(),
        use.throttledNs());
  }
}
