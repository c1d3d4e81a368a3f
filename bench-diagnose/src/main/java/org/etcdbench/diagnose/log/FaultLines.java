package org.etcdbench.diagnose.log;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogLevel;
import org.etcdbench.core.observe.log.LogLine;
import org.etcdbench.core.observe.log.LogMessage;
import org.etcdbench.core.observe.log.LogQuotes;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.KnownSymptoms;
import org.etcdbench.diagnose.fault.Symptom;

/** Tells which fault, if any, one log entry reports. */
final class FaultLines {
  private static final Symptom PEER_TLS = Symptom.of(Fault.PEER_TLS);

  private static final List<String> PEER_FIELDS =
      List.of("remote-peer-id", "peer-id", "removed-remote-peer-id", "remote-member-id");

  private static final Pattern PEER =
      Pattern.compile(
          "(?:peer[ \\[]|remote\\[|member |message to |to: |dial |read |write )([0-9a-f]{8,16})\\b");

  /** The text logs of 3.3 and 3.4 quote the request before its error. */
  private static final String FAILED_APPLY = "failed to apply request";

  private FaultLines() {}

  /** Whether the process ends after this entry. */
  static boolean isFatal(LogEntry entry) {
    return entry.level() == LogLevel.FATAL || LogMessage.EXITS.begins(entry.message());
  }

  static Optional<Symptom> of(LogEntry entry) {
    String message = entry.message();
    if (entry.level() == LogLevel.INFO && !LogMessage.SERIOUS_INFO.begins(message)) {
      return Optional.empty();
    }
    String error = entry.error();
    if (isFatal(entry)) {
      return Optional.of(KnownSymptoms.inFatal(message + ": " + error));
    }
    if ((error.isEmpty() && LogLine.kindOf(message).isPresent())
        || isHarmless(message)
        || closesTls(entry)) {
      return Optional.empty();
    }
    return KnownSymptoms.in(withoutKeys(message) + ": " + error + " " + entry.text("alarm"))
        .map(
            found ->
                found.fault() == Fault.TLS_REJECTED && !peer(entry).isEmpty() ? PEER_TLS : found);
  }

  /** The error of an entry, with its message unless that only wraps the error. */
  static String cause(LogEntry entry) {
    boolean wrapped = !entry.error().isEmpty() && LogMessage.WRAPS_ERROR.begins(entry.message());
    return wrapped ? LogQuotes.shareable(entry.error()) : LogTexts.withError(entry);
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

  static String withoutKeys(String message) {
    return message.startsWith(FAILED_APPLY)
        ? message.substring(Math.max(0, message.lastIndexOf("err is ")))
        : message;
  }

  /** The ID of the peer that an entry is about; empty if it names none. */
  static String peer(LogEntry entry) {
    for (String field : PEER_FIELDS) {
      if (!entry.text(field).isEmpty()) {
        return LogQuotes.printable(entry.text(field));
      }
    }
    Matcher text = PEER.matcher(entry.message());
    return text.find() ? text.group(1) : "";
  }
}
