package org.etcdbench.core.observe.logs;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.etcdbench.core.fault.internal.LoggedIds;

/** Collects the IDs in one member's log, by which other evidence of its cluster is recognized. */
final class IdTally {
  private static final int MAX_IDS = 2 * LogAnalyzer.MAX_MEMBERS;

  /** Raft names a leader or a voter in its message. Few IDs have more leading zeros. */
  private static final Pattern IN_MESSAGE = Pattern.compile("\\b[0-9a-f]{13,16}\\b");

  private final Set<String> own = new HashSet<>();
  private final Set<String> members = new HashSet<>();
  private final Set<String> clusters = new HashSet<>();

  /** Takes an entry that names its writer. */
  void take(String writer, LogEntry entry) {
    add(own, writer);
    add(members, FaultLines.peer(entry));
    IN_MESSAGE
        .matcher(entry.message())
        .results()
        .map(MatchResult::group)
        .forEach(id -> add(members, id));
    add(clusters, entry.text("cluster-id"));
  }

  private static void add(Set<String> ids, String id) {
    if (!id.isEmpty() && ids.size() < MAX_IDS) {
      ids.add(id);
    }
  }

  /**
   * Returns the IDs so far.
   *
   * @param peers those in the lines about connections, which may not name their writer
   * @param removed whether the member logged its own removal
   */
  LoggedIds ids(String name, Set<String> peers, boolean removed) {
    Set<String> all = new HashSet<>(members);
    peers.forEach(id -> add(all, id));
    boolean hasPeers = !own.containsAll(all);
    all.addAll(own);
    all.addAll(clusters);
    return new LoggedIds(name, Set.copyOf(all), !own.isEmpty() && (hasPeers || !removed));
  }
}
