package org.etcdbench.cluster.local;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.cluster.ClusterChanges;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.connected.OwnCluster;
import org.etcdbench.cluster.cpu.CpuLimits;
import org.etcdbench.cluster.operate.Snapshots;
import org.etcdbench.cluster.relay.Relay;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.MemberCpus;

/** A managed cluster whose members are local processes. */
final class LocalCluster extends OwnCluster<MemberProcess> {
  private final Path directory;
  private final Relay.Passage passage;
  private final CpuLimits limits;
  private final LocalChanges changes;

  /**
   * Takes ownership of running members.
   *
   * @param members a mutable list
   * @param launcher its directory is deleted on close
   * @param places the members' locations, in the same order
   * @param passage the relay routes, closed with the cluster
   */
  LocalCluster(
      List<MemberProcess> members,
      Access access,
      GrpcControlPlane control,
      Snapshots snapshots,
      MemberLauncher launcher,
      List<MemberLauncher.Place> places,
      Relay.Passage passage) {
    super(
        members,
        access,
        control,
        snapshots,
        "all members and the generator run on the same machine");
    this.directory = launcher.directory();
    this.passage = passage;
    this.limits = launcher.common().limits();
    this.changes = new LocalChanges(members, launcher, places);
  }

  @Override
  public Optional<ClusterChanges> changes() {
    return Optional.of(changes);
  }

  @Override
  public Optional<MemberCpus> memberCpus() {
    return Optional.of(limits.memberCpus());
  }

  /**
   * Names the cluster among all that are open. Compared configurations share their CPU limits and
   * give their clusters the same names, so this includes the work directory.
   */
  static String nameOf(Path directory) {
    return Objects.requireNonNull(directory.getParent()).getFileName()
        + "-"
        + directory.getFileName();
  }

  /** Shuts the first member down, and returns its database file. */
  Path stopAndGetDatabase() throws ClusterException, InterruptedException {
    String member = endpoints().get(0).member();
    changes.stop(member);
    return directory.resolve(member).resolve("member/snap/db");
  }

  /** See {@link Restore#bootstrapArgs}. */
  void restartAll() throws ClusterException, InterruptedException {
    changes.restartAll();
  }

  /** Disconnects and leaves the members running. */
  void disconnect() {
    control().close();
  }

  @Override
  public void close() throws ClusterException {
    super.close();
    try {
      stop(members());
      limits.release(nameOf(directory));
      WorkDirectory.delete(directory);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      throw new ClusterException("cannot remove " + directory + ": " + e.getMessage(), e);
    } finally {
      changes.close();
      passage.close();
    }
  }

  static void stop(List<MemberProcess> members) throws InterruptedException {
    members.forEach(MemberProcess::kill);
    for (MemberProcess member : members) {
      member.awaitEnd();
    }
  }
}
