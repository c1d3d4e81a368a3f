package org.etcdbench.diagnose.log;

import java.util.Objects;
import java.util.Set;
import org.etcdbench.core.observe.log.LogEntry;
import org.etcdbench.core.observe.log.LogQuotes;
import org.etcdbench.diagnose.log.result.LoggedRequest;
import org.jspecify.annotations.Nullable;

/**
 * Reads a request in protobuf's text format, as in {@code txn:<compare:<...>
 * success:<request_put:<key:"a" value_size:471 >>>}. Spacing and brackets depend on the release.
 */
final class RequestText {
  /** Header fields that precede the actual request. */
  private static final Set<String> HEADER = Set.of("header", "ID", "username", "auth_revision");

  private final String text;
  private String call;
  private @Nullable String key;
  private boolean ranged;
  private boolean paged;
  private LoggedRequest.Type scan = LoggedRequest.Type.LIST;
  private int writes;
  private long valueBytes;
  private int at;

  private RequestText(String text, String call) {
    this.text = text;
    this.call = call;
  }

  /** The request of an "apply request took too long" or "request stats" entry. */
  static LoggedRequest of(LogEntry entry) {
    String method = entry.text("response type");
    String prefix = entry.text("prefix");
    String call =
        prefix.contains("range")
            ? "range"
            : prefix.contains("txn") ? "txn" : name(method.substring(method.lastIndexOf('/') + 1));
    RequestText request =
        new RequestText(entry.text(method.isEmpty() ? "request" : "request content"), call);
    request.read();
    return request.request();
  }

  /** Both {@code LeaseGrant} and {@code lease_grant} become {@code lease grant}. */
  private static String name(String call) {
    StringBuilder name = new StringBuilder();
    for (int i = 0; i < Math.min(call.length(), LogQuotes.MAX_CHARS); i++) {
      char c = call.charAt(i);
      name.append(i > 0 && Character.isUpperCase(c) ? " " : "")
          .append(c == '_' ? ' ' : Character.toLowerCase(c));
    }
    return name.toString().equals("compact") ? "compaction" : LogQuotes.printable(name.toString());
  }

  private void read() {
    while (at < text.length()) {
      int from = at;
      while (at < text.length()
          && (Character.isLetter(text.charAt(at)) || text.charAt(at) == '_')) {
        at++;
      }
      if (at > from && text.startsWith(":", at)) {
        String field = text.substring(from, at++);
        if (field.equals("failure")) {
          return;
        }
        take(field);
      } else if (at == from) {
        at = text.charAt(at) == '"' ? closingQuote() + 1 : at + 1;
      }
    }
  }

  private int closingQuote() {
    int end = at + 1;
    while (end < text.length() && text.charAt(end) != '"') {
      end += text.charAt(end) == '\\' ? 2 : 1;
    }
    return Math.min(end, text.length());
  }

  private void take(String field) {
    if (call.isEmpty() && !HEADER.contains(field)) {
      call = name(field);
    }
    switch (field) {
      case "key" -> {
        if (key == null && text.startsWith("\"", at)) {
          key = LogQuotes.printable(text.substring(at + 1, closingQuote()));
        }
      }
      case "range_end" -> ranged = true;
      case "limit" -> paged = true;
      case "count_only" -> scan = LoggedRequest.Type.COUNT;
      case "keys_only" -> scan = scan == LoggedRequest.Type.COUNT ? scan : LoggedRequest.Type.KEYS;
      case "request_put", "request_delete_range" -> writes++;
      case "value_size" ->
          valueBytes += Objects.requireNonNullElse(LogEntry.numberAt(text, at), 0L);
      default -> {}
    }
  }

  private LoggedRequest request() {
    LoggedRequest.Type read = ranged ? scan : LoggedRequest.Type.GET;
    LoggedRequest.Type type =
        switch (call) {
          case "range", "range stream" -> key == null ? LoggedRequest.Type.OTHER : read;
          case "txn" ->
              writes > 0 ? LoggedRequest.Type.TXN : key == null ? LoggedRequest.Type.OTHER : read;
          case "put" -> LoggedRequest.Type.PUT;
          case "delete range" ->
              ranged ? LoggedRequest.Type.DELETE_RANGE : LoggedRequest.Type.DELETE;
          default -> LoggedRequest.Type.OTHER;
        };
    String named = type == LoggedRequest.Type.OTHER ? call : Objects.requireNonNullElse(key, "");
    return new LoggedRequest(
        type, named, paged, type == LoggedRequest.Type.PUT ? 1 : writes, valueBytes);
  }
}
