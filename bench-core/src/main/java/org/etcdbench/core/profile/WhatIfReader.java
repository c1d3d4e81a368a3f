package org.etcdbench.core.profile;

import java.util.List;
import java.util.Locale;
import org.etcdbench.core.scenario.MemberDelays;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.WhatIf;
import org.etcdbench.core.scenario.setting.Settings;

/** Reads the keys that make local members unequal. */
final class WhatIfReader {
  private WhatIfReader() {}

  static WhatIf read(Section top) {
    MemberDelays distance = new MemberDelays(top.read(Settings.DISTANCE).plain());
    if (!distance.none() && distance.entries().stream().anyMatch(MemberDelays.Entry::forAll)) {
      top.report(
          Settings.DISTANCE,
          "distance must name members, as in m4-m7=20ms; to separate all members, use peer-delay");
    }
    String leader = top.value(Settings.LEADER).toLowerCase(Locale.ROOT);
    return new WhatIf(
        new MemberDelays(top.read(Settings.SYNC_DELAY).plain()),
        distance,
        leader.equals("any") ? null : leader);
  }

  /** Checks the keys against the tests and the members' election timeout. */
  static void check(
      Section top,
      WhatIf whatIf,
      List<Scenario> scenarios,
      PeerDelay delay,
      List<String> etcdArgs) {
    int smallest = scenarios.stream().mapToInt(Scenario::members).min().orElse(1);
    String leader = whatIf.leader();
    if (leader != null && Integer.parseInt(leader.substring(1)) > smallest) {
      top.report(
          Settings.LEADER,
          "leader must be a member of every cluster size, but the smallest has "
              + smallest
              + ", got: "
              + leader);
    }
    if (!whatIf.distance().none()) {
      new PeerDelay(delay.roundTrip().plus(whatIf.distance().longest()), delay.jitter())
          .tooLongFor(etcdArgs)
          .ifPresent(problem -> top.report(Settings.DISTANCE, "distance + " + problem));
    }
  }
}
