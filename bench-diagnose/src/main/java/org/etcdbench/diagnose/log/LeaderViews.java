package org.etcdbench.diagnose.log;

import com.google.common.collect.Lists;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogMessage;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a view of the leader for each member ID in one log. A line without an ID counts for the
 * last member that was named.
 */
final class LeaderViews {
  private static final class View {
    private final LeaderLines lines;
    private long lastNamedNs;

    View(LeaderLines lines) {
      this.lines = lines;
    }
  }

  private final LeaderLines.Receiver receiver;

  /** By ID, with the one that was named longest ago first. */
  private final Map<String, View> views = new LinkedHashMap<>(16, 0.75f, true);

  private View current;

  /** The last start whose line has no ID, and so may be that of a member that is named later. */
  private @Nullable Long unnamedStartNs;

  LeaderViews(LeaderLines.Receiver receiver) {
    this.receiver = receiver;
    this.current = new View(new LeaderLines(receiver, null));
  }

  /** Takes an entry, after {@link #named} if it has an ID. */
  void take(LogEntry entry, long atNs) {
    if (LogMessage.DATA_LOADED.begins(entry.message()) && WriterIds.in(entry).isEmpty()) {
      unnamedStartNs = atNs;
    }
    current.lines.take(entry.message(), atNs);
  }

  /** Moves to a line that names its writer. */
  void named(String id, long atNs) {
    // the lines before the first ID are that member's
    if (views.isEmpty()) {
      views.put(id, current);
    }
    current =
        views.computeIfAbsent(id, first -> new View(new LeaderLines(receiver, unnamedStartNs)));
    current.lastNamedNs = atNs;
    if (views.size() > LogAnalyzer.MAX_MEMBERS) {
      View oldest = views.values().iterator().next();
      views.values().remove(oldest);
      oldest.lines.end(oldest.lastNamedNs);
    }
  }

  /** Tells all members, because the line about a peer that stopped does not name its writer. */
  void peerStopped(String peer, long atNs) {
    if (views.isEmpty()) {
      current.lines.peerStopped(peer, atNs);
    }
    views.values().forEach(view -> view.lines.peerStopped(peer, atNs));
  }

  /**
   * Closes the periods without a leader. If another member went on, one that fell silent has
   * stopped or its excerpt has ended. Otherwise the rest of the log is part of the outage.
   */
  void end(long atNs) {
    boolean wentOn = false;
    Map<View, Long> endsNs = new LinkedHashMap<>();
    for (View view : Lists.reverse(List.copyOf(views.values()))) {
      boolean elected =
          views.values().stream().anyMatch(one -> one.lines.foundLeaderAfter(view.lines));
      endsNs.put(view, (wentOn || elected) ? view.lastNamedNs : atNs);
      wentOn |= view.lines.hasLeaderOrStarts();
    }
    endsNs.forEach((view, endNs) -> view.lines.end(endNs));
    if (views.isEmpty()) {
      current.lines.end(atNs);
    }
  }
}
