package org.etcdbench.cluster.metrics;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.MemberLink;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.time.Time;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a member's quota and peers from its metrics, by default at its client URL. Returns no facts
 * if the metrics are unavailable. Thread-safe.
 */
public final class FactsFromMetrics implements MemberFacts {
  private static final Logger log = LoggerFactory.getLogger(FactsFromMetrics.class);

  private static final String REMOTE = "Remote";
  private static final String FROM = "From";
  private static final Set<String> WANTED =
      Set.of(
          EtcdMetric.QUOTA_BYTES.id(),
          EtcdMetric.ACTIVE_PEERS.id(),
          EtcdMetric.PEER_RECEIVED_BYTES.id());

  private final PageClient client;
  private final Function<Endpoint, MetricsTarget> targets;

  /** Reads metrics from the members' client URLs. */
  public FactsFromMetrics(Access access, Time time) {
    this(MemberPages.atClientUrls(Map.of())::of, access, time);
  }

  /** Reads metrics from each member's target, and ignores a page that describes another member. */
  FactsFromMetrics(Function<Endpoint, MetricsTarget> targets, Access access, Time time) {
    this.targets = targets;
    this.client = new PageClient(time, MemberLink.ASKED, access.tls().sslContext());
  }

  @Override
  public Optional<Facts> of(Endpoint member) throws InterruptedException {
    MetricsTarget target = targets.apply(member);
    try {
      String page = client.fetch(target.url()).get().text();
      return Optional.of(facts(ServerIds.require(page, target.memberId())));
    } catch (ExecutionException | IOException | PageFormatException e) {
      log.debug("no metrics at {}", target.url(), e);
      return Optional.empty();
    }
  }

  static Facts facts(String page) throws PageFormatException {
    Map<String, Boolean> active = new HashMap<>();
    Map<String, Double> received = new HashMap<>();
    List<Long> quotas = new ArrayList<>();
    TextFormat.read(
        page,
        (name, zero) -> WANTED.contains(name),
        sample -> {
          if (sample.name().equals(EtcdMetric.QUOTA_BYTES.id())) {
            quotas.add(Math.round(sample.value()));
          } else if (sample.name().equals(EtcdMetric.ACTIVE_PEERS.id())) {
            active.put(sample.labels().getOrDefault(REMOTE, ""), sample.value() > 0);
          } else {
            received.put(sample.labels().getOrDefault(FROM, ""), sample.value());
          }
        });
    Map<String, Peer> peers = new HashMap<>();
    active.forEach((id, link) -> peers.put(id, new Peer(link, received.getOrDefault(id, 0.0))));
    // A quota of 0 means that it is disabled.
    return new Facts(quotas.stream().mapToLong(Long::longValue).filter(q -> q > 0).max(), peers);
  }
}
