package org.etcdbench.cluster;

import io.etcd.jetcd.api.CompactionResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.time.Time;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts the key history and waits until every member has physically removed it.
 *
 * <p>Each member compacts at its own pace, in batches of 1,000 revisions followed by a commit and a
 * 10 ms pause. A repeated request fails as already compacted, but only after that member has
 * finished, so it also signals completion.
 *
 * @param each the timeout of one attempt
 */
record Compaction(MemberLinks members, Time time, Duration each) {
  private static final Logger log = LoggerFactory.getLogger(Compaction.class);

  /** Enough for tens of millions of revisions. */
  private static final Duration MAX_WAIT = Duration.ofHours(1);

  /**
   * Compacts, and keeps waiting while a responsive member is still working.
   *
   * @param revision the oldest revision to retain
   * @throws ClusterException if compaction fails on every member
   */
  void upTo(long revision) throws ClusterException, InterruptedException {
    long startedNs = time.nanoTime();
    List<Answer<CompactionResponse>> answers = ask(revision);
    while (inProgress(answers) && time.nanoTime() - startedNs < MAX_WAIT.toNanos()) {
      answers = ask(revision);
    }
    List<String> failures = failures(answers);
    if (failures.size() == answers.size()) {
      String all = "cannot compact up to revision " + revision + " " + String.join("; ", failures);
      throw answers.stream().anyMatch(Answer::forbidden)
          ? new NotPermittedException(all)
          : new ClusterException(all);
    }
    if (!failures.isEmpty()) {
      log.warn(
          "compacted history may still be in the database of these members: {}",
          String.join("; ", failures));
    }
  }

  private List<Answer<CompactionResponse>> ask(long revision) throws InterruptedException {
    return members.ask(member -> member.compact(revision, each));
  }

  /** Whether a member timed out on the compaction but still responds to status requests. */
  private boolean inProgress(List<Answer<CompactionResponse>> answers) throws InterruptedException {
    for (int i = 0; i < answers.size(); i++) {
      if (late(answers.get(i)) && !late(MemberLinks.await(members.links().get(i).status()))) {
        return true;
      }
    }
    return false;
  }

  private static boolean late(Answer<?> answer) {
    return answer instanceof Answer.Refused<?> refused && refused.late();
  }

  private List<String> failures(List<Answer<CompactionResponse>> answers) {
    List<String> failures = new ArrayList<>();
    for (int i = 0; i < answers.size(); i++) {
      Answer<?> answer = answers.get(i);
      if (answer instanceof Answer.Refused && !answer.ofCompacted()) {
        failures.add("through " + members.links().get(i).url() + ": " + answer.reason());
      }
    }
    return failures;
  }
}
