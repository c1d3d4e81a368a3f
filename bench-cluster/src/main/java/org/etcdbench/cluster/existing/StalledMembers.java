package org.etcdbench.cluster.existing;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.PrefixKeys;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.operate.Snapshots;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.time.Time;

/** Detects stalled members. Best effort, because some may have no reachable client URL. */
final class StalledMembers implements KeyCleanup.StallDetector {
  /** Java's message for a closed port: the member has exited and its buffered writes are lost. */
  private static final String ENDED = "Connection refused";

  private static final int CONNECT_MS = 1_000;

  private final List<Endpoint> endpoints;
  private final PrefixKeys keys;
  private final Snapshots snapshots;
  private final MemberFacts facts;
  private final Set<Allowance> allowed;
  private final Time time;
  private boolean packetsLost;

  StalledMembers(
      List<Endpoint> endpoints,
      PrefixKeys keys,
      Snapshots snapshots,
      MemberFacts facts,
      Set<Allowance> allowed,
      Time time) {
    this.endpoints = endpoints;
    this.keys = keys;
    this.snapshots = snapshots;
    this.facts = facts;
    this.allowed = allowed;
    this.time = time;
  }

  @Override
  public List<String> now() throws InterruptedException {
    List<String> silent = new ArrayList<>();
    List<Optional<String>> failures = keys.failures();
    for (int i = 0; i < failures.size(); i++) {
      String reason = failures.get(i).orElse(ENDED);
      if (!reason.contains(ENDED)) {
        Endpoint endpoint = endpoints.get(i);
        silent.add("member " + endpoint.member() + " did not respond (" + reason + ")");
        packetsLost |= !accepts(endpoint.uri());
      }
    }
    return silent.isEmpty() ? others() : silent;
  }

  /** Whether the host is alive. The kernel accepts connections even for a stalled process. */
  private static boolean accepts(URI member) {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(new InetSocketAddress(member.getHost(), member.getPort()), CONNECT_MS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public boolean packetsLost() {
    return packetsLost;
  }

  /** Checks members without an endpoint, because a former leader may hold forwarded writes. */
  private List<String> others() throws InterruptedException {
    Set<String> known = endpoints.stream().map(Endpoint::member).collect(Collectors.toSet());
    ClusterSnapshot cluster = snapshots.take(false);
    Fitness fitness = Fitness.of(cluster, facts, allowed, time);
    return cluster.listed().orElse(List.of()).stream()
        .filter(member -> !known.contains(member.name()))
        .flatMap(member -> fitness.missing(member).stream())
        .toList();
  }
}
