package org.etcdbench.core.run.guard;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.etcdbench.core.result.DisturbStep.SeenChange;
import org.etcdbench.core.result.DisturbStep.SeenChange.Kind;

/**
 * Decides whether slow probe reads come from an outage, which an observation must measure, or may
 * come from its load. A change explains slow reads only once, so a member that stays down does not
 * disable the guard.
 */
public final class OutageExemptions {
  /** More frequent outages may be caused by the load. */
  private static final int MAX_PER_WINDOW = 3;

  private static final Duration WINDOW = Duration.ofMinutes(1);
  private static final Set<Kind> OUTAGES =
      EnumSet.of(Kind.BECAME_LEADER, Kind.STOPPED_RESPONDING, Kind.RESPONDING_AGAIN);

  private final Deque<Long> grantedNs = new ArrayDeque<>();
  private long usedChanges;

  /** Returns whether the load may continue despite slow reads, given all changes so far. */
  public boolean grant(List<SeenChange> seen, long nowNs) {
    long changes = seen.stream().filter(change -> OUTAGES.contains(change.kind())).count();
    grantedNs.removeIf(atNs -> nowNs - atNs > WINDOW.toNanos());
    boolean granted = changes > usedChanges && grantedNs.size() < MAX_PER_WINDOW;
    usedChanges = changes;
    if (granted) {
      grantedNs.add(nowNs);
    }
    return granted;
  }
}
