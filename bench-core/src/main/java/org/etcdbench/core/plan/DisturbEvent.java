package org.etcdbench.core.plan;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.primitives.Longs;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.etcdbench.core.scenario.Durations;
import org.jspecify.annotations.Nullable;

/**
 * A scheduled action on a cluster under load.
 *
 * @param who a member name, several such as {@code m1+m2} for a partition, {@link #LEADER} or
 *     {@link #FOLLOWER}; empty for the action's default target
 * @param version the etcd version of an upgrade; empty for other actions
 * @param length how long a stall lasts; null for other actions
 * @param revisions how far behind a lagging watch starts; null for other actions
 */
public record DisturbEvent(
    Action action,
    String who,
    String version,
    When when,
    @Nullable Duration length,
    @Nullable Long revisions) {
  /** Selects the current leader. */
  public static final String LEADER = "leader";

  /** Selects any follower. */
  public static final String FOLLOWER = "follower";

  /** The learner that joined first. */
  public static final String LEARNER = "learner";

  /** The default delay between events, long enough to observe the previous one's effect. */
  static final Duration DEFAULT_DELAY = Duration.ofSeconds(20);

  /** Starting and ending a stall takes several milliseconds. */
  private static final Duration MIN_STALL = Duration.ofMillis(100);

  private static final Duration MAX_STALL = Duration.ofMinutes(10);

  /** This many take a minute or two to write, and over 1 GB of the member's memory to read. */
  private static final long MAX_REVISIONS = 1_000_000;

  private static final Pattern VERSION = Pattern.compile("v?\\d+(\\.\\d+){1,2}");
  private static final Pattern NAME =
      Pattern.compile("[a-z0-9][a-z0-9._-]*(\\+[a-z0-9][a-z0-9._-]*)*");

  public DisturbEvent {
    Objects.requireNonNull(action, "action is null");
    Objects.requireNonNull(who, "who is null");
    Objects.requireNonNull(version, "version is null");
    Objects.requireNonNull(when, "when is null");
    checkArgument(
        (action == Action.STALL) == (length != null),
        "length must be set for a stall, and only for that");
    checkArgument(
        (action == Action.LAGGING_WATCH) == (revisions != null),
        "revisions must be set for a lagging watch, and only for that");
  }

  /**
   * Parses an event such as {@code kill-leader@2m}, {@code add-member@30s}, {@code
   * promote@caught-up}, {@code restart-m2@+10s}, {@code stall-leader=5s} or {@code
   * upgrade=3.5.16@1m}.
   *
   * @throws IllegalArgumentException if the text is invalid
   */
  public static DisturbEvent parse(String text) {
    String plain = text.strip().toLowerCase(Locale.ROOT);
    int at = plain.lastIndexOf('@');
    String what = (at < 0 ? plain : plain.substring(0, at)).strip();
    When when =
        at < 0 ? new When.After(DEFAULT_DELAY) : when(text, plain.substring(at + 1).strip());
    int equals = what.indexOf('=');
    String value = equals < 0 ? "" : what.substring(equals + 1).strip();
    String verb = (equals < 0 ? what : what.substring(0, equals)).strip();
    Action action = Action.byPrefix(verb).orElseThrow(() -> unknown(text));
    String who = verb.equals(action.label()) ? "" : verb.substring(action.label().length() + 1);
    Duration length = action == Action.STALL ? parseLength(text, value) : null;
    Long revisions =
        action == Action.LAGGING_WATCH ? Long.valueOf(parseRevisions(text, value)) : null;
    String version = length == null && revisions == null ? value : "";
    check(text, action, who, version);
    return new DisturbEvent(
        action,
        "member".equals(who) ? "" : who,
        version.replaceFirst("^v", ""),
        when,
        length,
        revisions);
  }

  private static Duration parseLength(String text, String value) {
    try {
      Duration length = Durations.parse(value);
      checkArgument(length.compareTo(MIN_STALL) >= 0 && length.compareTo(MAX_STALL) <= 0);
      return length;
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "event '%s': a stall needs a duration from %s to %s, like stall-leader=5s@20s"
              .formatted(text, Durations.format(MIN_STALL), Durations.format(MAX_STALL)),
          e);
    }
  }

  private static long parseRevisions(String text, String value) {
    Long revisions = Longs.tryParse(value.replace("_", ""));
    checkArgument(
        revisions != null && revisions >= 1 && revisions <= MAX_REVISIONS,
        "event '%s': a lagging watch needs a number of revisions from 1 to %s, like lagging-watch=100000@20s",
        text,
        MAX_REVISIONS);
    return revisions;
  }

  private static void check(String text, Action action, String who, String version) {
    if (who.contains("+") && action != Action.CUT_OFF) {
      throw new IllegalArgumentException(
          "event '" + text + "': only cut-off accepts multiple members");
    }
    if (!who.isEmpty() && !action.targetsMember()) {
      throw new IllegalArgumentException(
          "event '" + text + "': " + action.label() + " does not accept a member name");
    }
    if (!who.isEmpty() && !NAME.matcher(who).matches()) {
      throw new IllegalArgumentException("event '" + text + "': invalid member name '" + who + "'");
    }
    if (action == Action.UPGRADE && !VERSION.matcher(version).matches()) {
      throw new IllegalArgumentException(
          "event '" + text + "': an upgrade needs a version, like upgrade=3.5.16@1m");
    }
    if (action != Action.UPGRADE && !version.isEmpty()) {
      throw new IllegalArgumentException(
          "event '"
              + text
              + "': only upgrade, stall and lagging-watch accept a value, as in upgrade=3.5.16@1m");
    }
  }

  private static When when(String text, String when) {
    if (when.equals(When.CaughtUp.LABEL)) {
      return new When.CaughtUp();
    }
    try {
      return when.startsWith("+")
          ? new When.After(Durations.parse(when.substring(1)))
          : new When.At(Durations.parse(when));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "event '"
              + text
              + "': @ must be followed by a time since the start (30s, 2m), a delay after the previous event (+10s), or caught-up",
          e);
    }
  }

  private static IllegalArgumentException unknown(String text) {
    return new IllegalArgumentException(
        "event '"
            + text
            + "': unknown action; use one of "
            + Arrays.stream(Action.values()).map(Action::label).collect(Collectors.joining(", "))
            + "; a member and a time may follow the action, as in kill-leader@2m");
  }

  /** Returns the named target members, if any. */
  public List<String> members() {
    return who.isEmpty() ? List.of() : List.of(who.split("\\+", -1));
  }

  /** Returns the event's text without its time. */
  public String label() {
    return action.label()
        + (who.isEmpty() ? "" : "-" + who)
        + (version.isEmpty() ? "" : "=" + version)
        + (length == null ? "" : "=" + Durations.format(length))
        + (revisions == null ? "" : "=" + revisions);
  }

  /** Returns the full text, in the format of {@link #parse}. */
  public String text() {
    return label() + "@" + when.label();
  }
}
