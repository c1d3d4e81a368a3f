package org.etcdbench.cluster.ssh;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.binary.EtcdBinary;
import org.etcdbench.cluster.binary.EtcdNotFoundException;
import org.etcdbench.cluster.binary.LinuxArch;
import org.etcdbench.cluster.binary.LinuxBinaries;

/**
 * Puts one etcd version on hosts, where it is cached by its checksum. A host gets the binary of
 * this machine if it can run it, and otherwise the same version for its architecture. Safe for use
 * by several threads.
 */
final class HostBinaries {
  private static final Pattern VERSION = Pattern.compile("etcd Version: (\\S+)");

  private final EtcdBinary local;
  private final boolean chosenByPath;
  private final LinuxBinaries others;
  private final Consumer<String> progress;
  private final Map<Path, String> checksums = new HashMap<>();
  private final Map<LinuxArch, EtcdBinary> substitutes = new EnumMap<>(LinuxArch.class);
  private final Map<LinuxArch, String> unavailable = new EnumMap<>(LinuxArch.class);
  private final Map<String, String> installed = new ConcurrentHashMap<>();
  private final Set<Path> announced = ConcurrentHashMap.newKeySet();

  /**
   * Creates an installer.
   *
   * @param chosenByPath whether the user named this file, so that no other build may replace it
   */
  HostBinaries(
      EtcdBinary local, boolean chosenByPath, LinuxBinaries others, Consumer<String> progress) {
    this.local = local;
    this.chosenByPath = chosenByPath;
    this.others = others;
    this.progress = progress;
  }

  void install(Host host) throws HostException, InterruptedException {
    LinuxArch arch = LinuxArch.ofUname(host.facts().arch()).orElseThrow();
    Optional<String> failure =
        arch.runs(local.path())
            ? tryInstall(host, local)
            : Optional.of(local.path() + " is not an executable for linux/" + arch.label());
    if (failure.isEmpty()) {
      return;
    }
    if (chosenByPath) {
      throw host.problem(failure.get() + "; select etcd with --etcd-version instead of a path");
    }
    String first = arch.runs(local.path()) ? failure.get() + "; " : "";
    try {
      failure = tryInstall(host, substitute(arch));
    } catch (ClusterException e) {
      throw host.problem(first + (e instanceof HostException own ? own.problem() : e.getMessage()));
    }
    if (failure.isPresent()) {
      throw host.problem(failure.get());
    }
  }

  /** Returns why the host cannot run the binary; empty if it can. */
  private Optional<String> tryInstall(Host host, EtcdBinary etcd)
      throws HostException, InterruptedException {
    SshConnection ssh = host.ssh();
    String checksum = checksum(host, etcd.path());
    if (!ssh.run("read the cache of binaries", List.of("cached", checksum)).contains("yes")) {
      if (announced.add(etcd.path())) {
        progress.accept("Copying " + etcd.path() + " to the hosts that have not cached it");
      }
      ssh.upload("copy etcd", etcd.path(), host.path("upload"));
      ssh.run("copy etcd", List.of("accept", checksum));
    }
    List<String> output;
    try {
      output = ssh.run("run etcd " + etcd.version(), List.of("version", checksum));
    } catch (HostException e) {
      if (e.problem().contains("Permission denied")) {
        throw host.problem(e.problem() + "; choose a directory that is not mounted with noexec");
      }
      return Optional.of(e.problem());
    }
    if (output.stream()
        .map(VERSION::matcher)
        .noneMatch(line -> line.matches() && line.group(1).equals(etcd.version()))) {
      return Optional.of(etcd.path() + " does not report the version " + etcd.version());
    }
    installed.put(host.name(), checksum);
    return Optional.empty();
  }

  private String checksum(Host host, Path file) throws HostException {
    synchronized (checksums) {
      try {
        if (!checksums.containsKey(file)) {
          checksums.put(file, MoreFiles.asByteSource(file).hash(Hashing.sha256()).toString());
        }
        return checksums.get(file);
      } catch (IOException e) {
        throw host.problem("cannot read " + file + ": " + e.getMessage());
      }
    }
  }

  /** Searches once for each architecture, because a search can take minutes. */
  private synchronized EtcdBinary substitute(LinuxArch arch)
      throws ClusterException, InterruptedException {
    if (!substitutes.containsKey(arch) && !unavailable.containsKey(arch)) {
      try {
        substitutes.put(arch, others.find(arch, local.version()));
      } catch (EtcdNotFoundException e) {
        unavailable.put(arch, String.valueOf(e.getMessage()));
      }
    }
    EtcdBinary found = substitutes.get(arch);
    if (found == null) {
      throw new ClusterException(unavailable.getOrDefault(arch, ""));
    }
    return found;
  }

  /** The name of the host's binary in its cache. */
  String checksumOn(Host host) {
    return Objects.requireNonNull(installed.get(host.name()), "etcd is not installed");
  }

  /** Where the binaries came from. */
  synchronized String origin() {
    return local.origin()
        + substitutes.entrySet().stream()
            .map(other -> "; for linux/" + other.getKey().label() + " " + other.getValue().origin())
            .collect(Collectors.joining());
  }
}
