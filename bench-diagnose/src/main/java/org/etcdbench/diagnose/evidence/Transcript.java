package org.etcdbench.diagnose.evidence;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import com.google.common.collect.Iterables;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.etcdbench.diagnose.rules.EvidenceException;
import org.etcdbench.diagnose.rules.MemberState;
import org.etcdbench.diagnose.status.Addresses;
import org.etcdbench.diagnose.status.ClusterLinks;
import org.etcdbench.diagnose.status.Context;
import org.etcdbench.diagnose.status.Identifiers;
import org.etcdbench.diagnose.status.Observation;
import org.etcdbench.diagnose.status.Observation.Failure;
import org.etcdbench.diagnose.status.Observation.HealthPass;
import org.etcdbench.diagnose.status.Observation.Status;
import org.jspecify.annotations.Nullable;

/** Follows the commands and dates of one file, and groups the rows between them into outputs. */
final class Transcript {
  /** Two addresses for each member of a large cluster. */
  private static final int MAX_ROWS = 18;

  private static final int ID_CHARS = 16;

  private final Outputs outputs;
  private final Consumer<Predicate<CommandError>> replaced;
  private final FailedCommands failures;
  private final String file;
  private final int number;
  private final List<Observation> rows = new ArrayList<>();
  private final Destinations destinations;

  /** The numbers of rows after which other text stood. */
  private final NavigableSet<Integer> breaks = new TreeSet<>();

  private List<String> exportedEndpoints = List.of();
  private List<String> endpoints = List.of();
  private Prompt prompt = Prompt.NONE;
  private String host = "";
  private String scope = "";
  private Optional<String> kubeContext = Optional.empty();
  private int commands;
  private int actions;
  private int restores;
  private @Nullable Instant date;

  /** The time of the error that etcdctl logged for the next output. */
  private @Nullable Instant logged;

  /** Whether the rows are those of a table or of JSON, whose end is explicit. */
  private boolean delimited;

  private boolean hasRows;
  private boolean disarming;
  private boolean exportedCertificate;

  /** Creates a transcript that tells {@code replaced} which earlier errors each output replaces. */
  Transcript(String file, Collected into, Consumer<Predicate<CommandError>> replaced) {
    this.outputs = into.outputs();
    this.file = file;
    this.number = outputs.nextTranscript();
    this.destinations = new Destinations(outputs.links(), context());
    this.replaced =
        errors -> replaced.accept(errors.and(one -> destinations.reaches(one.destination())));
    this.failures = new FailedCommands(file, into.failures(), destinations, this.replaced);
  }

  String file() {
    return file;
  }

  FailedCommands failures() {
    return failures;
  }

  /** The last command, which is empty if there is none. */
  Prompt prompt() {
    return prompt;
  }

  /** Whether it has had any output of etcdctl. */
  boolean hasRows() {
    return hasRows;
  }

  /** Whether the command or the file's name says that this is the list of alarms. */
  boolean expectsAlarms() {
    return prompt.has("alarm list")
        || Ascii.toLowerCase(file.substring(file.lastIndexOf('/') + 1)).contains("alarm");
  }

  /** Whether the next alarms are the output of {@code alarm disarm}. */
  boolean isDisarming() {
    return disarming;
  }

  void command(Prompt next) {
    endOutput();
    failures.command(next);
    disarming = next.disarms();
    exportedCertificate |= next.has("export ") && next.namesCertificate();
    prompt = next;
    host = next.host();
    kubeContext = next.selectedContext().or(() -> kubeContext);
    scope = next.scope(kubeContext);
    logged = null;
    commands++;
    actions += next.isAction() || next.isRestore() ? 1 : 0;
    restores += next.isRestore() ? 1 : 0;
    endpoints = next.endpoints();
    if (next.has("export ") && !endpoints.isEmpty()) {
      exportedEndpoints = endpoints;
    } else if (endpoints.isEmpty() && next.remote().isEmpty()) {
      endpoints = exportedEndpoints;
    }
    destinations.enter(context(), next.isEtcdctl());
  }

  /** The cluster that the last command reached. */
  Destination destination() {
    return destinations.current();
  }

  void date(Instant time) {
    endOutput();
    date = time;
    commands++;
  }

  void logged(Instant time) {
    logged = time;
  }

  /** Takes the address in an error of a client, which shows endpoints that a command omits. */
  void loggedTarget(String address) {
    destinations.current().cluster().addAddresses(Identifiers.ofAddresses(Stream.of(address)));
  }

  /** Takes a line that is neither a command nor output. */
  void otherLine() {
    if (!rows.isEmpty() && !delimited) {
      breaks.add(rows.size());
    }
  }

  /** Begins a table or a JSON value. */
  void beginOutput() {
    endOutput();
    delimited = true;
  }

