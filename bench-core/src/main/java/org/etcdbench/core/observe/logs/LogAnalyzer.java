package org.etcdbench.core.observe.logs;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.diagnosis.internal.Ranking;
import org.etcdbench.core.result.log.LogAnalysis;
import org.etcdbench.core.result.log.LogCause;
import org.etcdbench.core.result.log.LogCause.Kind;
import org.etcdbench.core.result.log.LogSource;
import org.etcdbench.core.result.log.LoggedMember;

/** Analyzes the logs of one cluster in a single pass, in bounded memory. Not thread-safe. */
public final class LogAnalyzer {
  private static final int MAX_MEMBERS = 100;

  /** The limit on unattributed requests across all members. Each takes about 500 bytes. */
  private static final int MAX_OPEN_REQUESTS = 60_000;

  private final LocalDate latest;
  private final MemberTally.Shared shared =
      new MemberTally.Shared(
          new RaftTerms(), new RequestTotals(), new TimelineTally(), new FaultTally());
  private final Map<String, MemberTally> members = new LinkedHashMap<>();
  private final List<LogSource> sources = new ArrayList<>();
  private final WarningTally warnings = new WarningTally();
  private boolean assumedUtc;

  /** Creates an analyzer that places timestamps without a year in the year up to {@code now}. */
  public LogAnalyzer(Instant now) {
    // the log's zone may be ahead of UTC
    this.latest = LocalDate.ofInstant(now, ZoneOffset.UTC).plusDays(1);
  }

  /**
   * Reads one input to its end.
   *
   * @param source names the input, and its member unless its lines name one
   * @throws LogException if it is not an etcd log
   */
  public void read(String source, InputStream in) throws IOException, LogException {
    TimeOrder ordered = new TimeOrder(source, (member, entry) -> take(source, member, entry));
    LogSource read = new LogReader(source, latest, ordered).read(in);
    ordered.flush();
    sources.add(read);
  }

  private void take(String source, String name, LogEntry entry) throws LogException {
    if (members.size() == MAX_MEMBERS && !members.containsKey(name)) {
      throw new LogException(
          source,
          "the logs have more than "
              + MAX_MEMBERS
              + " members or unnamed files; analyze one cluster at a time, and join each member's files");
    }
    MemberTally member = members.get(name);
    if (member == null) {
      member = new MemberTally(LogTexts.printable(name), shared);
      members.put(name, member);
      members.values().forEach(one -> one.limit(MAX_OPEN_REQUESTS / members.size()));
    }
    assumedUtc |= entry.stamp() != null && !entry.stamp().zoned();
    if (!member.take(entry, MAX_OPEN_REQUESTS / members.size())) {
      warnings.take(entry, member.isStopping());
    }
  }

  /** Returns the analysis. Call once, after the last input. */
  public LogAnalysis finish() {
    List<LoggedMember> logs = members.values().stream().map(MemberTally::finish).toList();
    members.values().forEach(member -> member.blameLeaders(members.values()));
    return new LogAnalysis(
        sources,
        logs,
        shared.terms().count(),
        shared.terms().losses(),
        causes(),
        shared.requests().requests(),
        shared.timeline().timeline(),
        warnings.finish(),
        assumedUtc,
        shared.faults().finish());
  }

  /** Joins the causes of all members, and ranks those that matter. */
  private List<LogCause> causes() {
    Map<Kind, LogCause> all = new EnumMap<>(Kind.class);
    members
        .values()
        .forEach(
            member ->
                member
                    .causes()
                    .forEach(cause -> all.merge(cause.kind(), cause, LogAnalyzer::both)));
    if (shared.terms().losses() == 0) {
      // only the old and the new leader log a transfer, so other members took it for a loss
      all.computeIfPresent(
          Kind.ELECTIONS, (kind, cause) -> cause.waitingRequests() > 0 ? cause : null);
    }
    all.computeIfPresent(
        Kind.ELECTIONS,
        (kind, cause) ->
            new LogCause(
                kind,
                cause.member(),
                cause.held(),
                shared.terms().losses(),
                cause.longest(),
                cause.waitingRequests(),
                cause.lateHeartbeats()));
    all.values().removeIf(cause -> !matters(cause));
    if (all.size() > 1) {
      // ReadIndex delays are a symptom of every other cause
      all.computeIfPresent(
          Kind.UNEXPLAINED, (kind, cause) -> cause.waitingRequests() > 0 ? cause : null);
    }
    return Ranking.byDelay(all.values());
  }

  private static LogCause both(LogCause one, LogCause other) {
    LogCause worse =
        Comparator.comparing(LogCause::held).thenComparingLong(LogCause::events).compare(one, other)
                >= 0
            ? one
            : other;
    return new LogCause(
        one.kind(),
        worse.member(),
        worse.held(),
        one.events() + other.events(),
        Collections.max(List.of(one.longest(), other.longest())),
        one.waitingRequests() + other.waitingRequests(),
        one.lateHeartbeats() + other.lateHeartbeats());
  }

  /** Maintenance is routine unless something waited for it. */
  private static boolean matters(LogCause cause) {
    boolean routine = cause.kind() == Kind.COMPACTION || cause.kind() == Kind.DEFRAGMENTATION;
    return cause.waitingRequests() + cause.lateHeartbeats() > 0
        || cause.kind() == Kind.ELECTIONS
        || (!routine && cause.events() > 0);
  }
}
