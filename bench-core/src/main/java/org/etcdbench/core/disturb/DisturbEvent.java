package org.etcdbench.core.disturb;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.etcdbench.core.scenario.Durations;

/**
 * Something that is to be done to a cluster under load.
 *
 * @param action what
 * @param who to a member of this name, to several as {@code m1+m2} where they are cut off, to the
 *     {@link #LEADER} or a {@link #FOLLOWER}; empty for whom the action is made for
 * @param version of etcd, for an upgrade; empty for all else
 * @param when it is to be done
 */
public record DisturbEvent(Action action, String who, String version, When when) {
  /** Whoever leads. */
  public static final String LEADER = "leader";

  /** Somebody who does not. */
  public static final String FOLLOWER = "follower";

  /** The learner that joined first. */
  public static final String LEARNER = "learner";

  /** Long enough to see what the step before did. */
  static final Duration USUAL_PAUSE = Duration.ofSeconds(20);

  private static final Pattern VERSION = Pattern.compile("v?\\d+(\\.\\d+){1,2}");
  private static final Pattern NAME =
      Pattern.compile("[a-z0-9][a-z0-9._-]*(\\+[a-z0-9][a-z0-9._-]*)*");

  public DisturbEvent {
    Objects.requireNonNull(action, "action is null");
    Objects.requireNonNull(who, "who is null");
    Objects.requireNonNull(version, "version is null");
    Objects.requireNonNull(when, "when is null");
  }

  /**
   * Reads an event: what, to whom, and when, as in {@code kill-leader@2m}, {@code add-member@30s},
   * {@code promote@caught-up}, {@code restart-m2@+10s} or {@code upgrade=3.5.16@1m}.
   *
   * @throws IllegalArgumentException saying what would be right, if it is none
   */
  public static DisturbEvent parse(String text) {
    String plain = text.strip().toLowerCase(Locale.ROOT);
    int at = plain.lastIndexOf('@');
    String what = (at < 0 ? plain : plain.substring(0, at)).strip();
    When when = at < 0 ? new When.After(USUAL_PAUSE) : when(text, plain.substring(at + 1).strip());
    int equals = what.indexOf('=');
    String version = equals < 0 ? "" : what.substring(equals + 1).strip();
    String verb = (equals < 0 ? what : what.substring(0, equals)).strip();
    Action action = Action.beginning(verb).orElseThrow(() -> unknown(text));
    String who = verb.equals(action.label()) ? "" : verb.substring(action.label().length() + 1);
    check(text, action, who, version);
    return new DisturbEvent(
        action, "member".equals(who) ? "" : who, version.replaceFirst("^v", ""), when);
  }

  private static void check(String text, Action action, String who, String version) {
    if (who.contains("+") && action != Action.CUT_OFF) {
      throw new IllegalArgumentException(
          "event '" + text + "': only cut-off accepts multiple members");
    }
    if (!who.isEmpty() && !action.ofOne()) {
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
          "event '" + text + "': only upgrade accepts a version, as in upgrade=3.5.16@1m");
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

  /** Their names, if any are given. */
  public List<String> members() {
    return who.isEmpty() ? List.of() : List.of(who.split("\\+", -1));
  }

  /** What is to be done, without when. */
  public String label() {
    return action.label()
        + (who.isEmpty() ? "" : "-" + who)
        + (version.isEmpty() ? "" : "=" + version);
  }

  /** All of it; {@link #parse} reads it back. */
  public String text() {
    return label() + "@" + when.label();
  }
}
