package org.etcdbench.diagnose.evidence;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.etcdbench.core.observe.log.LogQuotes;
import org.etcdbench.diagnose.status.Addresses;
import org.etcdbench.diagnose.status.Observation;
import org.jspecify.annotations.Nullable;

/**
 * Follows the commands of one transcript that failed against etcd, until a later success of the
 * same kind ends them. An error that names a lasting state is a {@link CommandError} instead.
 */
final class FailedCommands {
  /** Far more than the kinds of command on all members of a cluster. */
  private static final int MAX_STANDING = 200;

  private static final int MAX_UNATTRIBUTED = 1000;
  private static final String ANY_ADDRESS = "*";

  /**
   * What a success must match.
   *
   * @param subject the member of a defragmentation, or the load of a check; otherwise empty
   * @param unreached the address to which the command could not connect; otherwise empty
   * @param logOf the number of the command if that may print a member's log, whose start script can
   *     fail too; otherwise null
   * @param destination where the command was sent
   */
  private record Key(
      CommandKind kind,
      String subject,
      String unreached,
      @Nullable Integer logOf,
      Destination destination) {}

  private final String file;
  private final Set<CommandFailure> all;
  private final Destinations destinations;
  private final Consumer<Predicate<CommandError>> replaced;
  private final Map<Key, CommandFailure> standing = new HashMap<>();

  /** The errors in the current output that may be part of a member's log. */
  private final List<String> unattributed = new ArrayList<>();

  private Prompt prompt = Prompt.NONE;
  private Optional<CommandKind> known = Optional.empty();
  private CommandKind kind = CommandKind.OTHER;
  private int commands;
  private boolean silent;
  private boolean afterRetry;

  /** Whether a row has reported a failure, which the command's last line only repeats. */
  private boolean hasFailedRow;

  private boolean hasFailure;

  /**
   * Prepares to follow a transcript.
   *
   * @param all receives the failures
   * @param replaced is told which withheld errors each outcome replaces
   */
  FailedCommands(
      String file,
      Set<CommandFailure> all,
      Destinations destinations,
      Consumer<Predicate<CommandError>> replaced) {
    this.destinations = destinations;
    this.file = file;
    this.all = all;
    this.replaced = replaced;
  }

  /** Whether any command has failed, even if a later one succeeded. */
  boolean hasFailure() {
    return hasFailure;
  }

  void command(Prompt next) {
    // etcdctl get prints nothing for a key that does not exist
    if (silent && kind == CommandKind.READ && prompt.showsOutput() && !prompt.isSerializable()) {
      succeeded(CommandKind.READ, "");
    }
    // the log that a later command prints cannot have these errors
    unattributed.clear();
    commands++;
    prompt = next;
    known = CommandKind.of(next);
    kind = known.orElseGet(() -> CommandKind.ofArguments(next.command()));
    silent = next.isEtcdctl();
    afterRetry = false;
    hasFailedRow = false;
  }

  void row(Observation row) {
    silent = false;
    afterRetry = false;
    // endpoint status ends without a further line
    hasFailedRow |=
        row instanceof Observation.Failure failure
            && failure.request() != Observation.Request.STATUS;
    if (kind == CommandKind.QUERY && !(row instanceof Observation.Failure) && !prompt.isLoop()) {
      // it has succeeded, so a further error is that of a command that the transcript omits
      kind = CommandKind.OTHER;
    }
    if (standing.isEmpty()) {
      return;
    }
    CommandKind success = CommandKind.successIn(row);
    end(
        key ->
            (key.subject().isEmpty() && key.kind().isEndedBy(success))
                || (!key.unreached().isEmpty() && showsConnection(row, key.unreached())));
  }

  /** A forgotten --endpoints or a mistyped name is no member's fault, so any answer ends that. */
  private static String unreached(ClientErrors.Logged connection) {
    String address = ClientErrors.address(connection.target());
    return Addresses.isGeneric(address) || connection.reason().contains("no such host")
        ? ANY_ADDRESS
        : address;
  }

  private static boolean showsConnection(Observation row, String address) {
    if (row instanceof Observation.Failure) {
      return false;
    }
    return address.equals(ANY_ADDRESS)
        || (row instanceof Observation.AtAddress asked
            && ClientErrors.address(asked.address()).equals(address));
  }

  /** Takes a line that is a {@link CommandError}, and is judged elsewhere. */
  void other(boolean retry) {
    silent = false;
    afterRetry = retry;
  }

