package org.etcdbench.core.profile;

import java.util.List;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.MemberDelays;
import org.etcdbench.core.scenario.PeerDelay;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.WhatIf;
import org.etcdbench.core.scenario.setting.Values;

/** Reads the keys that make local members unequal. */
final class WhatIfReader {
  private static final Pattern LEADER = Pattern.compile("(?i)any|m[1-9]");

  private WhatIfReader() {}

  static WhatIf read(Section top) {
    MemberDelays distance = delays(top, "distance");
    if (!distance.none() && distance.entries().stream().anyMatch(MemberDelays.Entry::forAll)) {
      top.report(
          "distance",
          "distance must name members, as in m4-m7=20ms; to separate all members, use peer-delay");
    }
    String leader =
        Values.keyword(
            top.single("leader", Values.text(LEADER, "a member such as m1, or any")).only("any"));
    return new WhatIf(delays(top, "sync-delay"), distance, leader.equals("any") ? null : leader);
  }

  private static MemberDelays delays(Section top, String key) {
    return new MemberDelays(
        top.list(
                key,
                (name, text) -> {
                  try {
                    return MemberDelays.Entry.parse(text);
                  } catch (IllegalArgumentException e) {
                    throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
                  }
                })
            .plain());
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
          "leader",
          "leader must be a member of every cluster size, but the smallest has "
              + smallest
              + ", got: "
              + leader);
    }
    if (!whatIf.distance().none()) {
      new PeerDelay(delay.roundTrip().plus(whatIf.distance().longest()), delay.jitter())
          .tooLongFor(etcdArgs)
          .ifPresent(problem -> top.report("distance", "distance + " + problem));
    }
  }
}
