package org.etcdbench.diagnose.log.result;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The analysis of one cluster's logs. Quoted log text is free of control characters.
 *
 * @param leaderChanges distinct terms, however many members logged them
 * @param lostLeaders those of them that did not follow a start or a leadership transfer
 * @param causes the most likely first
 * @param timeline null if no line has a time
 * @param otherWarnings the most frequent warnings and errors that no count covers; the most
 *     significant first, and routine ones last
 * @param assumedUtc whether some times had no zone, and were read as UTC
 * @param faults the most serious first
 * @param notChecked what these logs cannot show
 */
public record LogAnalysis(
    List<LogSource> sources,
    List<LoggedMember> members,
    long leaderChanges,
    long lostLeaders,
    List<LogCause> causes,
    SlowRequests requests,
    @Nullable LogTimeline timeline,
    List<Warning> otherWarnings,
    boolean assumedUtc,
    List<LogFault> faults,
    List<NotChecked> notChecked) {
  public LogAnalysis {
    sources = List.copyOf(sources);
    members = List.copyOf(members);
    causes = List.copyOf(causes);
    otherWarnings = List.copyOf(otherWarnings);
    faults = List.copyOf(faults);
    notChecked = List.copyOf(notChecked);
  }

  /** A check that needs other evidence than these logs. */
  public enum NotChecked {
    /** A member runs etcd 3.6 or later, which does not log that an alarm is raised or disarmed. */
    ALARMS,
    /** A database is near or above the default quota, and its member's log states no quota. */
    QUOTA
  }

  /**
   * A message, with {@code N} in place of its numbers.
   *
   * @param error whether its level is above that of a warning
   * @param example the first such line, with its numbers and fields
   * @param routine whether healthy members log it too, as when they start or stop
   * @param significant whether it is an error or a repeated warning that is not known to be
   *     harmless
   */
  public record Warning(
      String message,
      boolean error,
      long count,
      String example,
      boolean routine,
      boolean significant) {}

  /** The analysis for a file, with hashes for the parts of prefixes that can name a person. */
  public LogAnalysis withHiddenKeys() {
    return new LogAnalysis(
        sources,
        members,
        leaderChanges,
        lostLeaders,
        causes,
        requests.withHiddenKeys(),
        timeline,
        otherWarnings,
        assumedUtc,
        faults,
        notChecked);
  }

  /** The other warnings, without those that healthy members log too. */
  public List<Warning> unusualWarnings() {
    return otherWarnings.stream().filter(one -> !one.routine()).toList();
  }

  /** How many events of this kind the cluster had. */
  public long count(LogCount kind) {
    return kind == LogCount.LEADER_CHANGES
        ? leaderChanges
        : members.stream().mapToLong(member -> member.count(kind)).sum();
  }

  /** Lines of all inputs that are not blank. */
  public long lines() {
    return sources.stream().mapToLong(LogSource::lines).sum();
  }

  /** Lines of all inputs that were not understood. */
  public long unknownLines() {
    return sources.stream().mapToLong(LogSource::unknownLines).sum();
  }

  /** Returns the number of truncated lines in all inputs. */
  public long cutLines() {
    return sources.stream().mapToLong(LogSource::cutLines).sum();
  }
}
