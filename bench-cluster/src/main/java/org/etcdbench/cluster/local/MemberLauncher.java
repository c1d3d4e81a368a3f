package org.etcdbench.cluster.local;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.relay.Relay;
import org.etcdbench.core.scenario.WhatIf;

/**
 * Starts the members of one cluster, each with its own directory and ports.
 *
 * @param common the settings shared by all clusters
 * @param directory the cluster's directory
 * @param bootstrapArgs extra arguments for the initial start only
 */
record MemberLauncher(ClusterStarter common, Path directory, List<String> bootstrapArgs) {

  /**
   * A member's position and ports.
   *
   * @param index zero-based, counting removed members too
   * @param cpuSlot the zero-based CPU share; a new member reuses that of a removed one
   * @param peerPort the port on which the member listens for peers
   * @param reachedAt the advertised peer port, which is the relay's if there is one
   */
  record Place(int index, int cpuSlot, int clientPort, int peerPort, int reachedAt) {
    String name() {
      return "m" + (index + 1);
    }
  }

  String clusterName() {
    return LocalCluster.nameOf(directory);
  }

  Endpoint endpoint(Place place) {
    return new Endpoint(place.name(), URI.create(clientUrl(place)));
  }

  private String clientUrl(Place place) {
    return url(place.clientPort());
  }

  /** Returns the member's advertised peer URL. */
  String peerUrl(Place place) {
    return url(place.reachedAt());
  }

  /** Returns the relay route to the member. */
  Relay.Way way(Place place) {
    return new Relay.Way(
        place.reachedAt(), place.peerPort(), whatIf().distance().of(place.index() + 1));
  }

  WhatIf whatIf() {
    return common.settings().machine().whatIf();
  }

  private String url(int port) {
    return common.access().scheme() + "://127.0.0.1:" + port;
  }

  /**
   * Starts a member.
   *
   * @param peerUrls the advertised peer URLs by member name
   * @param joins whether the cluster already exists
   */
  MemberProcess start(Place place, Path etcd, Map<String, String> peerUrls, boolean joins)
      throws IOException {
    MemberArguments arguments =
        new MemberArguments(
            place.name(),
            directory.resolve(place.name()).toString(),
            new MemberArguments.Urls(clientUrl(place), clientUrl(place)),
            new MemberArguments.Urls(url(place.peerPort()), peerUrl(place)),
            peerUrls,
            directory.toString());
    List<String> command = new ArrayList<>();
    if (!common.settings().env().isEmpty()) {
      // Set last, so that the variables do not affect the wrappers and override their GOMAXPROCS.
      command.add("env");
      common.settings().env().forEach((name, value) -> command.add(name + "=" + value));
    }
    command.add(etcd.toString());
    command.addAll(joins ? arguments.joining() : arguments.list());
    command.addAll(common.access().memberArgs());
    command.addAll(common.settings().args());
    command.addAll(joins ? List.of() : bootstrapArgs);
    List<String> slowed = new SlowSyncs(whatIf().syncDelay().of(place.index() + 1)).wrap(command);
    List<String> limited = common.limits().within(clusterName(), place.cpuSlot(), slowed);
    return MemberProcess.start(
        endpoint(place),
        common.lifetime().wrap(limited),
        etcd,
        directory.resolve(place.name() + ".log"));
  }
}
