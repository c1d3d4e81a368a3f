package org.etcdbench.diagnose.log;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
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
import java.util.stream.Stream;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogQuotes;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.RelatedLogs;
import org.etcdbench.diagnose.fault.Symptom;
import org.etcdbench.diagnose.log.LogClock.Place;
import org.etcdbench.diagnose.log.result.LogFault;
import org.jspecify.annotations.Nullable;

/** Collects the lines of all members that report a {@link Fault}, and summarizes them. */
final class FaultTally {
  private static final int MAX_CLIENTS = 1000;
  private static final int MAX_EXAMPLES = 20;

  /** A client that gives up may try once more. */
  private static final int LONE_LINES = 2;

  private static final String ABANDONED_HANDSHAKE =
      "A client probably gave up its handshake, as when the member was starting or stalled. No action is needed unless it recurs.";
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

    private final Map<String, Place> last = new HashMap<>();
    private final Multiset<String> crashes = HashMultiset.create();

    /** The line that the summary quotes, and its symptom. */
    private LogEntry quoted;

    private Symptom symptom;
    private long rejected;
    private @Nullable Ending ending;

    Lines(Symptom symptom, LogEntry quoted) {
      this.symptom = symptom;
      this.quoted = quoted;
    }
  }

  private final Map<Fault, Lines> faults = new EnumMap<>(Fault.class);

  /** Where each member last began to serve clients. */
  private final Map<String, Place> served = new HashMap<>();

  /** Where each member last logged that the alarm of a fault was disarmed. */
  private final Map<Fault, Map<String, Place>> disarmed = new EnumMap<>(Fault.class);

  private Lines lines(Symptom symptom, LogEntry entry) {
    return faults.computeIfAbsent(symptom.fault(), first -> new Lines(symptom, entry));
  }

  /** Adds one line. */
  void add(String member, FaultLine line) {
    Instant at = line.place().at();
    add(line.symptom(), line.entry(), new LogFault.Member(member, 1, at, at));
    lines(line.symptom(), line.entry()).last.merge(member, line.place(), FaultTally::later);
  }

  /** Adds lines that are like this entry. */
  void add(Symptom symptom, LogEntry entry, LogFault.Member logged) {
    Lines lines = lines(symptom, entry);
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

  /** Adds the line with which a process ended. */
  void crashed(String member, FaultLine line, Ending ending) {
    add(member, line);
    Lines lines = lines(line.symptom(), line.entry());
    // the first crash usually causes the others, but settings are corrected one after another
    if (lines.ending == null || line.fault() == Fault.BAD_CONFIGURATION) {
      lines.symptom = line.symptom();
      lines.quoted = line.entry();
    }
    lines.crashes.add(member);
    lines.ending = ending;
  }

  /** Takes the line with which a member begins to serve clients. */
  void served(String member, Place place) {
    served.merge(member, place, FaultTally::later);
  }

  /** Takes the line about an alarm that was disarmed. */
  void disarmed(String member, LogEntry entry, Place place) {
    Fault.reportedBy(entry.message() + " " + entry.text("alarm"))
        .map(fault -> disarmed.computeIfAbsent(fault, first -> new HashMap<>()))
        .ifPresent(places -> places.merge(member, place, FaultTally::later));
  }

  private static Place later(Place one, Place other) {
    return one.isAfter(other) ? one : other;
  }

  /**
   * A member that crashes repeatedly has not recovered just because it is running again. The pods
   * of two clusters may have one name.
   */
  private boolean isOver(Fault fault, Lines lines, String member, RelatedLogs related) {
    Place last = lines.last.get(member);
    Stream<Place> ends =
        lines.ending != null && lines.crashes.count(member) < CRASH_LOOP
            ? Stream.ofNullable(served.get(member)).filter(any -> related.countsFor(member, member))
            : disarmed.getOrDefault(fault, Map.of()).entrySet().stream()
                .filter(one -> related.countsFor(one.getKey(), member))
                .map(Map.Entry::getValue);
    return last != null && ends.anyMatch(end -> end.isAfter(last));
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
  List<LogFault> finish(RelatedLogs related) {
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
    return faults.entrySet().stream()
        .map(one -> fault(one.getKey(), one.getValue(), related))
        .toList();
  }

  /** Counts the lines of a lesser fault for the one that explains it, if the logs have both. */
  private void join(Fault lesser, Fault main) {
    Lines into = faults.get(main);
    Lines from = into == null ? null : faults.remove(lesser);
    if (into != null && from != null) {
      from.members.forEach((name, logged) -> into.members.merge(name, logged, FaultTally::both));
      from.last.forEach((name, place) -> into.last.merge(name, place, FaultTally::later));
      into.examples.putAll(from.examples);
    }
  }

  private LogFault fault(Fault fault, Lines lines, RelatedLogs related) {
    List<LogEntry> examples =
        Stream.concat(Stream.of(lines.quoted), lines.examples.values().stream()).toList();
    List<String> details = new ArrayList<>();
    if (fault == Fault.SNAPSHOT_FAILED || fault == Fault.KILLED || fault == Fault.RESTARTS) {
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
            + lines.symptom.title()
            + (details.isEmpty() ? "" : " (" + String.join(", ", details) + ")");
    return new LogFault(
        fault.code(),
        summary,
        LogQuotes.excerpt(LogTexts.inFull(lines.quoted)),
        lines.ending != null,
        List.copyOf(lines.members.values()),
        lines.members.keySet().stream().allMatch(member -> isOver(fault, lines, member, related)),
        lines.ending != null,
        isAbandonedHandshake(fault, lines) ? ABANDONED_HANDSHAKE : lines.symptom.advice());
  }

  /**
   * A Java client that gives up a handshake sends an unencrypted alert, which etcd cannot decrypt.
   * It does the same if it distrusts the certificate, but then fails on every attempt.
   */
  private static boolean isAbandonedHandshake(Fault fault, Lines lines) {
    return fault == Fault.TLS_REJECTED
        && lines.members.values().stream().mapToLong(LogFault.Member::lines).sum() <= LONE_LINES
        && lines.examples.values().stream()
            .allMatch(one -> LogTexts.inFull(one).contains("tls: bad record MAC"));
  }

  private static String ending(Lines lines) {
    if (lines.ending == null) {
      return "";
    }
    return "a member "
        + (lines.ending == Ending.STOPPED ? "stopped" : "crashed at start")
        + (lines.crashes.size() > 1 ? " (" + lines.crashes.size() + " crashes in total)" : "")
        + ": ";
  }
}
