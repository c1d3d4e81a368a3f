package org.etcdbench.core.verdict.cause;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.LogEvents;
import org.etcdbench.core.result.LogEvents.Kind;
import org.etcdbench.core.result.MemberEvents;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;

/**
 * A summary of one kind of log event during a scenario.
 *
 * @param member the member that logged the longest event
 * @param run the run with the longest event
 * @param worst that member's events in that run
 * @param total the event count across all members and runs
 */
public record Logged(String member, int run, LogEvents worst, long total) {

  /** The events of this kind; empty if there were none, or no logs were read. */
  public static Optional<Logged> of(ScenarioResult row, Kind kind) {
    List<Logged> all = new ArrayList<>();
    for (RunResult run : row.runs()) {
      for (MemberEvents member : run.observations().map(seen -> seen.logs()).orElse(List.of())) {
        member
            .of(kind)
            .ifPresent(
                events -> all.add(new Logged(member.member(), run.run(), events, events.count())));
      }
    }
    long total = all.stream().mapToLong(Logged::total).sum();
    return all.stream()
        .max(Comparator.comparingLong(Logged::tookNs).thenComparingLong(Logged::total))
        .map(most -> new Logged(most.member(), most.run(), most.worst(), total));
  }

  private long tookNs() {
    Long tookNs = worst.longest().tookNs();
    return tookNs == null ? 0 : tookNs;
  }

  /** Describes the events as a sentence fragment. */
  public String sentence() {
    String more = total > worst.count() ? "; " + total + " such events across all logs" : "";
    return member + " logged in run " + run + " that " + worst.describe() + more;
  }
}
