package org.etcdbench.diagnose.log;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.observe.log.JsonFields;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogLevel;
import org.etcdbench.core.observe.log.Phrases;
import org.etcdbench.core.observe.log.Stamp;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.KnownSymptoms;
import org.etcdbench.diagnose.fault.MembershipChange;
import org.etcdbench.diagnose.fault.Symptom;
import org.jspecify.annotations.Nullable;

/**
 * Reads what other programs log about etcd: one that embeds it, such as k3s, its clients, kubeadm
 * and systemd. Only warnings, errors, changes of membership, and the line with which etcd becomes
 * usable are kept.
 */
final class ForeignLines {
  private static final Phrases SIGNS = Phrases.external(LogSigns.ABOUT_ETCD.toArray(String[]::new));

  /** The word itself, not a part of a path or of the name of a host or pod. */
  private static final Pattern ETCD =
      Pattern.compile("(?i)(?<![\\w/.=-])etcd(?:server|\\.service)?(?![\\w/-]|\\.\\w)");

  /** The other names that k3s and RKE2 have for etcd. */
  private static final Phrases DATA_STORE =
      Phrases.external("data store connection", "datastore:", "managed database");

  private static final Phrases READY =
      Phrases.external(
          "data store connection OK",
          "Connection to etcd is ready",
          "ETCD server is now running",
          "k3s is up and running",
          "rke2 is up and running",
          "A new etcd member was added to the local/stacked etcd cluster");

  /** The confirmations of etcdctl, kubeadm and k3s. kubeadm waits for a member once it votes. */
  private static final Map<MembershipChange, Phrases> CHANGES =
      Map.of(
          MembershipChange.ADDED,
              Phrases.external(
                  " added to cluster ",
                  " added as learner to cluster ",
                  "[etcd] Announced new etcd member"),
          MembershipChange.PROMOTED,
              Phrases.external(
                  " promoted in cluster ",
                  "[etcd] Waiting for the new etcd member",
                  "[etcd] The learner was promoted",
                  "Promoted learner "),
          MembershipChange.REMOVED, Phrases.external(" removed from cluster "));

  /** k3s and kubeadm log their failed attempts at the info level. */
  private static final Phrases WAITING =
      Phrases.external(
          "Failed to test ",
          "Waiting to retrieve etcd cluster member list",
          "Waiting for other members to finish joining",
          "[etcd] Promoting the learner ");

  private static final Pattern LOGRUS =
      Pattern.compile("time=\"([^\"]{1,40})\" level=(\\w{1,9}) msg=");

  /** The header of klog, or of logrus on a terminal. Neither has a complete time. */
  private static final Pattern HEADER =
      Pattern.compile(
          "(INFO|WARN|ERRO|FATA|[IWEF])(?:\\[[^\\]]{1,40}|\\d{4} [\\d:.]{8,18} +\\d{1,9} [^\\s\\]]{1,100})\\] ");

  /** The errors of systemd, which have no level. */
  private static final Pattern ERROR =
      Pattern.compile(
          "Failed to start |etcd\\.service: .{0,40}(?:timed out|repeated too quickly|Failed at step)");

  /** The lines in which etcdctl and kubeadm confirm a step. */
  private static final Phrases PROGRESS =
      Phrases.external("Member ", "[etcd] ", "* A new etcd member");

  private static final String ETCDCTL_TIMEOUT = "Error: context deadline exceeded";

  private static final Symptom UNREACHABLE =
      Symptom.of(
              Fault.MEMBER_DOWN,
              Phrases.external("no route to host", "network is unreachable", "i/o timeout"))
          .titled("the address of a member is unreachable")
          .advising(
              "Check that the address is right and its host is up, and that the firewall allows etcd's client and peer ports (2379 and 2380 by default). Then add the logs of the members.");

  /** Other faults, such as a full disk or an expired certificate, may be the program's own. */
  private static final Set<Fault> OF_ETCD = Set.of(Fault.CORRUPTION, Fault.QUOTA);

  private ForeignLines() {}

