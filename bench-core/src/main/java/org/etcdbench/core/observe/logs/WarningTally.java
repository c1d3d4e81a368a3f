package org.etcdbench.core.observe.logs;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.etcdbench.core.result.log.LogAnalysis.Warning;

/** Counts the warnings and errors that no rule explains. */
final class WarningTally {
  private static final int MAX_WARNINGS = 1000;
  private static final int REPORTED_WARNINGS = 100;

  /** A message that is repeated more often than restarts explain is no longer routine. */
  private static final int MAX_ROUTINE_LINES = 100;

  private static final Set<String> ERROR_LEVELS = Set.of("error", "dpanic", "panic", "fatal");
  private static final Pattern TROUBLE =
      Pattern.compile("\\b(?:error|failed|cannot|lost|rejected|timed out|panic)\\b");

  /**
   * What healthy members log when they start, when a peer restarts, or when a client disconnects.
   */
  private static final List<String> ROUTINE =
      List.of(
          "simple token is not cryptographically signed",
          "Running http and grpc server on single port",
          "unrecognized environment variable",
          "it isn't recommended to use default name",
          "check file permission",
          "forgot to set Type=notify",
          "Failed to detect storage schema version",
          "failed to update storage version: cannot detect storage schema version",
          "TCP streaming connection with",
          "became inactive",
          "failed to find remote peer in cluster",
          "failed to find member ",
          "failed to find local node",
          "connect: connection refused",
          "use of closed network connection",
          " on stream M",
          "from gRPC stream",
          "to gRPC stream");

  private final Map<String, Warning> warnings = new HashMap<>();

  /**
   * Counts the entry if it is a warning or an error.
   *
   * @param stopping whether its member was told to stop
   */
  void take(LogEntry entry, boolean stopping) {
    boolean error = ERROR_LEVELS.contains(entry.text("level"));
    if (!error && !isWarning(entry)) {
      return;
    }
    String message = LogTexts.generalized(LogTexts.withError(entry));
    Warning known = warnings.get(message);
    // Reserve capacity for errors, because a crashed member's last line matters most.
    if (known == null && warnings.size() >= (error ? 2 : 1) * MAX_WARNINGS) {
      return;
    }
    long count = known == null ? 1 : known.count() + 1;
    boolean routine =
        count <= MAX_ROUTINE_LINES
            && (known == null || known.routine())
            && (stopping
                || FaultLines.closesTls(entry)
                || ROUTINE.stream().anyMatch(message::contains));
    warnings.put(
        message,
        known == null
            ? new Warning(message, error, count, LogTexts.excerpt(LogTexts.inFull(entry)), routine)
            : new Warning(message, known.error() || error, count, known.example(), routine));
  }

  /** etcd's text logger leaves the level to the journal, whose short formats do not print it. */
  private static boolean isWarning(LogEntry entry) {
    String level = entry.text("level");
    return level.isEmpty() ? TROUBLE.matcher(entry.message()).find() : level.equals("warn");
  }

  /** The most frequent ones; errors first, and routine ones last. */
  List<Warning> finish() {
    return warnings.values().stream()
        .sorted(
            Comparator.comparing((Warning one) -> !one.routine())
                .thenComparing(Warning::error)
                .thenComparingLong(Warning::count)
                .reversed()
                .thenComparing(Warning::message))
        .limit(REPORTED_WARNINGS)
        .toList();
  }
}
