package org.etcdbench.diagnose.fault;

import static org.etcdbench.core.observe.log.Versions.ALL;
import static org.etcdbench.core.observe.log.Versions.FROM_3_4;
import static org.etcdbench.core.observe.log.Versions.FROM_3_6;
import static org.etcdbench.core.observe.log.Versions.ONLY_3_4;
import static org.etcdbench.core.observe.log.Versions.UNTIL_3_4;
import static org.etcdbench.diagnose.fault.MembershipChange.ADDED;
import static org.etcdbench.diagnose.fault.MembershipChange.PROMOTED;
import static org.etcdbench.diagnose.fault.MembershipChange.REMOVED;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.observe.log.Phrases;

/**
 * The ways in which a change of membership fails. Healthy scale-outs retry until they succeed, so
 * each is a fault only if none of the changes that end it follows. The first that matches applies.
 */
@SuppressWarnings("ImmutableEnumChecker") // phrases never change their arrays
public enum RefusedChange {
  /** kubeadm has added a voter, and waited for it in vain. */
  JOIN(
      Symptom.of(
              Fault.MEMBERSHIP,
              Phrases.external("timeout waiting for etcd cluster to be available"))
          .titled(UnstartedMember.TIMEOUTS.title())
          .advising(UnstartedMember.TIMEOUTS.advice()),
      Set.of(PROMOTED, REMOVED)),
  LEARNER_LIMIT(
      Symptom.of(Fault.MEMBERSHIP, FROM_3_4.print("too many learner members"))
          .titled("a learner that was not promoted blocks further members")
          .advising(
              "Find the learner with etcdctl member list. If it has caught up, run etcdctl member promote ID, and then add the next member. Otherwise read its log."),
      Set.of(PROMOTED, REMOVED)),
  PROMOTION(
      Symptom.of(
              Fault.MEMBERSHIP,
              FROM_3_4.print("which is in sync with leader"),
              FROM_3_6.print("learner is not ready"),
              Phrases.external("manifest file: the etcd member "))
          .titled("a learner could not be promoted, because it has not caught up")
          .advising(
              "Find it with etcdctl member list. If it is unstarted, read its log, and check its peer URL and the firewall. Otherwise give it time to receive the database, which can take minutes if that is large, and run etcdctl member promote ID. A learner does not affect the quorum."),
      Set.of(PROMOTED, REMOVED)),
  ADDITION(
      withoutVoter(
          "a member addition",
          ALL.print("rejecting member add"),
          UNTIL_3_4.print("Reject add member request"),
          Phrases.external("check-etcd: etcd cluster is not healthy")),
      Set.of(ADDED)),
  PROMOTION_WITHOUT_VOTERS(
      withoutVoter(
          "a promotion",
          FROM_3_4.print("rejecting member promote"),
          ONLY_3_4.print("rejecting promote member", "Reject promote member request")),
      Set.of(PROMOTED)),
  /** A client gets the same errors for each kind of change. */
  ANY_CHANGE(
      withoutVoter(
          "a member addition, promotion or removal",
          ALL.print("etcdserver: unhealthy cluster", "due to not enough started members")),
      Set.of(ADDED, PROMOTED, REMOVED)),
  PEER_URL(
      Symptom.of(Fault.MEMBERSHIP, ALL.print("Peer URLs already exists"))
          .titled("a member addition was refused, because its peer URL is in use")
          .advising(
              "Find that URL with etcdctl member list. If an earlier attempt has added the member, start it without adding it again."),
      Set.of(ADDED, PROMOTED, REMOVED));

  private static final List<RefusedChange> KINDS = List.of(values());

  /** Rules out most warnings in one pass. */
  private static final Phrases ANY =
      Phrases.of(KINDS.stream().map(kind -> kind.symptom.phrases()).toArray(Phrases[]::new));

  private final Symptom symptom;
  private final Set<MembershipChange> ends;

  RefusedChange(Symptom symptom, Set<MembershipChange> ends) {
    this.symptom = symptom;
    this.ends = ends;
  }

  /** The 5 s are {@code HealthInterval} in etcd's {@code server.go}. */
  private static Symptom withoutVoter(String change, Phrases... phrases) {
    return Symptom.of(Fault.MEMBERSHIP, phrases)
        .titled(change + " was refused, because a voter was down or had only just connected")
        .advising(
            "Find that voter with etcdctl endpoint health --cluster and etcdctl member list. Start it, or remove it if it is gone for good, and retry after 5 s. Leave --strict-reconfig-check on, because it protects the quorum.");
  }

  /** The refusal in an error that a client received. */
  public static Optional<RefusedChange> ofClient(String text) {
    return ANY.occurIn(text)
        ? KINDS.stream().filter(kind -> kind.symptom.phrases().occurIn(text)).findFirst()
        : Optional.empty();
  }

  /** The refusal in a member's line. A member logs the errors of clients on other occasions too. */
  public static Optional<RefusedChange> ofMember(String text) {
    return ofClient(text).filter(kind -> kind != ANY_CHANGE && kind != PEER_URL);
  }

  public Symptom symptom() {
    return symptom;
  }

  public boolean isEndedBy(MembershipChange change) {
    return ends.contains(change);
  }

  /** Whether it lasts only as long as the cluster has a learner. */
  public boolean needsLearner() {
    return this == PROMOTION || this == LEARNER_LIMIT;
  }
}
