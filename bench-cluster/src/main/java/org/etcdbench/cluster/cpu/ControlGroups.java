package org.etcdbench.cluster.cpu;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.etcdbench.cluster.cpu.Cgroups.Place;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.time.Time;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs each member in its own cgroup with a CPU quota. Requires root or a container with writable
 * cgroups. Empty cgroups persist, so all share one parent, which {@link GroupGuard} removes even if
 * this process is killed.
 *
 * <p>See the kernel documents cgroup-v2, cgroup-v1 and sched-bwc.
 */
final class ControlGroups implements CpuLimits {
  private static final Logger log = LoggerFactory.getLogger(ControlGroups.class);

  /** A cgroup stays busy for about 100 ms after its last process exits. */
  private static final Duration RETRY = Duration.ofMillis(10);

  private static final int MAX_TRIES = 200;

  private final Path parent;
  private final boolean unified;
  private final Share share;
  private final Time time;
  private final GroupGuard guard;
  private final Set<String> held = ConcurrentHashMap.newKeySet();

  private ControlGroups(Path parent, boolean unified, Share share, Time time, GroupGuard guard) {
    this.parent = parent;
    this.unified = unified;
    this.share = share;
    this.time = time;
    this.guard = guard;
  }

  /**
   * Creates the parent cgroup and verifies that a quota takes effect.
   *
   * @throws IOException if permission or kernel support is missing
   */
  static ControlGroups open(CpuQuotas machine, Share share, Time time)
      throws IOException, InterruptedException {
    Place place =
        machine
            .placeOfSelf()
            .orElseThrow(() -> new IOException("this system has no CPU control groups"));
    Path above = CpuController.home(place);
    GroupGuard.removeAbandoned(above);
    Path parent = above.resolve(GroupGuard.newName());
    GroupGuard guard = GroupGuard.start(parent);
    ControlGroups groups = new ControlGroups(parent, place.unified(), share, time, guard);
    boolean works = false;
    try {
      Files.createDirectories(parent);
      if (place.unified()) {
        CpuController.enableInHome(above);
        CpuController.enable(parent);
      }
      CpuLimitProbe.require(
          groups,
          process -> machine.of(process).filter(quota -> quota.isOf(share.cpus())).isPresent(),
          "a control group");
      works = true;
      return groups;
    } finally {
      if (!works) {
        groups.close();
      }
    }
  }

  @Override
  public MemberCpus memberCpus() {
    return share.by("limited to " + share.text() + " by a control group");
  }

  @Override
  public Optional<CoreShortage> shortage() {
    return Optional.empty();
  }

  @Override
  public List<String> within(String cluster, int member, List<String> command) throws IOException {
    Path group = parent.resolve(prefix(cluster) + (member + 1));
    Files.createDirectories(group);
    if (held.contains(cluster)) {
      limit(group);
    }
    // join the cgroup before exec, because Go looks it up only at startup
    List<String> whole =
        new ArrayList<>(
            List.of(
                "sh",
                "-c",
                "echo 0 >\"$0\" && exec \"$@\"",
                group.resolve("cgroup.procs").toString()));
    whole.addAll(share.withThreads(command));
    return whole;
  }

  @Override
  public void hold(String cluster) throws IOException {
    held.add(cluster);
    for (Path group : groupsOf(cluster)) {
      limit(group);
    }
  }

  private void limit(Path group) throws IOException {
    if (unified) {
      write(group, "cpu.max", share.quotaUs() + " " + share.periodUs());
      writeIfExists(group, "cpu.max.burst", share.quotaUs());
    } else {
      write(group, "cpu.cfs_period_us", Long.toString(share.periodUs()));
      write(group, "cpu.cfs_quota_us", Long.toString(share.quotaUs()));
      writeIfExists(group, "cpu.cfs_burst_us", share.quotaUs());
    }
  }

  private List<Path> groupsOf(String cluster) throws IOException {
    List<Path> groups = new ArrayList<>();
    try (DirectoryStream<Path> found =
        Files.newDirectoryStream(parent, name -> isOf(cluster, name))) {
      found.forEach(groups::add);
    }
    return groups;
  }

  private static String prefix(String cluster) {
    return cluster + "-m";
  }

  private static void write(Path group, String file, String value) throws IOException {
    Files.writeString(group.resolve(file), value);
  }

  /** Writes an optional setting, such as the CPU burst that Linux 5.14 added. */
  static void writeIfExists(Path group, String file, long value) throws IOException {
    if (Files.exists(group.resolve(file))) {
      write(group, file, Long.toString(value));
    }
  }

  @Override
  public void release(String cluster) throws InterruptedException {
    held.remove(cluster);
    try {
      for (Path group : groupsOf(cluster)) {
        remove(group);
      }
    } catch (IOException e) {
      log.debug("no control groups to remove for {}", cluster, e);
    }
  }

  private static boolean isOf(String cluster, Path group) {
    String name = String.valueOf(group.getFileName());
    return name.startsWith(prefix(cluster))
        && name.substring(prefix(cluster).length()).chars().allMatch(Character::isDigit);
  }

  private void remove(Path group) throws InterruptedException {
    for (int tries = 1; ; tries++) {
      try {
        Files.deleteIfExists(group);
        return;
      } catch (IOException e) {
        if (tries == MAX_TRIES) {
          log.warn("cannot remove the control group {}: {}", group, e.getMessage());
          return;
        }
        time.sleep(RETRY);
      }
    }
  }

  @Override
  public void close() {
    guard.close();
  }
}
