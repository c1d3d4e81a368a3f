package org.etcdbench.diagnose.evidence;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.observe.log.Phrases;
import org.etcdbench.core.observe.log.Versions;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.RefusedChange;
import org.etcdbench.diagnose.log.LogSigns;
import org.etcdbench.diagnose.rules.MemberState;
import org.etcdbench.diagnose.status.AlarmRules;
import org.etcdbench.diagnose.status.Observation;

/**
 * An error that may be etcdctl's or kubeadm's own, and so may be replaced by later output.
 *
 * @param raw the line as the file has it
 * @param ofMemberList whether its command was {@code member list}
 */
record CommandError(
    String raw,
    Optional<Fault> fault,
    Optional<RefusedChange> refusal,
    boolean ofMemberList,
    Destination destination) {
  private static final Phrases OF_STATE =
      Phrases.of(
          Versions.ALL.print(MemberState.NO_LEADER), Phrases.external("context deadline exceeded"));

  /** Reads a retry, or a final error whose cause later output can show; empty for other lines. */
  static Optional<CommandError> of(String raw, String line, int signs, Transcript transcript) {
    boolean retry = isRetry(line, signs);
    if (!retry && !LogSigns.endsCommand(line)) {
      return Optional.empty();
    }
    return Optional.of(
            new CommandError(
                raw,
                Fault.reportedBy(line),
                RefusedChange.ofClient(line),
                transcript.prompt().has("member list"),
                transcript.destination()))
        .filter(
            error ->
                retry
                    || error.isLasting()
                    || (line.startsWith("Error: ")
                        && (error.fault().isPresent() || OF_STATE.occurIn(line))));
  }

  /** Whether etcd's client logged the line for a request that failed. */
  static boolean isRetry(String line, int signs) {
    return line.startsWith("{") && (signs & Signs.CLIENT_ERROR) != 0;
  }

  /** Whether the line ends a command as the lack of a quorum would. */
  static boolean isTimeout(String line) {
    return line.startsWith("Error: ")
        && (OF_STATE.occurIn(line) || line.contains("etcdserver: request timed out"));
  }

  /** Whether it reports a state that lasts although the members respond. */
  boolean isLasting() {
    return refusal.isPresent() || isAlarm();
  }

  boolean isQuota() {
    return fault.equals(Optional.of(Fault.QUOTA));
  }

  private boolean isAlarm() {
    return fault.filter(AlarmRules::isAlarm).isPresent();
  }

  /** Whether this later row would show the cause if it lasted, or shows that it has ended. */
  boolean isReplacedBy(Observation row) {
    if (refusal.isPresent()) {
      return row instanceof Observation.Change change && refusal.get().isEndedBy(change.kind());
    }
    if (isAlarm()) {
      return AlarmRules.decides(row, fault.orElseThrow());
    }
    // a member can list its peers without a quorum, so that proves only the connection
    return !(row instanceof Observation.Listed)
        || ofMemberList
        || fault.equals(Optional.of(Fault.TLS_REJECTED));
  }

  /** Whether this later output is a member list without the learner that caused the error. */
  boolean isReplacedByWhole(List<Observation> output) {
    return refusal.filter(RefusedChange::needsLearner).isPresent()
        && output.stream()
            .allMatch(row -> row instanceof Observation.Listed listed && !listed.entry().learner());
  }
}
