package org.etcdbench.core.observe.logs;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.etcdbench.core.result.log.LogAnalysis;
import org.etcdbench.core.result.log.LogAnalysis.Warning;
import org.etcdbench.core.result.log.LogCause;
import org.etcdbench.core.result.log.LogCause.Kind;
import org.etcdbench.core.result.log.LogSource;
import org.etcdbench.core.result.log.LoggedMember;

/** Analyzes the logs of one cluster in a single pass, in bounded memory. Not thread-safe. */
public final class LogAnalyzer {
  private static final int MAX_MEMBERS = 100;

  /** The limit on unattributed requests across all members. Each takes about 500 bytes. */
  private static final int MAX_OPEN_REQUESTS = 60_000;

  private static final int MAX_WARNINGS = 1000;
  private static final int REPORTED_WARNINGS = 100;
  private static final Set<String> ERROR_LEVELS = Set.of("error", "dpanic", "panic", "fatal");

  private static final Pattern TROUBLE =
      Pattern.compile("\\b(?:error|failed|cannot|lost|rejected|timed out|panic)\\b");

  private final LocalDate latest;
  private final MemberTally.Shared shared =
      new MemberTally.Shared(new RaftTerms(), new RequestTotals(), new TimelineTally());
  private final Map<String, MemberTally> members = new LinkedHashMap<>();
  private final List<LogSource> sources = new ArrayList<>();
  private final Map<String, Warning> warnings = new HashMap<>();
  private final FaultTally faults = new FaultTally();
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
    boolean fault = faults.take(member.name(), entry);
    if (!member.take(entry, fault, MAX_OPEN_REQUESTS / members.size()) && !fault) {
      warn(entry);
    }
  }

  private void warn(LogEntry entry) {
    boolean error = ERROR_LEVELS.contains(entry.text("level"));
    if (!error && !isWarning(entry)) {
      return;
    }
    String reason = entry.text("error");
    String message =
        LogTexts.generalized(entry.message() + (reason.isEmpty() ? "" : ": " + reason));
    // Reserve capacity for errors, because a crashed member's last line matters most.
    if (warnings.size() < (error ? 2 : 1) * MAX_WARNINGS || warnings.containsKey(message)) {
      warnings.compute(
          message,
          (same, known) ->
              known == null
                  ? new Warning(message, error, 1, LogTexts.excerpt(LogTexts.inFull(entry)))
                  : new Warning(
                      message, known.error() || error, known.count() + 1, known.example()));
    }
  }

  /** etcd's text logger leaves the level to the journal, whose short formats do not print it. */
  private static boolean isWarning(LogEntry entry) {
    String level = entry.text("level");
    return level.isEmpty() ? TROUBLE.matcher(entry.message()).find() : level.equals("warn");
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
        warnings.values().stream()
            .sorted(
                Comparator.comparing(Warning::error)
                    .thenComparingLong(Warning::count)
                    .reversed()
                    .thenComparing(Warning::message))
            .limit(REPORTED_WARNINGS)
            .toList(),
        assumedUtc,
        faults.finish());
  }

  /** Ranks causes by total delay, except that a full quota comes first as it blocks all writes. */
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
    return all.values().stream()
        .sorted(
            Comparator.comparing((LogCause cause) -> cause.kind() == Kind.QUOTA)
                .thenComparing(LogAnalyzer::weight)
                .reversed())
        .toList();
  }

  /** Discounts unexplained delays, because some are aftereffects of a known cause. */
  private static Duration weight(LogCause cause) {
    return cause.held().dividedBy(cause.kind() == Kind.UNEXPLAINED ? 4 : 1);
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
