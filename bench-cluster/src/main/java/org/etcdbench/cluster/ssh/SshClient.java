package org.etcdbench.cluster.ssh;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.util.ShellWords;
import org.jspecify.annotations.Nullable;

/**
 * The system's OpenSSH client. Only validated hosts and constant commands reach its command line.
 */
final class SshClient {
  /**
   * The connection fails after 20 s of silence, before the host's lease ends. Prompts are off
   * because hosts are connected in parallel. The rest disables settings of the user's that suit
   * only interactive logins. LogLevel hides banners.
   */
  private static final List<String> OPTIONS =
      List.of(
          "BatchMode=yes",
          "ConnectTimeout=10",
          "ServerAliveInterval=5",
          "ServerAliveCountMax=3",
          "LogLevel=ERROR",
          "ControlPersist=no",
          "RequestTTY=no",
          "RemoteCommand=none",
          "ClearAllForwardings=yes",
          "ForwardAgent=no",
          "ForwardX11=no",
          "PermitLocalCommand=no");

  private final List<String> program;
  private final @Nullable Path config;
  private final Map<String, String> environment;

  private SshClient(List<String> program, @Nullable Path config, Map<String, String> environment) {
    this.program = program;
    this.config = config;
    this.environment = Map.copyOf(environment);
  }

  /**
   * Finds ssh on the PATH.
   *
   * @param config null for the user's own configuration
   */
  static SshClient find(@Nullable Path config, Map<String, String> environment)
      throws ClusterException {
    String ssh =
        onPath("ssh", environment)
            .orElseThrow(
                () ->
                    new ClusterException(
                        "ssh is not on the PATH; install the OpenSSH client (openssh-client)"));
    // shield ssh from Ctrl-C, or the members would stop before the run shuts down cleanly
    List<String> program =
        onPath("setsid", environment).map(setsid -> List.of(setsid, ssh)).orElse(List.of(ssh));
    return new SshClient(program, config, environment);
  }

  private static Optional<String> onPath(String name, Map<String, String> environment) {
    return Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator, -1))
        .filter(directory -> !directory.isEmpty())
        .map(directory -> Path.of(directory, name).toAbsolutePath())
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .map(Path::toString)
        .findFirst();
  }

  /**
   * A process that runs a command on a host.
   *
   * @param socket multiplexes all sessions with this host over one connection
   * @param master whether this process opens that connection
   */
  ProcessBuilder command(SshHost host, Path socket, boolean master, String remoteCommand) {
    // logs and counters share the host's link with the load
    return command(
        host,
        List.of(
            "-o",
            "Compression=yes",
            "-o",
            "ControlMaster=" + (master ? "yes" : "no"),
            "-S",
            socket.toString().replace("%", "%%")),
        remoteCommand);
  }

  /** A process that runs a command over its own connection, without compression. */
  ProcessBuilder uncompressed(SshHost host, String remoteCommand) {
    return command(host, List.of("-o", "Compression=no", "-S", "none"), remoteCommand);
  }

  private ProcessBuilder command(SshHost host, List<String> connection, String remoteCommand) {
    List<String> words = new ArrayList<>(program);
    OPTIONS.forEach(option -> words.addAll(List.of("-o", option)));
    words.addAll(connection);
    words.addAll(options(host));
    words.addAll(List.of("--", host.host(), remoteCommand));
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().clear();
    builder.environment().putAll(environment);
    return builder;
  }

  private List<String> options(SshHost host) {
    List<String> words = new ArrayList<>();
    Optional.ofNullable(config).ifPresent(file -> words.addAll(List.of("-F", file.toString())));
    Optional.ofNullable(host.identityFile()).ifPresent(file -> words.addAll(List.of("-i", file)));
    Optional.ofNullable(host.user()).ifPresent(user -> words.addAll(List.of("-l", user)));
    Optional.ofNullable(host.port())
        .ifPresent(port -> words.addAll(List.of("-p", port.toString())));
    return words;
  }

  /** The command with which the user can try the same login. */
  String login(SshHost host) {
    return Stream.of(List.of("ssh"), options(host), List.of(host.host(), "true"))
        .flatMap(List::stream)
        .map(ShellWords::quoted)
        .collect(Collectors.joining(" "));
  }
}
