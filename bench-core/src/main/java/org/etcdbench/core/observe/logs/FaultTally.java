package org.etcdbench.core.observe.logs;

import com.google.common.collect.Comparators;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.diagnosis.internal.Fault;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.result.log.LogFault;
import org.jspecify.annotations.Nullable;

/** Collects the lines of all members that report a {@link Fault}, and summarizes them. */
final class FaultTally {
  private static final int MAX_CLIENTS = 1000;
  private static final int MAX_EXAMPLES = 20;
  private static final int CRASH_LOOP = 3;
  private static final Pattern REJECTED_HOST =
      Pattern.compile("rejected connection from \"(\\S{1,100}):");

  /** How a fault ended a member's process. */
  enum Ending {
    STOPPED,
    CRASHED_AT_START
  }

  private static final class Lines {
    private final Map<String, LogFault.Member> members = new LinkedHashMap<>();
    private final Set<String> rejectedHosts = new HashSet<>();

    /** The first entry with each message and peer, because they carry different details. */
    private final Map<String, LogEntry> examples = new LinkedHashMap<>();

    private long rejected;
    private long crashes;
    private @Nullable Ending ending;
  }

  private final Map<Fault, Lines> faults = new EnumMap<>(Fault.class);

  /** When each member last began to serve clients. */
  private final Map<String, Instant> served = new HashMap<>();

  /** When the alarm of each fault was last disarmed. */
  private final Map<Fault, Instant> disarmed = new EnumMap<>(Fault.class);

  private Lines lines(Fault fault) {
    return faults.computeIfAbsent(fault, first -> new Lines());
  }

  /** Adds one line. */
  void add(Fault fault, String member, LogEntry entry, @Nullable Instant at) {
    add(fault, entry, new LogFault.Member(member, 1, at, at));
  }

  /** Adds lines that are like this entry. */
  void add(Fault fault, LogEntry entry, LogFault.Member logged) {
    Lines lines = lines(fault);
    lines.members.merge(logged.name(), logged, FaultTally::both);
    if (lines.examples.size() < MAX_EXAMPLES) {
      lines.examples.putIfAbsent(
          entry.message() + entry.text("error") + entry.text("remote-peer-id"), entry);
    }
    if (entry.message().startsWith("rejected conn")) {
      lines.rejected++;
      Matcher text = REJECTED_HOST.matcher(entry.message());
      String host = text.lookingAt() ? text.group(1) : LogTexts.client(entry.text("remote-addr"));
      if (host != null && lines.rejectedHosts.size() < MAX_CLIENTS) {
        lines.rejectedHosts.add(host);
      }
    }
  }

  /** Records that the fault ended a process. */
  void ended(Fault fault, Ending ending) {
    lines(fault).crashes++;
    lines(fault).ending = ending;
  }

  /** Takes the line with which a member begins to serve clients. */
  void served(String member, LogEntry entry) {
    Stamp stamp = entry.stamp();
    if (stamp != null) {
      served.merge(member, stamp.at(), Comparators::max);
    }
  }

  /** Takes the line about an alarm that was disarmed. */
  void disarmed(LogEntry entry) {
    Stamp stamp = entry.stamp();
    if (stamp != null) {
      Fault.reportedBy(entry.message() + " " + entry.text("alarm"))
          .ifPresent(fault -> disarmed.merge(fault, stamp.at(), Comparators::max));
    }
  }

  /** A member that crashes repeatedly has not recovered just because it is running again. */
  private boolean isOver(Fault fault, Lines lines) {
    return lines.members.values().stream()
        .allMatch(
            member -> {
              boolean crashed = lines.ending != null && member.lines() < CRASH_LOOP;
              Instant end = crashed ? served.get(member.name()) : disarmed.get(fault);
              return end != null && member.last() != null && end.isAfter(member.last());
            });
  }

  private static LogFault.Member both(LogFault.Member one, LogFault.Member other) {
    Comparator<@Nullable Instant> unknownLast = Comparator.nullsLast(Comparator.naturalOrder());
    Comparator<@Nullable Instant> unknownFirst = Comparator.nullsFirst(Comparator.naturalOrder());
    return new LogFault.Member(
        one.name(),
        one.lines() + other.lines(),
        unknownLast.compare(one.first(), other.first()) <= 0 ? one.first() : other.first(),
        unknownFirst.compare(one.last(), other.last()) >= 0 ? one.last() : other.last());
  }

  /** The faults, in the order of their declaration. */
  List<LogFault> finish() {
    // the warnings that preceded the failure name the limit
    join(Fault.FEW_FILES, Fault.OUT_OF_FILES);
    // the side that presents a certificate is told only that it is bad
    for (Fault vague : List.of(Fault.PEER_TLS, Fault.TLS_REJECTED)) {
      Lines lines = faults.get(vague);
      if (lines != null
          && lines.examples.values().stream()
              .allMatch(one -> LogTexts.inFull(one).contains("remote error: tls: bad cert"))) {
        join(vague, Fault.CERTIFICATE_EXPIRED);
      }
    }
    return faults.entrySet().stream().map(one -> fault(one.getKey(), one.getValue())).toList();
  }

  /** Counts the lines of a lesser fault for the one that explains it, if the logs have both. */
  private void join(Fault lesser, Fault main) {
    Lines into = faults.get(main);
    Lines from = into == null ? null : faults.remove(lesser);
    if (into != null && from != null) {
      from.members.forEach((name, logged) -> into.members.merge(name, logged, FaultTally::both));
      into.examples.putAll(from.examples);
    }
  }

  private LogFault fault(Fault fault, Lines lines) {
    List<LogEntry> examples = List.copyOf(lines.examples.values());
    List<String> details = new ArrayList<>();
    if (fault == Fault.SNAPSHOT_FAILED || fault == Fault.KILLED) {
      // the sender and the receiver of a snapshot may both log its failure
      long times =
          lines.members.values().stream().mapToLong(LogFault.Member::lines).max().orElse(0);
      details.add(times == 1 ? "once" : Units.count(times, "time"));
    } else if (lines.rejected > 0) {
      details.add(
          Units.count(lines.rejected, "connection")
              + " from "
              + Units.count(lines.rejectedHosts.size(), "client")
              + (fault == Fault.TLS_REJECTED ? "" : " rejected"));
    }
    details.addAll(FaultDetails.of(fault, examples));
    String summary =
        ending(lines)
            + fault.title()
            + (details.isEmpty() ? "" : " (" + String.join(", ", details) + ")");
    return new LogFault(
        fault.code(),
        summary,
        LogTexts.excerpt(LogTexts.inFull(examples.get(0))),
        lines.ending != null,
        List.copyOf(lines.members.values()),
        isOver(fault, lines));
  }

  private static String ending(Lines lines) {
    if (lines.ending == null) {
      return "";
    }
    return "a member "
        + (lines.ending == Ending.STOPPED ? "stopped" : "crashed at start")
        + (lines.crashes > 1 ? " (" + lines.crashes + " crashes in total)" : "")
        + ": ";
  }
}