  /**
   * The entry for a line that the etcd server did not write; empty if it says nothing about etcd.
   *
   * @param parsed the line, if it has one of the server's formats
   */
  static Optional<LogEntry> of(String line, Optional<LogEntry> parsed) {
    if (!SIGNS.occurIn(line) && !line.equals(ETCDCTL_TIMEOUT) && !line.startsWith("Member ")) {
      return Optional.empty();
    }
    return parsed
        .map(entry -> new LogEntry(entry.stamp(), entry.fields(), entry.cut(), true))
        .or(() -> parse(line))
        .filter(
            entry -> isReady(entry) || isComplaint(entry) || change(entry.message()).isPresent());
  }

  private static Optional<LogEntry> parse(String line) {
    Matcher header = LOGRUS.matcher(line);
    if (header.lookingAt()) {
      Stamp stamp = Stamp.at(header.group(1), 0).orElse(null);
      return Optional.of(entry(stamp, header.group(2), unquoted(line.substring(header.end()))));
    }
    if (header.usePattern(HEADER).lookingAt()) {
      return Optional.of(entry(null, header.group(1), line.substring(header.end())));
    }
    if (LogSigns.endsCommand(line) || header.usePattern(ERROR).lookingAt()) {
      return Optional.of(entry(null, "error", line));
    }
    return Optional.of(line).filter(PROGRESS::begin).map(text -> entry(null, "info", text));
  }

  /** Removes the quotes around a message, and keeps the fields that follow it. */
  private static String unquoted(String text) {
    if (!text.startsWith("\"")) {
      return text;
    }
    int end = 1;
    while (end < text.length() && text.charAt(end) != '"') {
      end += text.charAt(end) == '\\' ? 2 : 1;
    }
    return JsonFields.unescaped(text.substring(1, Math.min(end, text.length())))
        + text.substring(Math.min(end + 1, text.length()));
  }

  private static LogEntry entry(@Nullable Stamp stamp, String level, String message) {
    boolean raised = LogLevel.named(level) == LogLevel.INFO && WAITING.begin(message);
    return new LogEntry(
        stamp, Map.of("level", raised ? "warn" : level, "msg", message.strip()), false, true);
  }

  private static boolean isComplaint(LogEntry entry) {
    if (!entry.level().isAtLeast(LogLevel.WARNING)) {
      return false;
    }
    String text = entry.message() + ": " + entry.error();
    return (Origins.isClient(entry)
            || DATA_STORE.occurIn(text)
            || text.contains("phase check-etcd")
            || entry.message().equals(ETCDCTL_TIMEOUT)
            || ETCD.matcher(text).find())
        && Routine.of(entry).map(Routine::isTemporary).orElse(true);
  }

  /** Whether the program says that it can use etcd. */
  static boolean isReady(LogEntry entry) {
    return entry.foreign() && READY.occurIn(entry.message());
  }

  /** The change of membership that a message confirms. */
  static Optional<MembershipChange> change(String message) {
    return CHANGES.entrySet().stream()
        .filter(change -> change.getValue().occurIn(message))
        .map(Map.Entry::getKey)
        .min(Comparator.naturalOrder());
  }

  /** Whether the entry shows the state of the cluster even without a line of a member. */
  static boolean standsAlone(LogEntry entry) {
    return isUnreachable(entry)
        || AdditionLines.refusal(entry).isPresent()
        || entry.message().startsWith("[etcd] ")
        || entry.message().contains(LogSigns.KUBEADM_ERROR)
        || ((LogSigns.endsCommand(entry.message()) || Origins.isClient(entry))
            && symptom(entry).isPresent());
  }

  /** Whether the line has the format in which k3s, RKE2 and k0s log. */
  static boolean isLogrus(String line) {
    return LOGRUS.matcher(line).lookingAt();
  }

  /** The fault of etcd that the entry reports. */
  static Optional<Symptom> symptom(LogEntry entry) {
    if (isUnreachable(entry)) {
      return Optional.of(UNREACHABLE);
    }
    return KnownSymptoms.in(entry.message() + ": " + entry.error())
        .filter(found -> OF_ETCD.contains(found.fault()) && !entry.message().contains("disarmed"));
  }

  /** Whether etcd's client got no answer from a member's host, which no member can log. */
  static boolean isUnreachable(LogEntry entry) {
    String error = entry.error();
    return Origins.isClient(entry)
        && error.contains("dial tcp ")
        && UNREACHABLE.phrases().occurIn(error);
  }
}
