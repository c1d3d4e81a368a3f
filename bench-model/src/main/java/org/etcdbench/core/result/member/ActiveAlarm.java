package org.etcdbench.core.result.member;

import java.util.Objects;

/**
 * An active alarm. Until it is disarmed, the cluster rejects writes that need space (NOSPACE) or
 * all writes (CORRUPT).
 *
 * @param memberId the affected member's hexadecimal ID, as etcdctl prints it
 * @param kind etcd's name for the alarm
 */
public record ActiveAlarm(String memberId, String kind) {

  public ActiveAlarm {
    Objects.requireNonNull(memberId, "memberId is null");
    Objects.requireNonNull(kind, "kind is null");
  }

  /** Returns whether this alarm means that a database reached its quota. */
  public boolean noSpace() {
    return kind.equals("NOSPACE");
  }
}
