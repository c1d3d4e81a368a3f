package org.etcdbench.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.scenario.MemberDelays;
import org.etcdbench.core.scenario.WhatIf;
import org.etcdbench.core.scenario.setting.Settings;

/**
 * Warns of a simulated delay that no member gets. Unlike other lists, a list of delays describes
 * one cluster, and is no comparison.
 */
final class OverriddenDelays {
  private OverriddenDelays() {}

  /** Returns a warning for each of the given keys that has such a delay. */
  static List<String> warnings(Plan plan, List<String> givenKeys) {
    WhatIf whatIf = plan.machine().whatIf();
    return Stream.of(
            Map.entry(Settings.SYNC_DELAY.key(), whatIf.syncDelay()),
            Map.entry(Settings.DISTANCE.key(), whatIf.distance()))
        .filter(delays -> givenKeys.contains(delays.getKey()))
        .flatMap(
            delays ->
                warning(
                    delays.getKey(), delays.getValue(), DisturbPlanner.cpuDemand(plan).largest())
                    .stream())
        .toList();
  }

  private static Optional<String> warning(String key, MemberDelays delays, int members) {
    List<MemberDelays.Entry> unused =
        delays.entries().stream().filter(entry -> !reachesAMember(entry, delays, members)).toList();
    if (unused.isEmpty()) {
      return Optional.empty();
    }
    String lost = "No member gets " + key + "=" + label(unused);
    if (unused.stream().allMatch(entry -> entry.first() > members)) {
      return Optional.of(lost + ", because the last member is m" + members);
    }
    List<MemberDelays.Entry> used = new ArrayList<>(delays.entries());
    used.removeAll(unused);
    return Optional.of(
        lost
            + ", because other entries of the list override it; to compare two delays, use -p "
            + key
            + "="
            + label(unused.subList(0, 1))
            + " --against "
            + key
            + "="
            + label(used));
  }

  private static boolean reachesAMember(MemberDelays.Entry entry, MemberDelays all, int members) {
    return IntStream.rangeClosed(entry.first(), Math.min(entry.last(), members))
        .anyMatch(member -> all.of(member).equals(entry.delay()));
  }

  private static String label(List<MemberDelays.Entry> entries) {
    MemberDelays delays = new MemberDelays(entries);
    // a list of only zero delays has no label
    return delays.none() ? "0ms" : delays.label();
  }
}
