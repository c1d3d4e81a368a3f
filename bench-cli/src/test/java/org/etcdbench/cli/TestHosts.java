package org.etcdbench.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.testing.tier.Components;

/** Hosts with a real sshd in network namespaces; see {@code .ci/ssh-hosts}. */
final class TestHosts implements AutoCloseable {
  private final Path directory;

  private TestHosts(Path directory) {
    this.directory = directory;
  }

  /** Starts the hosts h1 to hN, which look like separate machines. */
  static TestHosts start(Path directory, int count) {
    Components.program("ssh");
    Components.require(Files.isExecutable(Path.of("/usr/sbin/sshd")), "sshd is not installed");
    TestHosts hosts = new TestHosts(directory);
    try {
      hosts.script("up", Integer.toString(count), "--separate");
    } catch (IllegalStateException e) {
      throw Components.missing("network namespaces cannot be created: " + e.getMessage());
    }
    return hosts;
  }

  Path sshConfig() {
    return directory.resolve("ssh_config");
  }

  /** Runs a shell command on a host, as root, and returns its output. */
  String exec(String host, String command) {
    return script("exec", host, "sh", "-c", command);
  }

  /** The etcd processes of a host, and the runs that have a directory on it. */
  List<String> leftovers(String host) {
    return exec(
            host,
            "grep -lsx etcd /proc/[0-9]*/comm; find /home/bench -maxdepth 4 -name 'run-*' -prune 2>/dev/null; true")
        .lines()
        .toList();
  }

  String script(String action, String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(Repo.root().resolve(".ci/ssh-hosts").toString(), action, directory.toString()));
    command.addAll(List.of(arguments));
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.onExit().join().exitValue() != 0) {
        throw new IllegalStateException(output);
      }
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    script("down");
  }
}
