package org.etcdbench.core.result;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.core.util.Require;
import org.jspecify.annotations.Nullable;

/**
 * The log events of a managed member during the measured part of a run.
 *
 * @param lines total number of lines logged
 * @param failure why the log could not be read; null on success
 * @param events events that explain slowness, grouped by kind
 */
public record MemberEvents(
    String member, long lines, @Nullable String failure, List<LogEvents> events) {

  public MemberEvents {
    Objects.requireNonNull(member, "member is null");
    Require.atLeast("lines", lines, 0);
    events = List.copyOf(events);
  }

  /** The events of a kind; empty if there were none. */
  public Optional<LogEvents> of(LogEvents.Kind kind) {
    return events.stream().filter(event -> event.kind() == kind).findFirst();
  }
}
