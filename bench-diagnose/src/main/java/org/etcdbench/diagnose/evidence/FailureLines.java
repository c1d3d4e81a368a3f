package org.etcdbench.diagnose.evidence;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.observe.log.Phrases;
import org.etcdbench.diagnose.log.LogSigns;

/** Recognizes the lines with which etcdctl, kubectl and kubeadm report a failure against etcd. */
final class FailureLines {
  private static final String OF_SERVER = "etcdserver: ";

  /** The errors of {@code rpctypes/error.go} with which a healthy cluster refuses a request. */
  private static final Phrases MISTAKES =
      Phrases.external(
          " not found",
          " provided",
          " already exist",
          " is empty",
          " too large",
          "too many operations",
          "duplicate key",
          "etcdserver: invalid ",
          "required revision",
          "URLs are invalid",
          "can only promote",
          "root user does not",
          "authentication ",
          "permission ",
          "is not granted",
          "not leader",
          "bad leader transferee",
          "not supported for learner",
          "downgrade");

  /** The client refused the request, or the user pressed Ctrl-C. */
  private static final Phrases UNSENT =
      Phrases.external("message larger than max", "context canceled");

  /** The errors of etcd's Go client, which other Go programs have too. */
  private static final Phrases OF_CLIENT =
      Phrases.external(
          "context deadline exceeded", "rpc error: ", "dial tcp ", "timed out trying to connect");

  /** The lines of {@code check perf} for each limit. Only some begin with "FAIL". */
  private static final Phrases OF_CHECK =
      Phrases.external(
          "FAIL: too many errors",
          "FAIL: Throughput too low",
          "Slowest request took too long: ",
          "Stddev too high: ");

  private static final Pattern MEMBER = Pattern.compile("etcd member\\[(\\S{1,300})\\]");

  /** Not the phases that only write etcd's certificates, or check its ports and directory. */
  private static final Pattern OF_KUBEADM =
      Pattern.compile("phase (?!certs|preflight|control-plane-prepare).*\\betcd(?:server)?\\b");

  private FailureLines() {}

  /** The kind of command that failed, if the line itself shows that. */
  static Optional<CommandKind> kindOf(String line) {
    if (line.startsWith("Failed to defragment etcd member[")) {
      return Optional.of(CommandKind.DEFRAGMENTATION);
    } else if (OF_CHECK.begin(line)) {
      return Optional.of(CommandKind.CHECK);
    } else if (LogSigns.endsKubeadm(line) && OF_KUBEADM.matcher(line).find()) {
      return Optional.of(CommandKind.KUBEADM);
    }
    // endpoint health, and any command with --cluster
    return line.equals("Error: unhealthy cluster") || line.startsWith("Error: failed to fetch end")
        ? Optional.of(CommandKind.QUERY)
        : Optional.empty();
  }

  /** Whether a program ends with an error of the etcd server. */
  static boolean isOfServer(String line) {
    return LogSigns.endsCommand(line) && (line.contains(OF_SERVER) || line.contains("[-]etcd"));
  }

  /** Whether the line is a failed request if etcdctl printed it. */
  static boolean isOfClient(String line) {
    return line.startsWith("Error: ") && OF_CLIENT.occurIn(line);
  }

  /** Whether the request itself was wrong, and not the cluster. */
  static boolean isMistake(String line) {
    int start = line.lastIndexOf(OF_SERVER);
    return start < 0 ? UNSENT.occurIn(line) : MISTAKES.occurIn(line.substring(start));
  }

  /** The part that says what went wrong. kubectl may quote a whole object before it. */
  static String error(String line) {
    int start = Math.max(line.lastIndexOf(OF_SERVER), line.indexOf("[-]etcd"));
    return start < 0 || line.startsWith("Failed to") || LogSigns.endsKubeadm(line)
        ? line.replaceFirst("^(?:Error|error|FAIL): +", "")
        : line.substring(start).replaceFirst("\\\\n.*", "");
  }

  /** The endpoint in a line of {@code defrag}, without its scheme. */
  static Optional<String> member(String line) {
    Matcher member = MEMBER.matcher(line);
    return member.find() ? Optional.of(ClientErrors.address(member.group(1))) : Optional.empty();
  }
}
