package org.etcdbench.core.run.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;

/** Checks member metrics for restarts and leader changes. */
public final class MemberChecks {

  private MemberChecks() {}

  /**
   * Returns the new findings.
   *
   * @param known earlier findings, so that a leader change is reported only once
   */
  public static List<Finding> of(List<MemberMetrics> members, List<Finding> known) {
    List<Finding> findings = new ArrayList<>();
    members.stream()
        .filter(MemberMetrics::restarted)
        .forEach(
            member ->
                findings.add(
                    new Finding(
                        Code.MEMBER_RESTARTED,
                        "member "
                            + member.member()
                            + " restarted during the measurement: its process changed or its counters were reset")));
    if (known.stream().noneMatch(finding -> finding.code() == Code.LEADER_CHANGED)) {
      members.stream()
          .filter(member -> !member.restarted() && changes(member) > 0)
          .findFirst()
          .ifPresent(
              member ->
                  findings.add(
                      new Finding(
                          Code.LEADER_CHANGED,
                          String.format(
                              Locale.ROOT,
                              "member %s reported %.0f leader %s during the measurement (%s)",
                              member.member(),
                              changes(member),
                              changes(member) == 1 ? "change" : "changes",
                              EtcdMetric.LEADER_CHANGES.id()))));
    }
    return findings;
  }

  private static double changes(MemberMetrics member) {
    return member
        .counter(EtcdMetric.LEADER_CHANGES.id())
        .map(MetricReading.Counter::increase)
        .orElse(0.0);
  }
}
