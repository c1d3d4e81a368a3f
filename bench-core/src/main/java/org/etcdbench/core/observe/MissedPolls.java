package org.etcdbench.core.observe;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.MemberStatus;

/** Tracks the periods in which members did not respond. Thread-safe. */
final class MissedPolls {

  /** An ongoing period without responses. */
  private record Open(Instant from, int polls, String reason, int changesBefore) {}

  private final Map<String, Open> open = new HashMap<>();
  private final List<Silence> over = new ArrayList<>();

  /**
   * Records the result of one poll.
   *
   * @param asked when the poll started
   * @param now when the poll finished
   * @param leaderChanges all changes observed so far
   * @return the member's number of consecutive missed polls
   */
  synchronized int note(
      MemberStatus status, Instant asked, Instant now, List<String> leaderChanges) {
    Open before = open.get(status.name());
    if (status.answered()) {
      if (before != null) {
        open.remove(status.name());
        over.add(silence(status.name(), before, now, true, leaderChanges));
      }
      return 0;
    }
    String reason = String.join("; ", status.errors());
    Open after =
        before == null
            ? new Open(asked, 1, reason, leaderChanges.size())
            : new Open(before.from(), before.polls() + 1, reason, before.changesBefore());
    open.put(status.name(), after);
    return after.polls();
  }

  private static Silence silence(
      String member, Open open, Instant to, boolean over, List<String> changes) {
    return new Silence(
        member,
        open.from(),
        to,
        over,
        open.reason(),
        changes.subList(open.changesBefore(), changes.size()));
  }

  /** Returns the finished periods in order of their end, followed by the ongoing ones. */
  synchronized List<Silence> until(Instant now, List<String> leaderChanges) {
    List<Silence> all = new ArrayList<>(over);
    open.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .map(each -> silence(each.getKey(), each.getValue(), now, false, leaderChanges))
        .forEach(all::add);
    return all;
  }
}
