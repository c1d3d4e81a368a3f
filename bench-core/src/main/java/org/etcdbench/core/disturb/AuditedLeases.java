package org.etcdbench.core.disturb;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.LeaseClient;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.result.LeaseAudit;
import org.etcdbench.core.time.Time;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a lease alive at each member. Every client also looks for the leases of the others, so that
 * an end is seen in time although the lease's own member does not respond.
 */
public final class AuditedLeases implements AutoCloseable {
  public static final Duration TTL = Duration.ofSeconds(8);

  private static final Logger log = LoggerFactory.getLogger(AuditedLeases.class);
  private static final Duration PERIOD = Duration.ofMillis(500);

  /** A follower forwards a renewal to the stalled leader, so a TTL must allow several attempts. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** The first call also connects. */
  private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(30);

  private final Time time;
  private final long originNs;
  private final LeaseLedger ledger;
  private final List<LeaseClient> clients = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();

  AuditedLeases(Time time, long originNs, int run) {
    this.time = time;
    this.originNs = originNs;
    this.ledger = new LeaseLedger(run);
  }

  /** Returns when each member has granted a lease. */
  void begin(Cluster cluster) throws ClusterException {
    for (Endpoint member : cluster.endpoints()) {
      LeaseClient client = new LeaseClient(member, cluster.access(), cluster.tokens());
      clients.add(client);
      grant(member.member(), client, FIRST_TIMEOUT);
      Thread thread =
          new Thread(() -> keepAlive(member.member(), client), "lease-" + member.member());
      thread.setDaemon(true);
      threads.add(thread);
      thread.start();
    }
  }

  private void keepAlive(String member, LeaseClient client) {
    try {
      while (!Thread.currentThread().isInterrupted()) {
        long nextNs = time.nanoTime() + PERIOD.toNanos();
        ledger.lease(member).ifPresent(id -> renew(member, client, id));
        checkAndReplace(member, client);
        time.sleepUntil(nextNs);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void renew(String member, LeaseClient client, long id) {
    long sentNs = nowNs();
    try {
      if (client.renew(id, TIMEOUT)) {
        ledger.renewed(member, sentNs, nowNs());
      } else {
        ledger.ended(member, nowNs());
      }
    } catch (ClusterException e) {
      log.debug("a renewal failed", e);
      ledger.renewalFailed();
    }
  }

  private void checkAndReplace(String member, LeaseClient client) {
    try {
      LeaseClient.Listing listing = client.list(TIMEOUT);
      ledger.listed(listing, nowNs());
    } catch (ClusterException e) {
      log.debug("a listing failed", e);
      ledger.listingFailed(nowNs());
      return;
    }
    try {
      if (ledger.lease(member).isEmpty()) {
        grant(member, client, TIMEOUT);
      }
    } catch (ClusterException e) {
      log.debug("the next round tries again", e);
    }
  }

  private void grant(String member, LeaseClient client, Duration timeout) throws ClusterException {
    long sentNs = nowNs();
    ledger.granted(member, client.grant(TTL, timeout), sentNs);
  }

  private long nowNs() {
    return time.nanoTime() - originNs;
  }

  LeaseAudit audit(List<CompletedStall> stalls) {
    return ledger.audit(stalls);
  }

  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
    clients.forEach(LeaseClient::close);
  }
}
