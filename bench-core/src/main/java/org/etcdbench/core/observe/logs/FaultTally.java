package org.etcdbench.core.observe.logs;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.etcdbench.core.internal.Units;
import org.etcdbench.core.internal.diagnosis.Fault;
import org.etcdbench.core.internal.diagnosis.Severity;
import org.etcdbench.core.result.log.LogFault;

/** Collects the lines of all members that report a {@link Fault}. */
final class FaultTally {
  private static final int MAX_CLIENTS = 1000;
  private static final Set<String> FATAL_LEVELS = Set.of("dpanic", "panic", "fatal");
  private static final Pattern REJECTED_HOST =
      Pattern.compile("rejected connection from \"(\\S+):");

  /** A figure or ID for the summary of a fault, in the JSON or the text form of its line. */
  private record Detail(Set<Fault> faults, Pattern form, String template) {
    Detail(String form, String template, Fault... faults) {
      this(Set.of(faults), Pattern.compile(form), template);
    }
  }

  private static final List<Detail> DETAILS =
      List.of(
          new Detail("(?:from=|by peer |memberID:)([0-9a-f]{2,20})", "member %s", Fault.CORRUPTION),
          new Detail(
              "is after ([\\d-]{10})T([\\d:]{8})Z", "expired %s %s UTC", Fault.CERTIFICATE_EXPIRED),
          new Detail(
              "is before ([\\d-]{10})T([\\d:]{8})Z",
              "valid from %s %s UTC", Fault.CERTIFICATE_EXPIRED),
          new Detail(
              "(?:local-member-cluster-id=|local=|want )([0-9a-f]{1,16})",
              "local cluster %s",
              Fault.CLUSTER_MISMATCH),
          new Detail(
              "(?:remote-peer-cluster-id=|\\]=|got )([0-9a-f]{1,16})",
              "the peer's cluster %s",
              Fault.CLUSTER_MISMATCH),
          new Detail("limit ?[=\\[] ?(\\d{1,12})", "limit %s", Fault.FEW_FILES, Fault.OUT_OF_FILES),
          new Detail("\\bsize=([\\d.]{1,9} \\w?B)", "%s", Fault.SNAPSHOT_FAILED),
          new Detail(
              "(?:remote-peer-id=|to: |against peer )([0-9a-f]{1,16})",
              "peer %s",
              Fault.SNAPSHOT_FAILED,
              Fault.CLOCK_DRIFT),
          new Detail(
              "(?:clock-drift=|too high \\[)([\\dhm]{1,20})[.\\d]{0,10}s",
              "by %ss",
              Fault.CLOCK_DRIFT));

  private final Map<Fault, Lines> faults = new EnumMap<>(Fault.class);
  private final Set<String> starting = new HashSet<>();
  private final Map<String, String> memberIds = new HashMap<>();

  private static final class Lines {
    private final Set<String> members = new LinkedHashSet<>();
    private final Set<String> rejectedHosts = new HashSet<>();

    /** The first entry with each message, because they carry different details. */
    private final Map<String, LogEntry> examples = new LinkedHashMap<>();

    private long count;
    private long rejected;
    private String ending = "";
  }

  /** Returns whether the entry reports a fault. */
  boolean take(String member, LogEntry entry) {
    checkIdentity(member, entry);
    String level = entry.text("level");
    String message = entry.message();
    String error = entry.text("error");
    // etcd 3.3 logs rejected connections at the info level
    if ((level.equals("info") || level.equals("debug")) && !message.startsWith("rejected conn")) {
      followStart(member, message);
      return false;
    }
    if (error.isEmpty() && LogLine.kindOf(message).isPresent()) {
      return false;
    }
    boolean fatal = FATAL_LEVELS.contains(level);
    boolean raised = !message.contains("disarmed") && !message.contains("excluded");
    Optional<Fault> fault =
        Fault.reportedBy(message + ": " + error + " " + entry.text("alarm"))
            // a client that cancels a download is not a follower
            .filter(found -> raised && !message.endsWith("to writer"))
            .filter(found -> !fatal || found.severity() == Severity.CRITICAL)
            .or(() -> fatal ? Optional.of(Fault.CRASH) : Optional.empty());
    fault.ifPresent(found -> add(found, member, entry, fatal));
    return fault.isPresent();
  }

  private void followStart(String member, String message) {
    if (message.startsWith("configuring peer listeners") || message.startsWith("etcd Version")) {
      starting.add(member);
    } else if (message.startsWith("ready to serve client requests")) {
      starting.remove(member);
    }
  }

  private void checkIdentity(String member, LogEntry entry) {
    String id = entry.text("local-member-id");
    // a member logs the ID 0 before it knows its own
    String before = id.length() > 1 ? memberIds.put(member, id) : null;
    if (before != null && !before.equals(id)) {
      add(Fault.MIXED_LOGS, member, entry, false);
    }
  }

  private void add(Fault fault, String member, LogEntry entry, boolean fatal) {
    Lines lines = faults.computeIfAbsent(fault, first -> new Lines());
    lines.count++;
    lines.members.add(member);
    if (lines.examples.size() < DETAILS.size()) {
      lines.examples.putIfAbsent(entry.message() + entry.text("error"), entry);
    }
    if (fatal) {
      lines.ending = starting.contains(member) ? "crashed at start" : "stopped";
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

  /** The faults, most serious first. */
  List<LogFault> finish() {
    // the warnings that preceded the failure name the limit
    Lines out = faults.get(Fault.OUT_OF_FILES);
    Lines few = out == null ? null : faults.remove(Fault.FEW_FILES);
    if (out != null && few != null) {
      out.count += few.count;
      out.members.addAll(few.members);
      out.examples.putAll(few.examples);
    }
    return faults.entrySet().stream().map(one -> fault(one.getKey(), one.getValue())).toList();
  }

  private static LogFault fault(Fault fault, Lines lines) {
    List<String> texts = lines.examples.values().stream().map(LogTexts::inFull).toList();
    String example = LogTexts.excerpt(texts.get(0));
    List<String> details = new ArrayList<>();
    if (fault == Fault.CRASH || fault == Fault.DAMAGED_DATA) {
      details.add('"' + example + '"');
    } else if (fault == Fault.SNAPSHOT_FAILED) {
      details.add(Units.count(lines.count, "time"));
    } else if (lines.rejected > 0) {
      details.add(
          Units.count(lines.rejected, "connection")
              + " from "
              + Units.count(lines.rejectedHosts.size(), "client")
              + " rejected");
    }
    DETAILS.stream()
        .filter(detail -> detail.faults().contains(fault))
        .forEach(detail -> detail(detail, texts).ifPresent(details::add));
    String summary =
        (lines.ending.isEmpty() ? "" : "a member " + lines.ending + ": ")
            + fault.title()
            + (details.isEmpty() ? "" : " (" + String.join(", ", details) + ")");
    return new LogFault(fault.code(), List.copyOf(lines.members), lines.count, summary, example);
  }

  private static Optional<String> detail(Detail detail, List<String> texts) {
    return texts.stream()
        .flatMap(text -> detail.form().matcher(text).results())
        .findFirst()
        .map(
            found ->
                detail
                    .template()
                    .formatted(
                        IntStream.rangeClosed(1, found.groupCount())
                            .mapToObj(found::group)
                            .toArray()));
  }
}
