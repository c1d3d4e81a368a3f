package org.etcdbench.diagnose.log;

import com.google.common.collect.Comparators;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogLevel;
import org.etcdbench.core.observe.log.LogQuotes;
import org.etcdbench.diagnose.log.result.LogAnalysis;

/** Counts the warnings and errors that report no known fault, for all members. */
final class WarningTally {
  /** The limit for routine messages. Each higher level has room for this many more. */
  private static final int MAX_MESSAGES = 1000;

  private static final int REPORTED_MESSAGES = 100;

  /** A routine message with more lines than this is shown, although it is not significant. */
  private static final int MAX_ROUTINE_LINES = 100;

  private static final Pattern FAILURE =
      Pattern.compile("(?i)\\b(?:fail|error|cannot|unable|reject|timed out)");

  /** The lines that differ only in their numbers. */
  static final class Message {
    private final String text;
    private final String example;
    private final boolean failure;
    private final boolean foreign;
    private LogLevel level = LogLevel.WARNING;
    private long lines;
    private boolean unexplained;
    private boolean significant;

    private Message(String text, LogEntry first) {
      this.text = text;
      this.example = LogQuotes.excerpt(LogTexts.inFull(first));
      this.failure = !first.error().isEmpty() || FAILURE.matcher(text).find();
      this.foreign = first.foreign();
    }

    /** Whether it says that something failed. */
    boolean isFailure() {
      return failure;
    }

    /** Whether another program than etcd logged it. */
    boolean isForeign() {
      return foreign;
    }

    /**
     * Records that some of its lines have no harmless explanation.
     *
     * @param repeated whether one member has several such lines
     */
    void markUnexplained(boolean repeated) {
      unexplained = true;
      significant |= repeated || isError();
    }

    private boolean isError() {
      return level.isAtLeast(LogLevel.ERROR);
    }

    private boolean isUnusual() {
      return unexplained || lines > MAX_ROUTINE_LINES;
    }
  }

  private final Map<String, Message> messages = new HashMap<>();

  /** The generalized texts of short lines. Most warnings repeat exactly, and patterns are slow. */
  private final Map<List<String>, String> recent = new HashMap<>();

  /** Counts a line, and returns its message; empty if there is no room for another. */
  Optional<Message> count(LogEntry entry, boolean routine) {
    String text = generalized(entry);
    if (!messages.containsKey(text) && messages.size() >= limit(entry.level(), routine)) {
      return Optional.empty();
    }
    Message message = messages.computeIfAbsent(text, first -> new Message(text, entry));
    message.lines++;
    message.level = Comparators.max(message.level, entry.level());
    return Optional.of(message);
  }

  private String generalized(LogEntry entry) {
    if (entry.message().length() + entry.error().length() > LogQuotes.MAX_CHARS) {
      return LogTexts.generalized(LogTexts.withError(entry));
    }
    if (recent.size() == MAX_MESSAGES) {
      recent.clear();
    }
    return recent.computeIfAbsent(
        List.of(entry.message(), entry.error()),
        first -> LogTexts.generalized(LogTexts.withError(entry)));
  }

  private static int limit(LogLevel level, boolean routine) {
    return MAX_MESSAGES * (routine ? 1 : level.isAtLeast(LogLevel.ERROR) ? 3 : 2);
  }

  /**
   * The most significant ones first, by their level and then their count, and routine ones last.
   */
  List<LogAnalysis.Warning> finish() {
    return messages.values().stream()
        .sorted(
            Comparator.comparing((Message one) -> one.significant)
                .thenComparing(Message::isUnusual)
                .thenComparing(one -> one.level)
                .thenComparingLong(one -> one.lines)
                .reversed()
                .thenComparing(one -> one.text))
        .limit(REPORTED_MESSAGES)
        .map(
            one ->
                new LogAnalysis.Warning(
                    one.text,
                    one.isError(),
                    one.lines,
                    one.example,
                    !one.isUnusual(),
                    one.significant))
        .toList();
  }
}
