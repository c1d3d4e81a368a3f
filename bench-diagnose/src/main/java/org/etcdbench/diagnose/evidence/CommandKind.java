package org.etcdbench.diagnose.evidence;

import com.google.common.base.Splitter;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.status.Observation;

/**
 * Groups commands by what they need from the cluster. Only a success that needed as much shows that
 * a failure is over. The outputs are those of etcdctl's {@code printer_simple.go}.
 */
enum CommandKind {
  /** Needs a quorum and its disks. */
  WRITE("a write", Fault.FAILED_REQUESTS, Advice.REQUEST),
  /** Needs a quorum. */
  READ("a read", Fault.FAILED_REQUESTS, Advice.REQUEST),
  /** Needs only a running member, as a status or the member list does. */
  QUERY("a request to a member", Fault.FAILED_REQUESTS, Advice.REQUEST),
  DEFRAGMENTATION(
      "a defragmentation",
      Fault.MAINTENANCE_FAILED,
      "etcdctl waits only 5 s by default, and the member continues after that. Look for the outcome in the member's log, and repeat the command with --command-timeout=5m if necessary."),
  SNAPSHOT("saving a snapshot", Fault.FAILED_REQUESTS, Advice.REQUEST),
  CHECK(
      "the performance check of etcdctl",
      Fault.SLOW_REQUESTS,
      "Slow disks are the usual cause. To see the members' sync times and round trips, run: etcd-bench diagnose --endpoints URLS"),
  KUBEADM("a step of kubeadm", Fault.FAILED_REQUESTS, Advice.REQUEST),
  /** The transcript does not show the command, or it is none of the others. */
  OTHER("a command", Fault.FAILED_REQUESTS, Advice.REQUEST);

  private static final class Advice {
    static final String REQUEST =
        "Check the endpoint and the certificates, and repeat the command. If it fails again, add the members' logs of that time, and check the members: etcd-bench diagnose --endpoints URLS";
  }

  /** The first subcommand of etcdctl. Its groups are named after the kinds. */
  private static final Pattern OF_ETCDCTL =
      Pattern.compile(
          "(?<=\\s)(?:(?<WRITE>put|del|txn|compact(?:ion)?|lease (?:grant|revoke)|member (?:add|remove|promote|update))"
              + "|(?<READ>get)|(?<QUERY>endpoint|member list)|(?<DEFRAGMENTATION>defrag)"
              + "|(?<SNAPSHOT>snapshot save)|(?<CHECK>check (?:perf|datascale)))(?!\\S)");

  private static final Pattern OF_KUBECTL =
      Pattern.compile(
          "(?<=\\s)(?:(?<READ>get|describe)|apply|create|delete|edit|patch|replace|label|annotate|scale|taint|drain|(?:un)?cordon)(?!\\S)");

  private static final Pattern KUBECTL = Pattern.compile("(?:^|[\\s/])(?:kubectl|oc|k) ");

  /** The lines that show a success whatever the command was. */
  private static final Map<CommandKind, Pattern> CONFIRMATIONS =
      Map.of(
          WRITE,
          Pattern.compile(
              "lease \\w+ (?:granted|revoked).*|compacted revision \\d+|Member +\\w+ updated in cluster .*"
                  + "|[\\w.-]+(?:/\\S+| \"\\S+\") (?:created|configured|edited|patched|replaced|labeled|annotated|scaled|tainted|(?:un)?cordoned|deleted(?: from .*)?)"),
          DEFRAGMENTATION,
          Pattern.compile("Finished defragmenting etcd member\\[.*"),
          SNAPSHOT,
          Pattern.compile("Snapshot saved at .*"),
          KUBEADM,
          Pattern.compile(
              "This node has joined the cluster.*|Your Kubernetes control-plane has initialized.*|\\[upgrade\\S*\\] SUCCESS!.*"));

