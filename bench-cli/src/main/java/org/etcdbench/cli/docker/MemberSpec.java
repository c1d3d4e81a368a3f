package org.etcdbench.cli.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.LogConfig;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import com.github.dockerjava.api.model.Volume;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.cluster.cpu.ContainerCpus;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalAccess;
import org.etcdbench.cluster.local.MemberArguments;
import org.etcdbench.core.scenario.Scenario;

/**
 * The configuration of one member's container.
 *
 * @param number the member number, from 1
 * @param members the cluster size
 * @param clientPort the port published on loopback
 * @param token the unique cluster token
 */
record MemberSpec(int number, int members, int clientPort, String token, LocalAccess access) {
  private static final int CLIENT_PORT = 2379;
  private static final int PEER_PORT = 2380;

  /** Mounted as a volume, so that writes bypass the container's overlay file system. */
  private static final String DATA = "/etcd-bench/data";

  private static final Path TLS = Path.of("/etcd-bench/tls");

  private static String name(int number) {
    return "m" + number;
  }

  /** All possible member names, which are also the host names on the peer network. */
  static List<String> names() {
    return IntStream.rangeClosed(1, Scenario.MAX_MEMBERS).mapToObj(MemberSpec::name).toList();
  }

  String name() {
    return name(number);
  }

  /** The published client URL, which the member also advertises. */
  Endpoint endpoint() {
    return new Endpoint(name(), URI.create(access.scheme() + "://127.0.0.1:" + clientPort));
  }

  private String peerUrl(int number) {
    return access.scheme() + "://" + name(number) + ":" + PEER_PORT;
  }

  /** The etcd command with all its arguments. */
  List<String> command(List<String> extraArgs) {
    Map<String, String> peerUrls =
        IntStream.rangeClosed(1, members)
            .boxed()
            .collect(Collectors.toMap(i -> name(i), this::peerUrl));
    List<String> command = new ArrayList<>(List.of("etcd"));
    command.addAll(
        new MemberArguments(
                name(),
                DATA,
                new MemberArguments.Urls(
                    access.scheme() + "://0.0.0.0:" + CLIENT_PORT, endpoint().uri().toString()),
                new MemberArguments.Urls(
                    access.scheme() + "://0.0.0.0:" + PEER_PORT, peerUrl(number)),
                peerUrls,
                token)
            .list());
    command.addAll(access.memberArgs(TLS));
    command.addAll(extraArgs);
    return command;
  }

  /** Copies the TLS files into the container. Call before starting the container. */
  void copyFiles(DockerClient client, String id) throws IOException {
    if (!access.memberFiles().isEmpty()) {
      client
          .copyArchiveToContainerCmd(id)
          .withRemotePath("/")
          .withTarInputStream(RootOwnedArchive.tar(TLS, access.memberFiles()))
          .exec();
    }
  }

  /**
   * Builds the request that creates this member's container.
   *
   * @param image the image ID
   * @param containerName must be unique on the engine
   * @param quota the CPU limit; empty for none
   */
  CreateContainerCmd container(
      DockerClient client,
      String image,
      String containerName,
      String network,
      Ownership ownership,
      Optional<ContainerCpus.Quota> quota,
      DockerSettings settings) {
    ExposedPort port = ExposedPort.tcp(CLIENT_PORT);
    Ports.Binding loopback = Ports.Binding.bindIpAndPort("127.0.0.1", clientPort);
    HostConfig host =
        HostConfig.newHostConfig()
            .withNetworkMode(network)
            .withPortBindings(new PortBinding(loopback, port))
            // the engine's default logging driver may discard logs
            .withLogConfig(new LogConfig(LogConfig.LoggingType.JSON_FILE));
    quota.ifPresent(cpus -> host.withCpuPeriod(cpus.periodUs()).withCpuQuota(cpus.quotaUs()));
    Map<String, String> env = new TreeMap<>(settings.env());
    quota.ifPresent(cpus -> env.putIfAbsent("GOMAXPROCS", Integer.toString(cpus.threads())));
    return client
        .createContainerCmd(image)
        .withName(containerName)
        .withLabels(ownership.labels())
        .withCmd(command(settings.args()))
        // the volume is owned by root
        .withUser("0")
        .withVolumes(new Volume(DATA))
        .withExposedPorts(port)
        .withAliases(name())
        .withEnv(env.entrySet().stream().map(one -> one.getKey() + "=" + one.getValue()).toList())
        .withHostConfig(host);
  }
}