  /**
   * Reads a line, and returns whether it is the error of a command.
   *
   * @param trusted whether the file is known to be about etcd
   * @param connection why the last retry had no connection
   */
  boolean read(String line, boolean trusted, Optional<ClientErrors.Logged> connection) {
    boolean retried = afterRetry;
    other(false);
    if (!trusted && known.isEmpty()) {
      return false;
    }
    Optional<CommandKind> stated = FailureLines.kindOf(line);
    boolean ofEtcdctl = prompt.isEtcdctl() || prompt.command().isEmpty();
    boolean failed =
        stated.isPresent()
            || FailureLines.isOfServer(line)
            || (retried && line.startsWith("Error: "))
            || (ofEtcdctl && FailureLines.isOfClient(line));
    if (!failed) {
      if (hasFailure || known.isPresent()) {
        kind.successIn(line, prompt).ifPresent(success -> succeeded(success, line));
      }
      return false;
    }
    if (hasFailedRow) {
      hasFailedRow = false;
      if (line.startsWith("Error: ") && !FailureLines.isOfServer(line)) {
        return false;
      }
    }
    if (stated.filter(CommandKind.KUBEADM::equals).isEmpty() && FailureLines.isMistake(line)) {
      replaced.accept(error -> !error.isLasting());
    } else {
      add(stated.orElse(kind), line, connection.filter(any -> retried));
    }
    return true;
  }

  private void add(CommandKind failed, String line, Optional<ClientErrors.Logged> connection) {
    Key key =
        new Key(
            failed,
            subject(failed, line),
            connection.map(FailedCommands::unreached).orElse(""),
            known.isEmpty() && line.startsWith("Error: ") ? Integer.valueOf(commands) : null,
            destinations.current());
    hasFailure = true;
    if (standing.size() == MAX_STANDING && !standing.containsKey(key)) {
      return;
    }
    CommandFailure failure =
        standing.computeIfAbsent(key, first -> new CommandFailure(file, failed, key.destination()));
    failure.add(
        LogQuotes.excerpt(
            LogQuotes.shareable(
                FailureLines.error(line) + connection.map(one -> ": " + one.reason()).orElse(""))));
    all.add(failure);
    if (key.logOf() != null && unattributed.size() < MAX_UNATTRIBUTED) {
      unattributed.add(line);
    }
  }

  private String subject(CommandKind of, String line) {
    return switch (of) {
      case DEFRAGMENTATION ->
          FailureLines.member(line)
              .map(address -> Addresses.isGeneric(address) ? prompt.host() : address)
              .orElse("");
      case CHECK -> prompt.load();
      default -> "";
    };
  }

  private void succeeded(CommandKind success, String line) {
    String subject = subject(success, line);
    end(
        key ->
            key.kind().isEndedBy(success)
                && (key.subject().isEmpty() || key.subject().equals(subject)));
    // a full database refuses only the writes that add to it
    boolean stored =
        success == CommandKind.WRITE && (line.equals("OK") || line.endsWith("created"));
    replaced.accept(error -> !error.isLasting() || (stored && error.isQuota()));
  }

  /** The rules for the status report what became of a request to a member. */
  private void end(Predicate<Key> ended) {
    for (Key key : standing.keySet().stream().filter(ended).toList()) {
      CommandFailure failure = Objects.requireNonNull(standing.get(key));
      Destination at =
          key.unreached().equals(ANY_ADDRESS) ? key.destination() : destinations.current();
      failure.succeeded(at);
      if (key.destination().isReachedBy(at)) {
        standing.remove(key);
        replaced.accept(error -> !error.isLasting());
        if (key.kind() == CommandKind.QUERY) {
          all.remove(failure);
        }
      }
    }
    if (standing.keySet().stream().noneMatch(this::mayBeLogged)) {
      unattributed.clear();
    }
  }

  private boolean mayBeLogged(Key key) {
    return Objects.equals(key.logOf(), commands);
  }

  /** Gives up the errors that turn out to be part of a member's log, and returns their lines. */
  List<String> leaveToLog() {
    if (unattributed.isEmpty()) {
      return List.of();
    }
    List<String> lines = List.copyOf(unattributed);
    unattributed.clear();
    for (Key key : standing.keySet().stream().filter(this::mayBeLogged).toList()) {
      all.remove(standing.remove(key));
    }
    hasFailure = !standing.isEmpty();
    return lines;
  }
}
