package org.etcdbench.cluster.cpu;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.etcdbench.core.result.MemberCpus;

/**
 * Runs each member in a systemd user scope with a CPU quota. Needs no privileges, because systemd
 * 252 and later delegate the CPU controller to users. A scope ends with its member.
 *
 * <p>See systemd-run(1), systemd.resource-control(5) and user@.service(5).
 */
final class UserSystemd implements CpuLimits {
  private static final Path GROUPS = Path.of("/sys/fs/cgroup/user.slice");
  private static final String SLICE = "app.slice";

  /** systemd has no property for the burst, but the files of a scope belong to the user. */
  private static final String BURST = "cpu.max.burst";

  private static final long HUNDREDTHS_OF_PERCENT = 10_000;

  /** Names are not reused, because a scope outlives its member for a moment. */
  private static final AtomicInteger SCOPES = new AtomicInteger();

  private final Share share;
  private final Path runtimeDirectory;
  private final Path slice;

  /** The scopes that have no quota yet, by cluster. */
  private final Map<String, List<String>> starting = new ConcurrentHashMap<>();

  private final Set<String> held = ConcurrentHashMap.newKeySet();

  UserSystemd(Share share, Path runtimeDirectory, Path manager) {
    this.share = share;
    this.runtimeDirectory = runtimeDirectory;
    this.slice = manager.resolve(SLICE);
  }

  /**
   * Finds the systemd user instance and verifies that a quota takes effect.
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
    if (!Files.exists(manager) || !CpuController.isOffered(manager)) {
      throw new IOException(
          "the systemd user instance is not allowed to limit CPUs (systemd 252 and later allow"
              + " it)");
    }
    UserSystemd systemd = new UserSystemd(share, runtime, manager);
    CpuLimitProbe.require(
        systemd,
        process -> machine.of(process).filter(quota -> quota.isOf(share.cpus())).isPresent(),
        "the systemd user instance");
    return systemd;
  }

  @Override
  public MemberCpus memberCpus() {
    return share.by("limited to " + share.text() + " by the systemd user instance");
  }

  @Override
  public Optional<CoreShortage> shortage() {
    return Optional.empty();
  }

  @Override
  public List<String> within(String cluster, int member, List<String> command) {
    String scope =
        "etcd-bench-" + ProcessHandle.current().pid() + "-" + SCOPES.incrementAndGet() + ".scope";
    List<String> whole = asUser("systemd-run");
    whole.addAll(List.of("--scope", "--quiet", "--collect", "--slice=" + SLICE, "--unit=" + scope));
    if (held.contains(cluster)) {
      quota().forEach(property -> whole.add("--property=" + property));
      // kernels before 5.14 have no burst
      String script = "echo " + burstUs() + " 2>/dev/null >\"$0\"; exec \"$@\"";
      whole.addAll(
          List.of("--", "sh", "-c", script, slice.resolve(scope).resolve(BURST).toString()));
    } else {
      starting.computeIfAbsent(cluster, name -> new CopyOnWriteArrayList<>()).add(scope);
      whole.add("--");
    }
    whole.addAll(share.withThreads(command));
    return whole;
  }

  @Override
  public void hold(String cluster) throws IOException {
    held.add(cluster);
    for (String scope : starting.getOrDefault(cluster, List.of())) {
      List<String> command = asUser("systemctl");
      command.addAll(List.of("set-property", "--runtime", scope));
      command.addAll(quota());
      try {
        Commands.run(command);
        ControlGroups.writeIfExists(slice.resolve(scope), BURST, burstUs());
      } catch (IOException e) {
        throw new IOException("cannot set the CPU quota of " + scope + ": " + e.getMessage(), e);
      }
    }
    starting.remove(cluster);
  }

  /**
   * The quota as systemd derives it from a percentage with two decimals. It rounds down, and the
   * kernel refuses a burst that is even 1 us above the quota.
   */
  private long burstUs() {
    return Math.round(share.cpus() * HUNDREDTHS_OF_PERCENT)
        * share.periodUs()
        / HUNDREDTHS_OF_PERCENT;
  }

  private List<String> asUser(String program) {
    return new ArrayList<>(
        List.of("env", "XDG_RUNTIME_DIR=" + runtimeDirectory, program, "--user"));
  }

  private List<String> quota() {
    return List.of(
        String.format(Locale.ROOT, "CPUQuota=%.2f%%", 100 * share.cpus()),
        "CPUQuotaPeriodSec=" + share.periodUs() + "us");
  }

  @Override
  public void release(String cluster) {
    held.remove(cluster);
    starting.remove(cluster);
  }

  @Override
  public void close() {
    // a scope ends with its last process
  }
}
