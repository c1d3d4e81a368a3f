package org.etcdbench.core.observe.logs;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.diagnosis.internal.Fault;

/** Tells which fault, if any, one log entry reports. */
final class FaultLines {
  private static final Set<String> FATAL_LEVELS = Set.of("dpanic", "panic", "fatal");

  /** Messages that etcd logs at the info level, at least in some versions. */
  private static final List<String> SERIOUS_INFO =
      List.of("rejected conn", "db file is flocked", "Accept error");

  private static final List<String> PEER_FIELDS =
      List.of("remote-peer-id", "peer-id", "removed-remote-peer-id", "remote-member-id");

  private static final Pattern PEER =
      Pattern.compile(
          "(?:peer[ \\[]|remote\\[|member |message to |to: |dial |read |write )([0-9a-f]{8,16})\\b");

  /** The text logs of 3.3 and 3.4 quote the request before its error. */
  private static final String FAILED_APPLY = "failed to apply request";

  private FaultLines() {}

  /** Whether the process ends after this entry. etcd logs invalid flags at a lower level. */
  static boolean isFatal(LogEntry entry) {
    return FATAL_LEVELS.contains(entry.text("level"))
        || entry.message().startsWith("failed to verify flags")
        || entry.message().startsWith("error verifying flags");
  }

  static Optional<Fault> of(LogEntry entry) {
    String message = entry.message();
    String level = entry.text("level");
    if ((level.equals("info") || level.equals("debug")) && !startsWithAny(message, SERIOUS_INFO)) {
      return Optional.empty();
    }
    String error = entry.text("error");
    if (isFatal(entry)) {
      return Fault.reportedBy(message + ": " + error)
          // TLS ends a process only if a certificate or key cannot be loaded
          .map(found -> found == Fault.TLS_REJECTED ? Fault.BAD_CONFIGURATION : found)
          .or(() -> Optional.of(Fault.CRASH));
    }
    if ((error.isEmpty() && LogLine.kindOf(message).isPresent())
        || isHarmless(message)
        || closesTls(entry)) {
      return Optional.empty();
    }
    return Fault.reportedBy(withoutKeys(message) + ": " + error + " " + entry.text("alarm"))
        .map(
            found ->
                found == Fault.TLS_REJECTED && !peer(entry).isEmpty() ? Fault.PEER_TLS : found);
  }

  static boolean startsWithAny(String message, List<String> beginnings) {
    for (String beginning : beginnings) {
      if (message.startsWith(beginning)) {
        return true;
      }
    }
    return false;
  }

  /** Messages that have the phrase of a fault without reporting one. */
  private static boolean isHarmless(String message) {
    return message.contains("disarmed")
        || message.contains("excluded")
        // a client that cancels a download is not a follower
        || message.endsWith("to writer")
        // these quote a key or a setting, and the journal does not show their level
        || message.startsWith("trace[")
        || message.contains("environment variable");
  }

  /** Go reports these errors when a TLS connection is closed, as in any restart. */
  static boolean closesTls(LogEntry entry) {
    String text = entry.text("error").isEmpty() ? entry.message() : entry.text("error");
    return text.contains("tls: use of closed connection")
        || text.contains("tls: failed to send closeNotify");
  }

  private static String withoutKeys(String message) {
    return message.startsWith(FAILED_APPLY)
        ? message.substring(Math.max(0, message.lastIndexOf("err is ")))
        : message;
  }

  /** The ID of the peer that an entry is about; empty if it names none. */
  static String peer(LogEntry entry) {
    for (String field : PEER_FIELDS) {
      if (!entry.text(field).isEmpty()) {
        return LogTexts.printable(entry.text(field));
      }
    }
    Matcher text = PEER.matcher(entry.message());
    return text.find() ? text.group(1) : "";
  }
}
