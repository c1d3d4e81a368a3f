package org.etcdbench.diagnose.evidence;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.core.util.Units;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.Signal;
import org.etcdbench.diagnose.rules.Source;

/** The failures of one kind of command in a transcript, until a success ends them. */
final class CommandFailure {
  /** A performance check has three limits. */
  private static final int MAX_ERRORS = 3;

  /** A longer error is quoted only in the evidence. */
  private static final int MAX_TITLE_CHARS = 50;

  private static final int MAX_SUCCESSES = 100;

  private final String file;
  private final CommandKind kind;
  private final Set<String> errors = new LinkedHashSet<>();
  private final Destination destination;
  private final Set<Destination> successes = new HashSet<>();
  private long count;

  CommandFailure(String file, CommandKind kind, Destination destination) {
    this.destination = destination;
    this.file = file;
    this.kind = kind;
  }

  /** Adds an error, which must be printable and free of secrets. */
  void add(String error) {
    count++;
    successes.clear();
    if (errors.size() < MAX_ERRORS) {
      errors.add(error);
    }
  }

  /** Records that a later command of its kind has succeeded, in any cluster. */
  void succeeded(Destination at) {
    if (successes.size() < MAX_SUCCESSES) {
      successes.add(at);
    }
  }

  /** The IDs and addresses of its cluster. */
  Set<String> identifiers() {
    return destination.cluster().identifiers();
  }

  Problem problem() {
    // a member list after the success may have shown which cluster that was
    boolean over = successes.stream().anyMatch(destination::isReachedBy);
    // a check prints a line for each limit that it missed
    long times = kind == CommandKind.CHECK ? 1 : count;
    String sentence =
        "In %s, %s failed%s with %s. %s"
            .formatted(
                file,
                kind.noun(),
                times == 1 ? "" : times == 2 ? " twice" : " " + Units.count(times, "time"),
                errors.stream().collect(Collectors.joining("\", \"", "\"", "\"")),
                over
                    ? "Later output shows that this has ended."
                    : "No later command of that kind succeeded in the same cluster.");
    Problem problem =
        Problem.of(
            over ? Fault.RESOLVED : kind.fault(),
            Source.STATUS.onCluster(Signal.ERRORS, (double) times, sentence));
    String first = errors.iterator().next();
    String title =
        kind.noun() + " failed" + (first.length() > MAX_TITLE_CHARS ? "" : " (\"" + first + "\")");
    return over ? problem : problem.titled(title).advising(kind.advice());
  }
}
