package org.etcdbench.diagnose.log.result;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A fault that the logs report directly, such as a crash or an expired certificate.
 *
 * @param code its name in JSON, such as {@code disk-full}
 * @param summary a phrase that names the fault, with its dates, sizes and IDs
 * @param example one of the lines, shortened
 * @param fatal whether it ended a member's process
 * @param members the members that logged it
 * @param over whether the logs show that its members served again, or that its alarm was disarmed
 * @param critical whether these lines make it critical, even if its code is usually a warning
 * @param advice what to do about these lines; null if the usual advice for its code applies
 */
public record LogFault(
    String code,
    String summary,
    String example,
    boolean fatal,
    List<Member> members,
    boolean over,
    boolean critical,
    @Nullable String advice) {
  public LogFault {
    members = List.copyOf(members);
  }

  /**
   * The lines of one member that report the fault.
   *
   * @param first null if the log has no times, as is {@code last}
   */
  public record Member(String name, long lines, @Nullable Instant first, @Nullable Instant last) {}

  /** The number of lines of all members that report it. */
  public long lines() {
    return members.stream().mapToLong(Member::lines).sum();
  }
}
