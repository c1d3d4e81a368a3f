package org.etcdbench.cluster.local;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The command-line arguments common to all managed members.
 *
 * @param peerUrls the advertised peer URLs by member name
 * @param token a unique cluster token, which keeps out foreign members that reuse a port
 */
public record MemberArguments(
    String name,
    String dataDirectory,
    Urls clients,
    Urls peers,
    Map<String, String> peerUrls,
    String token) {

  public MemberArguments {
    peerUrls = Map.copyOf(peerUrls);
  }

  /** A listen URL and the corresponding advertised URL. */
  public record Urls(String listen, String advertise) {}

  /** Returns the arguments for bootstrapping a new cluster. */
  public List<String> list() {
    return list("new");
  }

  /** Returns the arguments for joining a cluster that has already added this member. */
  public List<String> joining() {
    return list("existing");
  }

  private List<String> list(String state) {
    String cluster =
        new TreeMap<>(peerUrls)
            .entrySet().stream()
                .map(member -> member.getKey() + "=" + member.getValue())
                .collect(Collectors.joining(","));
    return List.of(
        "--name=" + name,
        "--data-dir=" + dataDirectory,
        "--listen-client-urls=" + clients.listen(),
        "--advertise-client-urls=" + clients.advertise(),
        "--listen-peer-urls=" + peers.listen(),
        "--initial-advertise-peer-urls=" + peers.advertise(),
        "--initial-cluster=" + cluster,
        "--initial-cluster-state=" + state,
        "--initial-cluster-token=" + token,
        LocalSettings.QUOTA_OPTION + LocalSettings.DEFAULT_QUOTA_BYTES,
        "--logger=zap",
        "--log-outputs=stderr");
  }
}
