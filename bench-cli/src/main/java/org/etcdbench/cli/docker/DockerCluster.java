package org.etcdbench.cli.docker;

import com.github.dockerjava.api.DockerClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.connected.OwnCluster;
import org.etcdbench.cluster.local.WorkDirectory;
import org.etcdbench.cluster.operate.Snapshots;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.MemberCpus;

/** A managed cluster in containers on this machine. */
final class DockerCluster extends OwnCluster<MemberContainer> {
  private final DockerClient client;
  private final Path directory;
  private final Ownership ownership;
  private final MemberCpus cpus;

  DockerCluster(
      DockerClient client,
      List<MemberContainer> members,
      Access access,
      GrpcControlPlane control,
      Snapshots snapshots,
      Path directory,
      Ownership ownership,
      MemberCpus cpus) {
    super(
        members,
        access,
        control,
        snapshots,
        "all members (in containers, with published ports) and the generator run on one machine");
    this.client = client;
    this.directory = directory;
    this.ownership = ownership;
    this.cpus = cpus;
  }

  @Override
  public Optional<MemberCpus> memberCpus() {
    return Optional.of(cpus);
  }

  @Override
  public void close() throws ClusterException {
    super.close();
    members().forEach(MemberContainer::close);
    ownership.removeAll(client);
    try {
      WorkDirectory.delete(directory);
    } catch (IOException e) {
      throw new ClusterException("cannot remove " + directory + ": " + e.getMessage(), e);
    }
  }
}
