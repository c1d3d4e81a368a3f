package org.etcdbench.cluster.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.cpu.CpuLimits;
import org.etcdbench.core.result.MemberSetup;
import org.etcdbench.core.result.derived.MemberSetups;
import org.etcdbench.core.time.Time;

/**
 * Starts and stops clusters that outlive a command. Each has a state file that lists its processes.
 * Several commands may use the state directory concurrently.
 */
public final class StandingClusters {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,39}");
  private static final String PREFIX = "etcd-bench-cluster-";

  private final Path directory;
  private final Time time;
  private final Remover remover;

  /** Manages clusters that may have remote members. */
  public StandingClusters(Path directory, Time time, Remover remover) {
    this.directory = directory;
    this.time = time;
    this.remover = remover;
  }

  /** Starts members, which may be on other machines. */
  public interface Elsewhere {
    /**
     * Starts the members and waits until they are healthy.
     *
     * @param directory the cluster's directory, for any state that a {@link Remover} needs
     */
    List<StandingMember> start(LocalSettings settings, Path directory, Life life)
        throws ClusterException, IOException, InterruptedException;
  }

  /** Removes a cluster's members from other machines. */
  public interface Remover {
    /** Removes the members recorded in the cluster's directory and waits until they are gone. */
    void remove(Path directory) throws ClusterException, IOException, InterruptedException;
  }

  /** How long members live. */
  public enum Life {
    /** Members run until explicitly stopped. */
    OUTLIVES_US,
    /** Members exit with this process. */
    ENDS_WITH_US
  }

  /**
   * Starts a cluster and waits until it is healthy. A failure or interrupt leaves only the logs of
   * the failed members. Security files are generated in the cluster's directory.
   *
   * @param chosenBuild see {@link MemberSetup#chosenBuild}
   * @throws IllegalArgumentException if a peer delay is set, because the relay exits with this
   *     process
   * @throws ClusterException if the name is in use or the start fails
   */
  public StandingCluster up(
      String name, int members, LocalSettings settings, Optional<String> chosenBuild, Life life)
      throws ClusterException, InterruptedException {
    if (!settings.machine().peerDelay().none()) {
      throw new IllegalArgumentException(
          "peer-delay is not supported for members that keep running after etcd-bench exits");
    }
    MemberSetup setup = MemberSetups.ofLocal(settings.args(), settings.env(), chosenBuild);
    return up(
        name, settings, setup, life, (own, data, any) -> startHere(name, members, own, data, life));
  }

  /** Starts a cluster in the same way, with a custom way to start its members. */
  public StandingCluster up(
      String name, LocalSettings settings, MemberSetup setup, Life life, Elsewhere starter)
      throws ClusterException, InterruptedException {
    try (ClusterStateFile file = ClusterStateFile.lock(directory, checked(name))) {
      Optional<StandingCluster> there = ClusterStateFile.read(directory, name);
      if (there.isPresent() && !there.get().members().isEmpty()) {
        throw new ClusterException(
            "a cluster named " + name + " already exists, with " + running(there.get()));
      }
      if (there.isPresent()) {
        // an earlier start was killed, or it would still hold the lock
        requireManagedDirectory(there.get());
        remove(file, there.get());
      }
      return start(file, name, settings, setup, life, starter);
    } catch (IOException e) {
      throw new ClusterException(
          "cannot start the cluster " + name + ": " + LocalClusters.describe(e), e);
    }
  }

  private static String running(StandingCluster cluster) {
    return cluster.running() + " of " + cluster.members().size() + " members running";
  }

  private List<StandingMember> startHere(
      String name, int members, LocalSettings settings, Path data, Life life)
      throws ClusterException, InterruptedException {
    ProcessLifetime lifetime =
        life == Life.OUTLIVES_US ? DetachedLifetime.best() : DeathGuard.best();
    LocalAccess access = LocalAccess.of(settings.secured(), List.of(), time);
    LocalCluster cluster =
        new ClusterStarter(settings, access, time, Ports.FREE, lifetime, CpuLimits.NONE, null)
            .start(data, members, name);
    cluster.disconnect();
    return cluster.members().stream().map(StandingMember::of).toList();
  }

  private StandingCluster start(
      ClusterStateFile file,
      String name,
      LocalSettings settings,
      MemberSetup setup,
      Life life,
      Elsewhere starter)
      throws ClusterException, IOException, InterruptedException {
    Path root = Files.createDirectories(settings.workRoot()).toRealPath();
    Path data = Files.createTempDirectory(root, PREFIX + name + "-");
    LocalSettings own = settings.securedIn(data.resolve("access"));
    StandingCluster starting =
        new StandingCluster(name, time.now(), own.origin(), data, own.security(), List.of(), setup);
    boolean up = false;
    try {
      // write the state first, so that the members can be found if this process is killed
      file.write(starting);
      StandingCluster standing = starting.withMembers(starter.start(own, data, life));
      file.write(standing);
      up = true;
      return standing;
    } finally {
      if (!up) {
        remove(file, starting);
      }
    }
  }

  private void remove(ClusterStateFile file, StandingCluster cluster)
      throws ClusterException, IOException, InterruptedException {
    remover.remove(cluster.directory());
    Processes.kill(cluster.processes());
    WorkDirectory.delete(cluster.directory());
    file.delete();
  }

  /**
   * Returns the named cluster; empty if it was never started or has been stopped.
   *
   * @throws ClusterException if its file cannot be read
   */
  public Optional<StandingCluster> find(String name) throws ClusterException {
    try {
      return ClusterStateFile.read(directory, checked(name)).filter(c -> !c.members().isEmpty());
    } catch (IOException e) {
      throw new ClusterException(
          "cannot read the state file of the cluster " + name + ": " + LocalClusters.describe(e),
          e);
    }
  }

  /** All clusters that were started and not ended. */
  public List<StandingCluster> all() throws ClusterException {
    List<StandingCluster> all = new ArrayList<>();
    try (var files = Files.newDirectoryStream(Files.createDirectories(directory), "[!.]*.json")) {
      for (Path file : files) {
        String name = file.getFileName().toString();
        find(name.substring(0, name.length() - ".json".length())).ifPresent(all::add);
      }
      return all;
    } catch (IOException e) {
      throw new ClusterException("cannot read " + directory + ": " + LocalClusters.describe(e), e);
    }
  }

  /**
   * Kills a cluster's processes and deletes its data.
   *
   * @return the removed cluster; empty if there was none
   * @throws ClusterException if the data cannot be deleted; the call can be retried
   */
  public Optional<StandingCluster> down(String name) throws ClusterException, InterruptedException {
    try (ClusterStateFile file = ClusterStateFile.lock(directory, checked(name))) {
      Optional<StandingCluster> there = ClusterStateFile.read(directory, name);
      if (there.isPresent()) {
        requireManagedDirectory(there.get());
        remove(file, there.get());
      }
      return there;
    } catch (IOException e) {
      throw new ClusterException(
          "cannot stop the cluster " + name + ": " + LocalClusters.describe(e), e);
    }
  }

  /** Prevents an edited state file from causing the deletion of an unrelated directory. */
  private static void requireManagedDirectory(StandingCluster cluster) throws ClusterException {
    String directory = String.valueOf(cluster.directory().getFileName());
    if (!directory.startsWith(PREFIX + cluster.name() + "-")) {
      throw new ClusterException(
          "the state file of the cluster "
              + cluster.name()
              + " refers to a directory that etcd-bench did not create: "
              + cluster.directory());
    }
  }

  private static String checked(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "name must be at most 40 characters (letters, digits, '_', '.' and '-'), got: '"
              + name
              + "'");
    }
    return name;
  }
}
