package org.etcdbench.cluster.local;

import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.AccessException;
import org.etcdbench.core.result.MemberSetup;
import org.jspecify.annotations.Nullable;

/**
 * A managed cluster that keeps running after the command that started it.
 *
 * @param etcd the etcd version and origin
 * @param directory holds the members' data and logs
 * @param security null for no TLS or authentication
 * @param members empty during startup
 * @param setup null if an older version started the cluster; see {@link #memberSetup}
 */
public record StandingCluster(
    String name,
    Instant startedAt,
    String etcd,
    Path directory,
    @Nullable LocalSecurity security,
    List<StandingMember> members,
    @Nullable MemberSetup setup) {

  public StandingCluster {
    Objects.requireNonNull(name, "name is null");
    Objects.requireNonNull(startedAt, "startedAt is null");
    Objects.requireNonNull(etcd, "etcd is null");
    Objects.requireNonNull(directory, "directory is null");
    members = List.copyOf(members);
  }

  public List<URI> urls() {
    return members.stream().map(StandingMember::url).toList();
  }

  /** The recorded setup of the members; without details if there is none. */
  public MemberSetup memberSetup() {
    return setup == null ? new MemberSetup(true, null, null, null) : setup;
  }

  /** Returns the security settings; empty without TLS or authentication. */
  public Optional<LocalSecurity> secured() {
    return Optional.ofNullable(security);
  }

  /**
   * Loads the client's TLS material and credentials.
   *
   * @throws ClusterException if the files are missing or invalid
   */
  public Access access() throws ClusterException {
    try {
      return security == null ? Access.OPEN : security.access();
    } catch (AccessException e) {
      throw new ClusterException("cannot access the cluster " + name + ": " + e.getMessage(), e);
    }
  }

  StandingCluster withMembers(List<StandingMember> running) {
    return new StandingCluster(name, startedAt, etcd, directory, security, running, setup);
  }

  /** Counts the running members. Remote members are assumed to be running. */
  public int running() {
    return processes().size()
        + (int) members.stream().filter(member -> member.host() != null).count();
  }

  /** Returns the cluster's live processes, even if its startup was killed. */
  List<ProcessHandle> processes() {
    Processes ours = new Processes(directory);
    return members.isEmpty()
        ? ours.all()
        : members.stream().map(member -> member.process(ours)).flatMap(Optional::stream).toList();
  }
}
