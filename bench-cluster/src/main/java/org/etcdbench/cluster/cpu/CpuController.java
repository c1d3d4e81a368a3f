package org.etcdbench.cluster.cpu;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.etcdbench.cluster.cpu.Cgroups.Place;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the CPU controller available to new control groups. In version 2, a group that contains
 * processes cannot pass it on, unless it is the machine's root. The kernel accepts {@code +cpu}
 * there all the same, but makes every new child an invalid domain ({@code
 * cgroup_vet_subtree_control_enable} in kernel/cgroup/cgroup.c).
 */
final class CpuController {
  /**
   * The cgroup that takes over its parent's processes when the controller is enabled. Even if
   * empty, it signals the last {@link GroupGuard} to disable the controller again.
   */
  static final String MOVED = "etcd-bench-moved";

  private static final String PROCESSES = "cgroup.procs";
  private static final String SUBTREE_CONTROL = "cgroup.subtree_control";

  /** Processes may fork while they are being moved. */
  private static final int MAX_ROUNDS = 10;

  private static final Logger log = LoggerFactory.getLogger(CpuController.class);

  private CpuController() {}

  /**
   * Returns the cgroup under which to create new ones. In version 2 this is the topmost writable
   * one: the root of the machine, container or delegated subtree. Lower cgroups belong to its
   * manager.
   */
  static Path home(Place place) throws IOException {
    List<Path> writable = place.upwards().filter(Files::isWritable).toList();
    if (writable.isEmpty()) {
      throw new IOException(
          "cannot write to the control groups under " + place.top() + " (not running as root?)");
    }
    if (!place.unified()) {
      return writable.get(0);
    }
    Path top = writable.get(writable.size() - 1);
    if (!isOffered(top)) {
      throw new IOException("the control group " + top + " has no cpu controller");
    }
    if (!isRoot(top) && !words(top, "cgroup.type").equals(List.of("domain"))) {
      throw new IOException("the control group " + top + " is threaded");
    }
    return top;
  }

  /** Whether the quota of this version 2 group, or of groups below it, can be set. */
  static boolean isOffered(Path group) throws IOException {
    return words(group, "cgroup.controllers").contains("cpu");
  }

  /**
   * Enables the controller below our {@link #home} in version 2; a {@link GroupGuard} undoes it.
   */
  static void enableInHome(Path home) throws IOException {
    if (words(home, SUBTREE_CONTROL).contains("cpu")) {
      return;
    }
    Path moved = Files.createDirectories(home.resolve(MOVED));
    for (int round = 0; !isRoot(home) && !words(home, PROCESSES).isEmpty(); round++) {
      if (round == MAX_ROUNDS) {
        throw new IOException("cannot move all processes out of the control group " + home);
      }
      for (String process : words(home, PROCESSES)) {
        try {
          Files.writeString(moved.resolve(PROCESSES), process);
        } catch (IOException e) {
          log.debug("cannot move process {}, which may have ended", process, e);
        }
      }
    }
    enable(home);
  }

  /** Enables the controller below a version 2 group that contains no processes. */
  static void enable(Path group) throws IOException {
    Files.writeString(group.resolve(SUBTREE_CONTROL), "+cpu");
  }

  /** The root of a container has a type, and the root of the machine does not. */
  private static boolean isRoot(Path group) {
    return !Files.exists(group.resolve("cgroup.type"));
  }

  private static List<String> words(Path group, String file) throws IOException {
    String text = Files.readString(group.resolve(file), StandardCharsets.US_ASCII).strip();
    return text.isEmpty() ? List.of() : List.of(text.split("\\s+", -1));
  }
}
