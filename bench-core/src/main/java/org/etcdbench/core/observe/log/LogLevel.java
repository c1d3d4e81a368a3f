package org.etcdbench.core.observe.log;

/** The level of a log line, in ascending order. */
public enum LogLevel {
  INFO,
  /** etcd's text logger leaves the level to the journal, whose short formats do not print it. */
  UNKNOWN,
  WARNING,
  ERROR,
  FATAL;

  /** Reads the names of zap, logrus and klog. */
  public static LogLevel named(String name) {
    return switch (name) {
      case "info", "debug", "trace", "INFO", "I" -> INFO;
      case "warn", "warning", "WARN", "W" -> WARNING;
      case "error", "ERROR", "ERRO", "E" -> ERROR;
      case "dpanic", "panic", "fatal", "FATAL", "FATA", "F" -> FATAL;
      default -> UNKNOWN;
    };
  }

  public boolean isAtLeast(LogLevel other) {
    return compareTo(other) >= 0;
  }
}
