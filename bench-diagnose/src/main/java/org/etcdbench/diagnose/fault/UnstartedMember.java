package org.etcdbench.diagnose.fault;

/** The cases of a member that was added but has not joined, the most serious first. */
public enum UnstartedMember {
  QUORUM_LOST(
      "the quorum is lost, because a voter was added but never started",
      "Without a quorum, it cannot be updated or removed. If that URL is unusable, back up a running member's data directory, and then follow etcd's guide on disaster recovery. Next time, add it with --learner."),
  TIMEOUTS(
      "requests failed after a voter was added, which may have cost the quorum",
      "It counts toward the quorum even before it starts, so keep the other members running with their data. Next time, add it with --learner."),
  VOTER(
      "a voter was added but never started",
      "It counts as a failed voter, so stop no other member meanwhile. To undo the addition, run etcdctl member remove ID. Next time, add it with --learner."),
  /** An excerpt of a log may not show whether the member votes. */
  ROLE_UNKNOWN(
      "a member was added but never started",
      "Stop no other member meanwhile. To undo the addition, run etcdctl member remove ID."),
  LEARNER(
      "a learner was added but never started",
      "A learner does not affect the quorum. To undo the addition, run etcdctl member remove ID.");

  private final String title;
  private final String consequences;

  UnstartedMember(String title, String consequences) {
    this.title = title;
    this.consequences = consequences;
  }

  public String title() {
    return title;
  }

  public String advice() {
    return "Start the new member at the peer URL that was added, with --initial-cluster-state=existing. If it is running, read its log. "
        + consequences;
  }
}
