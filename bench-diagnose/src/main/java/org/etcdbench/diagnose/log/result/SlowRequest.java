package org.etcdbench.diagnose.log.result;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One slow request, merged from its "apply request took too long", trace and "request stats" lines.
 * Fields missing from the log are null.
 *
 * @param prefix the group of its key, such as {@code /registry/pods/}
 * @param at when it ended
 * @param keys the keys that it returned, or else counted or deleted
 * @param bytes the size of its response plus the values that it wrote
 * @param client the address that sent it, without the port
 */
public record SlowRequest(
    String member,
    LoggedRequest request,
    String prefix,
    Cost cost,
    @Nullable Instant at,
    @Nullable Duration took,
    @Nullable Long keys,
    @Nullable Long bytes,
    @Nullable String client,
    @Nullable String error) {

  /** Whether a request was slow because of its own work. */
  public enum Cost {
    /** The request's size explains its duration. */
    EXPENSIVE,
    /** The request was small, or spent most of its time waiting. */
    WAITING,
    /** The log does not show how much work the request required. */
    UNCLEAR;

    /** Returns the name used in tables and JSON. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns the duration, or zero if the log line was truncated before it. */
  public Duration tookOrZero() {
    return took == null ? Duration.ZERO : took;
  }
}
