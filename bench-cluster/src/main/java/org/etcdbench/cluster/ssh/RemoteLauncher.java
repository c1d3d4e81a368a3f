package org.etcdbench.cluster.ssh;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.MemberArguments;

/**
 * Starts the members of one cluster on their hosts.
 *
 * @param directory the cluster's directory, relative to each connection's directory
 * @param logs the local directory for the members' logs
 * @param args extra arguments for every member
 * @param env extra environment variables of every member
 * @param outlives whether members log to a file on their host, to outlive this process
 * @param bootstrapArgs extra arguments for the initial start only
 */
record RemoteLauncher(
    Deployment deployment,
    String directory,
    Path logs,
    List<String> args,
    Map<String, String> env,
    boolean outlives,
    List<String> bootstrapArgs) {
  /**
   * A member's position and host.
   *
   * @param index zero-based, counting removed members too
   */
  record Place(int index, Host host) {
    String name() {
      return "m" + (index + 1);
    }
  }

  Endpoint endpoint(Place place) {
    return new Endpoint(place.name(), URI.create(url(place, place.host().ports().client())));
  }

  /** Returns the data directory, relative to the connection's directory on the host. */
  String dataDirectory(Place place) {
    return directory + "-" + place.name();
  }

  String peerUrl(Place place) {
    return url(place, place.host().ports().peer());
  }

  URI metricsUrl(Place place) {
    return URI.create(url(place, place.host().ports().metrics()) + "/metrics");
  }

  private String url(Place place, int port) {
    return deployment.access().scheme() + "://" + place.host().authority(port);
  }

  /**
   * Starts a member and returns as soon as its process runs.
   *
   * @param etcd a binary of the deployment
   * @param peerUrls of all members of the cluster, by name
   * @param joins whether the cluster is already running
   */
  RemoteMember start(Place place, Path etcd, Map<String, String> peerUrls, boolean joins)
      throws ClusterException, InterruptedException {
    Host host = place.host();
    String data = dataDirectory(place);
    String clientUrl = endpoint(place).uri().toString();
    MemberArguments arguments =
        new MemberArguments(
            place.name(),
            host.path(data),
            new MemberArguments.Urls(clientUrl, clientUrl),
            new MemberArguments.Urls(peerUrl(place), peerUrl(place)),
            peerUrls,
            "etcd-bench-" + Integer.toHexString(logs.toString().hashCode()));
    List<String> call =
        new ArrayList<>(
            List.of(
                "member",
                deployment.copiesOf(etcd).checksumOn(host),
                data,
                outlives ? "file" : "stream"));
    env.forEach((name, value) -> call.add(name + "=" + value));
    call.add("--");
    call.addAll(joins ? arguments.joining() : arguments.list());
    call.addAll(deployment.securityArgs(host));
    if (host.ports().http() != null) {
      call.add("--listen-client-http-urls=" + url(place, host.ports().metrics()));
    }
    call.addAll(args);
    call.addAll(joins ? List.of() : bootstrapArgs);
    try {
      Files.createDirectories(logs);
    } catch (IOException e) {
      throw new ClusterException("cannot create " + logs + ": " + e.getMessage(), e);
    }
    return RemoteMember.start(host, endpoint(place), call, logs.resolve(place.name() + ".log"));
  }

  /** Kills a member if it runs, and deletes its data. */
  void discard(Place place) throws HostException, InterruptedException {
    place
        .host()
        .ssh()
        .run("delete the data of member " + place.name(), List.of("discard", dataDirectory(place)));
  }
}
