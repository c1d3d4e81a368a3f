package org.etcdbench.core.cluster.local;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.cluster.relay.Relay;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.scenario.WhatIf;

/**
 * Starts the members of one cluster, each in a directory and at ports of its own.
 *
 * @param common what all clusters have in common
 * @param directory of the cluster
 * @param bootstrapArgs further arguments for the start that creates the cluster
 */
record MemberLauncher(Starter common, Path directory, List<String> bootstrapArgs) {

  /**
   * Where a member is.
   *
   * @param index among all members that the cluster ever had, from 0
   * @param cpuSlot which CPU share it uses, from 0; a new member reuses that of a removed one
   * @param clientPort for clients
   * @param peerPort where it listens for other members
   * @param reachedAt where these reach it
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

  /** Where others reach it. */
  String peerUrl(Place place) {
    return url(place.reachedAt());
  }

  /** How the relay passes other members on to it. */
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
   * Starts one.
   *
   * @param etcd the binary
   * @param peerUrls where each member of the cluster is reached by others, by name
   * @param joins whether the others are there already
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
    List<String> command = new ArrayList<>(List.of(etcd.toString()));
    command.addAll(joins ? arguments.joining() : arguments.list());
    command.addAll(common.access().memberArgs());
    command.addAll(common.settings().args());
    command.addAll(joins ? List.of() : bootstrapArgs);
    List<String> slowed = new SlowSyncs(whatIf().syncDelay().of(place.index() + 1)).wrap(command);
    List<String> limited = common.limits().within(clusterName(), place.cpuSlot(), slowed);
    return MemberProcess.start(
        endpoint(place), common.tie().wrap(limited), directory.resolve(place.name() + ".log"));
  }
}
