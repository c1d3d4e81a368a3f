package org.etcdbench.core.cluster.cpu;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.etcdbench.core.result.MemberCpus;

/**
 * Each member runs in a scope of the user's own systemd with a CPU quota. Needs no rights: since
 * version 252, systemd lets users' managers have the CPU controller. A scope ends with its member.
 *
 * <p>See systemd-run(1), systemd.resource-control(5) and user@.service(5).
 */
record UserSystemd(Share share, Path runtimeDirectory, long id) implements CpuLimits {
  private static final Path GROUPS = Path.of("/sys/fs/cgroup/user.slice");

  /**
   * Looks for the user's manager, and tries it.
   *
   * @throws IOException if there is none, or it may not limit CPUs
   */
  static UserSystemd open(CpuQuotas machine, Share share) throws IOException, InterruptedException {
    Object user = Files.getAttribute(Path.of("/proc/self"), "unix:uid");
    Path manager = GROUPS.resolve("user-" + user + ".slice/user@" + user + ".service");
    Path runtime = Path.of("/run/user/" + user);
    if (!Files.exists(runtime.resolve("systemd/private"))
        && !Files.exists(runtime.resolve("bus"))) {
      throw new IOException("no systemd user instance is running");
    }
    if (!controllers(manager).contains("cpu")) {
      throw new IOException(
          "the systemd user instance is not allowed to limit CPUs (systemd 252 and later allow"
              + " it)");
    }
    UserSystemd systemd = new UserSystemd(share, runtime, ProcessHandle.current().pid());
    Trial.require(
        systemd,
        process -> machine.of(process).filter(quota -> quota.isOf(share.cpus())).isPresent(),
        "the systemd user instance");
    return systemd;
  }

  private static List<String> controllers(Path manager) throws IOException {
    Path file = manager.resolve("cgroup.controllers");
    return Files.exists(file)
        ? List.of(Files.readString(file, StandardCharsets.US_ASCII).strip().split(" ", -1))
        : List.of();
  }

  @Override
  public MemberCpus memberCpus() {
    return share.by("limited to " + share.text() + " by the systemd user instance");
  }

  @Override
  public List<String> within(String cluster, int member, List<String> command) {
    List<String> whole =
        new ArrayList<>(
            List.of(
                "env",
                "XDG_RUNTIME_DIR=" + runtimeDirectory,
                "systemd-run",
                "--user",
                "--scope",
                "--quiet",
                "--collect",
                "--unit=etcd-bench-" + id + "-" + cluster + "-m" + (member + 1),
                "-p",
                String.format(Locale.ROOT, "CPUQuota=%.2f%%", 100 * share.cpus()),
                "-p",
                "CPUQuotaPeriodSec=" + share.periodUs() + "us",
                "--"));
    whole.addAll(share.withThreads(command));
    return whole;
  }

  @Override
  public void hold(String cluster) {
    // each scope has its limit from the beginning
  }

  @Override
  public void release(String cluster) {
    // a scope goes with its last process
  }

  @Override
  public void close() {
    // see release
  }
}
