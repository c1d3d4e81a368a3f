package org.etcdbench.diagnose.log;

import com.google.common.base.Ascii;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.etcdbench.core.access.Secrets;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogQuotes;
import org.etcdbench.core.util.KeyNames;
import org.etcdbench.diagnose.log.result.LoggedRequest;
import org.jspecify.annotations.Nullable;

/** Turns text from a log into the short, printable names of an analysis. */
final class LogTexts {
  /** A long field, such as a request, must not displace the IDs and figures after it. */
  private static final int MAX_FIELD_CHARS = 80;

  private static final Pattern KUBERNETES = Pattern.compile("/" + KeyNames.KUBERNETES_ROOT + "/");

  private static final Pattern NUMBER = Pattern.compile("\\b[0-9a-f]{12,16}\\b|\\d[\\d.]*");

  private static final Set<String> NOT_QUOTED =
      Set.of(
          "level",
          "ts",
          "caller",
          "logger",
          "msg",
          "error",
          "stacktrace",
          "round-tripper-name",
          "package",
          "panic");

  /** The fields that hold one key, or the name of one of etcd's users. */
  private static final Set<String> NAMING = Set.of("key", "range-end", "user", "user-name");

  private LogTexts() {}

  static String withError(LogEntry entry) {
    String error = entry.error();
    return LogQuotes.shareable(entry.message() + (error.isEmpty() ? "" : ": " + error));
  }

  /** The message of an entry with its error and its other fields. */
  static String inFull(LogEntry entry) {
    StringBuilder text = new StringBuilder(withError(entry));
    new TreeMap<>(entry.fields())
        .forEach(
            (name, value) -> {
              if (!NOT_QUOTED.contains(name) && !value.isEmpty() && !Secrets.isSecret(name)) {
                String field =
                    LogQuotes.shareable(
                        name + "=" + (NAMING.contains(name) ? KeyNames.shortened(value) : value));
                text.append(' ')
                    .append(Ascii.truncate(field, name.length() + 1 + MAX_FIELD_CHARS, "..."));
              }
            });
    return text.toString();
  }

  /** A message with {@code N} for its numbers and member IDs, so that repetitions are equal. */
  static String generalized(String message) {
    return NUMBER.matcher(LogQuotes.printable(message)).replaceAll("N");
  }

  /** The resource of a Kubernetes key; the first two directories of any other key. */
  static String prefix(LoggedRequest request) {
    String key = request.key();
    if (request.type() == LoggedRequest.Type.OTHER) {
      return key.isEmpty() ? "(unknown request)" : "(" + key + ")";
    }
    int first = key.indexOf('/', 1);
    if (first < 0) {
      return withoutDirectory(request);
    }
    int second = key.indexOf('/', first + 1);
    if (!KUBERNETES.matcher(key).lookingAt()) {
      return key.substring(0, (second < 0 ? first : second) + 1);
    }
    if (second < 0) {
      return key;
    }
    // custom resources are below their API group, and services have two directories
    String resource = key.substring(first + 1, second);
    int third =
        resource.contains(".") || resource.equals("services") ? key.indexOf('/', second + 1) : -1;
    return key.substring(0, Math.max(second, third) + 1);
  }

  /** Keys such as {@code user:17} or {@code job-42} share their leading word. */
  private static String withoutDirectory(LoggedRequest request) {
    String key = request.key();
    if (request.type().scans() && (key.equals("\\000") || key.equals("\\x00"))) {
      return "(all keys)";
    }
    int end = key.startsWith("/") ? 1 : 0;
    while (end < key.length() && (Character.isLetter(key.charAt(end)) || key.charAt(end) == '_')) {
      end++;
    }
    return end == 0 ? "(no prefix)" : key.substring(0, end);
  }

  /** An address without its port. */
  static @Nullable String client(String remote) {
    int port = remote.lastIndexOf(':');
    return port <= 0 ? null : LogQuotes.printable(remote.substring(0, port));
  }
}
