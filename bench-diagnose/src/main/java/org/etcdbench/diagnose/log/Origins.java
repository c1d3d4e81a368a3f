package org.etcdbench.diagnose.log;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogLine;
import org.etcdbench.core.result.LogEvents;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.KnownSymptoms;

/** Tells the lines of the etcd server from those of its clients and of other programs. */
final class Origins {
  private static final Pattern SERVER_ERROR =
      Pattern.compile("(?<!\\|)[ \"](etcdserver: [a-zA-Z :]{1,100})");

  /** The journal's names of programs that run etcd. */
  private static final Set<String> EMBEDDING_PROGRAMS = Set.of("k0s", "k3s", "rke2");

  private Origins() {}

  /** The error from etcd that a client logged; empty for other lines. */
  static String clientError(Optional<LogEntry> entry, String line) {
    if (entry.isPresent() && isClient(entry.get())) {
      return entry.get().text("error");
    }
    Matcher error = SERVER_ERROR.matcher(line);
    return line.contains("etcdserver: ") && error.find() ? error.group(1).strip() : "";
  }

  /**
   * A journal may also have the crashes of programs that do not contain etcd.
   *
   * @param programs the programs that have logged etcd's lines on this host or pod
   */
  static boolean isEtcdCrash(LogEntry crash, Envelope envelope, Set<String> programs) {
    return namesEtcd(envelope)
        || CrashLines.namesEtcd(crash)
        || programs.contains(envelope.program())
        || (!programs.isEmpty() && envelope.program().isEmpty())
        || (isTypical(crash.message()) && (envelope.program().isEmpty() || embedsEtcd(envelope)));
  }

  private static boolean isTypical(String crash) {
    Fault fault = KnownSymptoms.inFatal(crash).fault();
    return fault == Fault.DAMAGED_DATA
        || fault == Fault.VERSION_MISMATCH
        || crash.contains(": -experimental-");
  }

  static boolean embedsEtcd(Envelope envelope) {
    return EMBEDDING_PROGRAMS.contains(envelope.program());
  }

  static boolean isClient(LogEntry entry) {
    return entry.text("logger").startsWith("etcd-client")
        || entry.text("caller").contains("retry_interceptor.go");
  }

  static boolean namesEtcd(Envelope envelope) {
    return envelope.program().equals("etcd") || envelope.program().endsWith("/etcd");
  }

  static boolean isEtcd(LogEntry entry, Envelope envelope, boolean afterEtcdLines) {
    String caller = entry.text("caller");
    String logger = entry.text("logger");

    if (isClient(entry)) {
      return false;
    }
    return (afterEtcdLines && caller.contains(".go:"))
        || namesEtcd(envelope)
        || logger.equals("raft")
        || logger.equals(TextEntries.LOGGER)
        || LogSigns.SERVER_FILES.contains(caller.substring(0, Math.max(0, caller.indexOf(':'))))
        || LogSigns.SERVER_PACKAGES.contains(caller.substring(0, Math.max(0, caller.indexOf('/'))))
        || CrashLines.isOwnFrame(entry.text("stacktrace"))
        || LogLine.kindOf(entry.message())
            .filter(kind -> kind != LogEvents.Kind.LEADER_LOST)
            .isPresent();
  }

  /** Whether only the server writes such an entry. Other programs use its text logger too. */
  static boolean provesServer(LogEntry entry) {
    String name = entry.fields().get("package");
    return name == null || name.equals("raft") || LogSigns.SERVER_PACKAGES.contains(name);
  }
}
