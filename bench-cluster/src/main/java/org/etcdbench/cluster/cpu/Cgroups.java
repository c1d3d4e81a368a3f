package org.etcdbench.cluster.cpu;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Locates a process's cgroup for one controller, in v1, v2 and hybrid setups. See proc(5). */
public final class Cgroups {
  static final String SELF = "self";

  private final Path root;
  private final String controller;

  /** Reads {@code /proc} and {@code /sys} under the given root. */
  public Cgroups(Path root, String controller) {
    this.root = root;
    this.controller = controller;
  }

  /**
   * A process's group in one hierarchy.
   *
   * @param controllers none in version 2
   */
  private record Membership(List<String> controllers, Path path) {
    static Membership parse(String line) {
      String[] fields = line.split(":", 3);
      return new Membership(List.of(fields[1].split(",", -1)), Path.of(fields[2]).normalize());
    }

    boolean unified() {
      return controllers.equals(List.of(""));
    }
  }

  /**
   * A cgroup file system mount.
   *
   * @param top the cgroup at the mount point; in a container, its own
   * @param options the mount options, which list the controllers in version 1
   */
  private record Mount(Path top, Path point, String type, List<String> options) {
    static Mount parse(String line) {
      // a variable number of optional fields precedes the separator
      String[] halves = line.split(" - ", 2);
      String[] before = halves[0].split(" ", -1);
      String[] after = halves[1].split(" ", -1);
      return new Mount(
          Path.of(before[3]), Path.of(before[4]), after[0], List.of(after[2].split(",", -1)));
    }

    boolean has(Membership membership, String controller) {
      return membership.unified()
          ? type.equals("cgroup2")
          : type.equals("cgroup") && options.contains(controller);
    }
  }

  /**
   * The location of a process's cgroup.
   *
   * @param top the topmost visible cgroup
   * @param directory the process's cgroup, at or below {@code top}
   * @param unified whether this is cgroup v2
   */
  public record Place(Path top, Path directory, boolean unified) {
    /** Returns this cgroup followed by its ancestors. */
    public Stream<Path> upwards() {
      return Stream.iterate(directory, group -> group.startsWith(top), Path::getParent);
    }
  }

  /** Locates this process's cgroup; empty if unknown. */
  public Optional<Place> placeOfSelf() {
    return place(SELF);
  }

  Optional<Place> place(String process) {
    try {
      List<Membership> memberships =
          lines("proc/" + process + "/cgroup").map(Membership::parse).toList();
      // a controller bound to cgroup v1 is unavailable in v2
      Optional<Membership> membership =
          memberships.stream()
              .filter(one -> one.controllers().contains(controller))
              .findFirst()
              .or(() -> memberships.stream().filter(Membership::unified).findFirst());
      if (membership.isEmpty()) {
        return Optional.empty();
      }
      return lines("proc/" + SELF + "/mountinfo")
          .filter(line -> line.contains(" - cgroup"))
          .map(Mount::parse)
          .filter(mount -> mount.has(membership.get(), controller))
          .findFirst()
          .map(mount -> place(mount, membership.get()));
    } catch (IOException | IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
      return Optional.empty();
    }
  }

  private Stream<String> lines(String file) throws IOException {
    return Files.readAllLines(root.resolve(file), StandardCharsets.UTF_8).stream();
  }

  private Place place(Mount mount, Membership membership) {
    Path top = root.resolve(Path.of("/").relativize(mount.point()));
    // use the mount's root for a cgroup outside the mount
    Path below =
        membership.path().startsWith(mount.top())
            ? mount.top().relativize(membership.path())
            : Path.of("");
    return new Place(top, top.resolve(below).normalize(), membership.unified());
  }
}
