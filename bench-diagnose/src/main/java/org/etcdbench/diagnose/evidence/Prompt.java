package org.etcdbench.diagnose.evidence;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.access.Secrets;

/**
 * A command in a transcript.
 *
 * @param shellHost the host in the shell's prompt; empty if it has none
 * @param prompted false for a command without a prompt, which may be a line of a script or of its
 *     trace
 */
record Prompt(String command, String shellHost, boolean prompted) {
  /** Stands before the first command of a transcript. */
  static final Prompt NONE = new Prompt("", "", false);

  private static final int MAX_CHARS = 4000;

  private static final String TOOLS =
      "(?:sudo |ETCDCTL_API=3 |export |for )?(?:\\S{0,100}/)?(?:etcd[cu]tl|kubectl|kubeadm|oc|omc|talosctl|docker|podman|crictl|ssh|curl|journalctl|systemctl|fio|cat) ";

  /**
   * As in {@code [root@node-1 ~]# }, {@code me@node-1:~$ }, {@code sh-5.1# } or {@code $ }. A
   * container may have no user name.
   */
  private static final Pattern SHELL =
      Pattern.compile(
          "(?:\\[?(?:[\\w.-]{1,60}|I have no name!)@([\\w.-]{1,253}+)[^$#%]{0,200}[$#%]|[\\w./~-]{1,60} ?[$#]|[$\u276f]|[#%+](?= "
              + TOOLS
              + ")) +(\\S.*)");

  private static final Pattern BARE = Pattern.compile(TOOLS + ".*");

  private static final Pattern REMOTE =
      Pattern.compile(
          "\\b(?:(?:kubectl|k|oc|docker|podman|crictl)\\b.*? (?:exec|rsh|logs)|ssh) +(.*)");

  /** The options of those commands that are followed by a value. */
  private static final Set<String> WITH_VALUE =
      Set.of(
          "-n",
          "--namespace",
          "-c",
          "--container",
          "--context",
          "-e",
          "-u",
          "-l",
          "-o",
          "--tail",
          "--since");

  private static final Pattern KUBECTL = Pattern.compile("\\b(?:kubectl|k|oc) ");
  private static final Pattern SCOPE =
      Pattern.compile(" (?:-n|--namespace|--context|--kubeconfig)[= ]++[\"']?([^\\s\"']++)");
  private static final Pattern USE_CONTEXT = Pattern.compile("\\bconfig use-context (\\S++)");

  private static final Pattern URL_HOST =
      Pattern.compile("\\bcurl .*https?://([\\w.-]{1,253}:\\d{1,5})/");
  private static final Pattern CAT = Pattern.compile("(?:sudo )?cat ([^\\s|*$<>]{1,300})");
  private static final Pattern REVISION = Pattern.compile("--rev[= ](\\d{1,18})\\b");

  private static final Pattern ENDPOINTS =
      Pattern.compile("(?:--endpoints[= ]|ETCDCTL_ENDPOINTS=)[\"'\\[]*+([^\\s\"';]+)");

  private static final Pattern LOAD = Pattern.compile("--load[= ][\"']?(\\w)");
  private static final Pattern SERIALIZABLE = Pattern.compile("--consistency[= ][\"']?s");
  private static final Pattern CERTIFICATE =
      Pattern.compile("--(?:ca)?cert\\b|ETCDCTL_(?:CA)?CERT=");
  private static final Pattern ACTION =
      Pattern.compile(
          "\\b(?:start|stop|restart|p?kill|reboot|delete|drain|rollout|sleep|mv|defrag|compact(?:ion)?|disarm|move-leader|member (?:add|remove|promote))\\b");

  /** Parses a line without its indent; empty if it is not a command. */
  static Optional<Prompt> of(String line) {
    if (line.length() > MAX_CHARS) {
      return Optional.empty();
    }
    Matcher shell = SHELL.matcher(line);
    if (shell.matches()) {
      return Optional.of(
          new Prompt(shell.group(2), Strings.nullToEmpty(shell.group(1)), !line.startsWith("+")));
    }
    return BARE.matcher(line).matches()
        ? Optional.of(new Prompt(line, "", false))
        : Optional.empty();
  }

  /** The command with its next line, after a backslash. */
  Prompt continuedBy(String line) {
    String joined = command.substring(0, command.length() - 1) + line;
    return new Prompt(Ascii.truncate(joined, MAX_CHARS, ""), shellHost, prompted);
  }