  void endOutput() {
    if (!rows.isEmpty()) {
      parts().forEach(part -> outputs.add(context(), part));
      replaced.accept(error -> error.isReplacedByWhole(rows));
      rows.clear();
      logged = null;
    }
    breaks.clear();
    delimited = false;
  }

  /** Text between plain lines separates them only if each part can be a whole cluster. */
  private List<List<Observation>> parts() {
    List<List<Observation>> parts = new ArrayList<>();
    int from = 0;
    for (int to : Iterables.concat(breaks.headSet(rows.size()), List.of(rows.size()))) {
      parts.add(rows.subList(from, to));
      from = to;
    }
    return parts.stream().allMatch(ClusterLinks::isOverview) ? parts : List.of(rows);
  }

  private Context context() {
    return new Context(
        file,
        number,
        commands,
        actions,
        restores,
        host,
        scope,
        endpoints,
        prompt.has("--cluster"),
        exportedCertificate || prompt.namesCertificate(),
        date == null ? logged : date);
  }

  /** Adds a row of etcdctl. Plain lines are one output until they repeat a member. */
  void add(Observation row) throws EvidenceException {
    outputs.count(context(), row);
    hasRows = true;
    destinations.row(context(), row);
    failures.row(row);
    replaced.accept(error -> error.isReplacedBy(row));
    disarming &= row instanceof Observation.Disarmed;
    if (!delimited && !rows.isEmpty() && !continues(row)) {
      List<Observation> strays = row instanceof Status status ? strays(status.state()) : List.of();
      Instant time = logged;
      endOutput();
      // etcdctl logs an error before it prints the failure
      logged = row instanceof Failure ? time : null;
      rows.addAll(strays);
    }
    rows.add(row);
  }

  /** Marks the place of other evidence among the outputs. */
  void mark(Observation other) throws EvidenceException {
    outputs.count(context(), other);
    endOutput();
    outputs.add(context(), List.of(other));
  }

  private boolean continues(Observation row) {
    return kind(rows.get(0)).equals(kind(row))
        && (rows.stream().noneMatch(earlier -> subject(earlier).equals(subject(row)))
            || isThroughService(row))
        && !beginsListAfterReplacement(row);
  }

  /** etcd sorts a list by ID, so a lower ID with a peer URL of this list begins the next. */
  private boolean beginsListAfterReplacement(Observation row) {
    if (!(row instanceof Observation.Listed next)
        || !(rows.get(rows.size() - 1) instanceof Observation.Listed last)) {
      return false;
    }
    return Strings.padStart(next.entry().id(), ID_CHARS, '0')
                .compareTo(Strings.padStart(last.entry().id(), ID_CHARS, '0'))
            < 0
        && !prompt.has("member list")
        && rows.stream()
            .map(one -> ((Observation.Listed) one).entry().peerUrls())
            .anyMatch(urls -> !Collections.disjoint(urls, next.entry().peerUrls()));
  }

  /** With {@code --cluster}, a service that each member advertises is asked once for each. */
  private boolean isThroughService(Observation row) {
    if (!(row instanceof Status status)
        || Addresses.isGeneric(status.address())
        || rows.size() > MAX_ROWS) {
      return false;
    }
    List<MemberState> earlier = rows.stream().map(Status.class::cast).map(Status::state).toList();
    // either the address or the ID has had another partner
    return earlier.stream()
            .anyMatch(
                one -> one.name().equals(status.address()) != one.id().equals(status.state().id()))
        && !earlier.get(0).name().equals(status.address())
        && earlier.get(0).raftTerm() == status.state().raftTerm()
        && Math.abs(earlier.get(0).raftIndex() - status.state().raftIndex())
            < MemberState.MAX_UNAPPLIED;
  }

  private static Class<?> kind(Observation row) {
    return row instanceof Failure failure && failure.request() == Observation.Request.HEALTH
        ? HealthPass.class
        : row.getClass();
  }

  private static Object subject(Observation row) {
    if (row instanceof Observation.AtAddress asked) {
      return asked.address();
    }
    return row instanceof Observation.Listed listed ? listed.entry().id() : row.getClass();
  }

  /**
   * Removes and returns the last rows if they belong to the next output. That happens if it begins
   * with a member that the previous one lacked.
   */
  private List<Observation> strays(MemberState next) {
    if (!(rows.get(0) instanceof Status first)) {
      return List.of();
    }
    int from = rows.size();
    while (rows.get(from - 1) instanceof Status last
        && !last.address().equals(next.name())
        && distance(last.state(), next) < distance(last.state(), first.state())) {
      from--;
    }
    List<Observation> tail = rows.subList(from, rows.size());
    List<Observation> strays = List.copyOf(tail);
    tail.clear();
    return strays;
  }

  /** Any difference of terms counts more than one of indexes. */
  private static double distance(MemberState one, MemberState other) {
    return 1e15 * Math.abs(one.raftTerm() - other.raftTerm())
        + Math.abs(one.raftIndex() - other.raftIndex());
  }
}
