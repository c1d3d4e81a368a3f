package org.etcdbench.cluster.connected;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.MemberControl;
import org.etcdbench.cluster.SharedHost;
import org.etcdbench.cluster.operate.Snapshots;
import org.etcdbench.core.access.Access;

/**
 * Base class for managed clusters, which etcd-bench starts and stops.
 *
 * @param <M> a running member
 */
public abstract class OwnCluster<M extends OwnMember> extends ConnectedCluster {
  private final List<M> members;
  private final Optional<SharedHost> sharing;

  /**
   * Creates a cluster whose members share this machine with the generator.
   *
   * @param members may change later; the load endpoints stay fixed
   * @param sharing describes the shared machine to the user
   */
  protected OwnCluster(
      List<M> members,
      Access access,
      GrpcControlPlane control,
      Snapshots snapshots,
      String sharing) {
    this(
        members,
        access,
        control,
        snapshots,
        Optional.of(SharedHost.ofAll(members.stream().map(OwnMember::endpoint).toList(), sharing)));
  }

  /**
   * Creates a cluster whose members may run on any machine.
   *
   * @param sharing empty if each member and the generator have their own machine
   */
  protected OwnCluster(
      List<M> members,
      Access access,
      GrpcControlPlane control,
      Snapshots snapshots,
      Optional<SharedHost> sharing) {
    super(members.stream().map(OwnMember::endpoint).toList(), access, control, snapshots);
    this.members = Collections.unmodifiableList(members);
    this.sharing = sharing;
  }

  /** Returns the current members, in order. */
  public final List<M> members() {
    return members;
  }

  @Override
  public final String keyPrefix() {
    return "";
  }

  @Override
  public final Optional<SharedHost> sharedHost() {
    return sharing;
  }

  @Override
  public final Map<String, String> gone() {
    Map<String, String> gone = new LinkedHashMap<>();
    for (M member : members) {
      member
          .gone()
          .map(how -> how + SystemFailure.in(member.log()).map(why -> ": " + why).orElse(""))
          .ifPresent(how -> gone.put(member.endpoint().member(), how));
    }
    return gone;
  }

  @Override
  public final Map<String, Path> logs() {
    Map<String, Path> logs = new LinkedHashMap<>();
    members.forEach(member -> logs.put(member.endpoint().member(), member.log()));
    return logs;
  }

  @Override
  public final void keepLogs(Path directory) throws IOException {
    writeLogs(members, directory);
  }

  /** Writes each member's log to a directory, which is created if necessary. */
  public static void writeLogs(List<? extends OwnMember> members, Path directory)
      throws IOException {
    Files.createDirectories(directory);
    for (OwnMember member : members) {
      member.writeLog(directory.resolve(member.endpoint().member() + ".log"));
    }
  }

  @Override
  public final Map<String, Long> processIds() {
    Map<String, Long> ids = new LinkedHashMap<>();
    members.forEach(m -> m.processId().ifPresent(id -> ids.put(m.endpoint().member(), id)));
    return ids;
  }

  @Override
  public final Optional<MemberControl> memberControl() {
    return Optional.of(new OwnMemberControl(members));
  }
}