  boolean continues() {
    return command.endsWith("\\");
  }

  /** The pod, container or host that the command addresses by name. */
  Optional<String> remote() {
    Matcher remote = REMOTE.matcher(command);
    if (remote.find()) {
      return operand(remote.group(1));
    }
    Matcher url = URL_HOST.matcher(command);
    return url.find()
        ? Optional.of(url.group(1))
            .filter(host -> !host.matches("(?:127\\.0\\.0\\.1|localhost):23\\d\\d"))
        : Optional.empty();
  }

  private Optional<String> operand(String arguments) {
    String previous = "";
    for (String word : Splitter.on(' ').omitEmptyStrings().split(arguments)) {
      boolean value =
          command.contains("ssh ") ? previous.matches("-[ilopFJ]") : WITH_VALUE.contains(previous);
      boolean secret = previous.startsWith("--") && Secrets.isSecret(previous);
      if (!word.startsWith("-") && !value && !secret) {
        return Optional.of(word.replaceFirst("^(?:pods?/|[\\w.-]+@)", ""))
            // a variable or a pipe names nothing
            .filter(name -> name.matches("[\\w.-]{1,253}"));
      }
      previous = word;
    }
    return Optional.empty();
  }

  /** Where the command ran; empty if that is unknown. */
  String host() {
    return remote().orElse(REMOTE.matcher(command).find() ? "" : shellHost);
  }

  /**
   * The Kubernetes context and namespace of the command's pod; empty if it shows neither.
   *
   * @param selected the context that an earlier command selected
   */
  String scope(Optional<String> selected) {
    String beforeProgram = command.replaceFirst(" (?:--|\\|) .*", "");
    if (!KUBECTL.matcher(beforeProgram).find() || remote().isEmpty()) {
      return "";
    }
    return Stream.concat(
            selected.stream(), SCOPE.matcher(beforeProgram).results().map(one -> one.group(1)))
        .sorted()
        .collect(Collectors.joining(" "));
  }

  /** The Kubernetes context that the command selects for later ones. */
  Optional<String> selectedContext() {
    return USE_CONTEXT.matcher(command).results().map(name -> name.group(1)).findFirst();
  }

  /** The file that the command prints, whose content is older than its place suggests. */
  Optional<String> printedFile() {
    Matcher cat = CAT.matcher(command);
    return prompted && cat.lookingAt() ? Optional.of(cat.group(1)) : Optional.empty();
  }

  /** The revision that {@code hashkv} was given. */
  Optional<Long> revision() {
    Matcher revision = REVISION.matcher(command);
    return revision.find()
        ? Optional.of(Long.parseLong(revision.group(1))).filter(number -> number > 0)
        : Optional.empty();
  }

  /** The endpoints that the command gives or exports, which may be variables. */
  List<String> endpoints() {
    return ENDPOINTS
        .matcher(command)
        .results()
        .flatMap(option -> Splitter.on(',').omitEmptyStrings().splitToStream(option.group(1)))
        .toList();
  }

  boolean has(String words) {
    return command.contains(words);
  }

  boolean hasWord(String word) {
    return !word.contains(" ") && (command + " ").contains(" " + word + " ");
  }

  boolean isLoop() {
    return has("; do ") || command.startsWith("watch ");
  }

  boolean isEtcdctl() {
    return has("etcdctl");
  }

  /** Whether a read needs no other member. */
  boolean isSerializable() {
    return SERIALIZABLE.matcher(command).find();
  }

  /** The initial of the load of {@code check perf}, which is small by default. */
  String load() {
    Matcher load = LOAD.matcher(command);
    return load.find() ? load.group(1) : "s";
  }

  /** Whether the command may change the cluster, or lets time pass. */
  boolean isAction() {
    return ACTION.matcher(command).find();
  }

  boolean namesCertificate() {
    return CERTIFICATE.matcher(command).find();
  }

  /** Whether the command resets the terms and indexes. */
  boolean isRestore() {
    return has("snapshot restore") || has("force-new-cluster") || has("--cluster-reset");
  }

  /** Whether the alarms that it prints are those that it cleared. */
  boolean disarms() {
    return has("alarm disarm") && !has("alarm list");
  }

  /** Whether it prints nothing only if there is no alarm. */
  boolean showsAlarms() {
    return has("alarm list") && showsOutput();
  }

  /** Whether the transcript has everything that the command printed. */
  boolean showsOutput() {
    return prompted && !has(">") && !has("|");
  }
}