  private static final Pattern WRITTEN = Pattern.compile("OK|SUCCESS|FAILURE");
  private static final Pattern DELETED = Pattern.compile("\\d+");
  private static final Pattern LISTED =
      Pattern.compile("(?:NAME|NAMESPACE|Name:|apiVersion:) .*|No resources found.*|ok|/\\S*");

  private final String noun;
  private final Fault fault;
  private final String advice;

  CommandKind(String noun, Fault fault, String advice) {
    this.noun = noun;
    this.fault = fault;
    this.advice = advice;
  }

  /** The kind of a command of etcdctl, kubectl or kubeadm; empty for other programs. */
  static Optional<CommandKind> of(Prompt prompt) {
    String command = prompt.command();
    if (prompt.isEtcdctl()) {
      // any command of a chain may have failed, so the one that needs most decides
      return Splitter.on("etcdctl")
          .splitToStream(command)
          .skip(1)
          .map(CommandKind::ofArguments)
          .filter(kind -> kind != OTHER)
          .min(
              Comparator.comparing((CommandKind kind) -> kind == QUERY).thenComparing(kind -> kind))
          .or(() -> Optional.of(OTHER));
    }
    if (prompt.has("kubeadm ")) {
      return Optional.of(KUBEADM);
    }
    Matcher verb = OF_KUBECTL.matcher(command);
    return KUBECTL.matcher(command).find() && verb.find()
        ? Optional.of(verb.group(READ.name()) == null ? WRITE : READ)
        : Optional.empty();
  }

  /** The kind that the arguments of etcdctl, or of an alias of it, show. */
  static CommandKind ofArguments(String arguments) {
    Matcher word = OF_ETCDCTL.matcher(arguments);
    return word.find() ? named(word) : OTHER;
  }

  private static CommandKind named(Matcher word) {
    return Stream.of(WRITE, READ, QUERY, DEFRAGMENTATION, SNAPSHOT, CHECK)
        .filter(kind -> word.group(kind.name()) != null)
        .findFirst()
        .orElseThrow();
  }

  /** The kind of command whose success a line shows, if a command of this kind printed it. */
  Optional<CommandKind> successIn(String line, Prompt prompt) {
    boolean json = line.startsWith("{\"header\":");
    boolean unprompted = prompt.command().isEmpty();
    // the number may also be an exit code
    boolean deleted = prompt.hasWord("del") && !prompt.has("$?") && DELETED.matcher(line).matches();
    if ((this == WRITE && (json || deleted || WRITTEN.matcher(line).matches()))
        || (unprompted && line.equals("OK"))) {
      return Optional.of(WRITE);
    }
    // etcdctl get prints each key on a line of its own
    if (this == READ && (json || LISTED.matcher(line).matches() || prompt.hasWord(line))) {
      return Optional.of(READ).filter(any -> !prompt.isSerializable());
    }
    if ((this == CHECK || unprompted) && line.equals("PASS")) {
      return Optional.of(CHECK);
    }
    return CONFIRMATIONS.entrySet().stream()
        .filter(one -> one.getValue().matcher(line).matches())
        .map(Map.Entry::getKey)
        .findAny();
  }

  /** The kind of command whose success a row of etcdctl shows. A health check is a read. */
  static CommandKind successIn(Observation row) {
    if (row instanceof Observation.Change) {
      return WRITE;
    }
    // etcd proposes the request for the alarms, but only to read them
    return row instanceof Observation.HealthPass || row instanceof Observation.Alarms
        ? READ
        : QUERY;
  }

  /** Whether a failure of this kind is over after a success of another. */
  boolean isEndedBy(CommandKind success) {
    return switch (this) {
      case QUERY -> true;
      case OTHER -> success == WRITE || success == READ || success == CHECK;
      case WRITE -> success == WRITE || success == CHECK;
      default -> success == this;
    };
  }

  /** A phrase that can be followed by "failed". */
  String noun() {
    return noun;
  }

  Fault fault() {
    return fault;
  }

  String advice() {
    return advice;
  }
}
