package org.etcdbench.api;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.AccessException;
import org.etcdbench.core.access.AccessSettings;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.runner.LocalEtcd;
import org.etcdbench.runner.OwnClusters;
import org.etcdbench.runner.Safety;
import org.etcdbench.runner.Site;
import org.etcdbench.runner.WorkerSeat;

/**
 * Where a {@link Bench} runs, and where it saves its results.
 *
 * @param managed where members are started if there are no URLs
 * @param urls the client URLs of an existing cluster; empty for managed members
 * @param access overrides the profile's {@code access}
 * @param allMembers whether the other members are added from the cluster's member list
 * @param safety applies to an existing cluster
 * @param allowOtherEtcd whether local members may start beside another etcd
 */
record Placement(
    Site managed,
    List<URI> urls,
    Optional<Access> access,
    boolean allMembers,
    Safety safety,
    boolean allowOtherEtcd,
    Optional<Path> results,
    Optional<WorkerSeat> worker) {

  private static final Site HERE = new Site.Local(LocalEtcd.ANY, EtcdSecurity.NONE);

  static final Placement LOCAL = of(List.of(), Optional.empty());

  static Placement of(List<URI> urls, Optional<Access> access) {
    return new Placement(
        HERE, urls, access, false, Safety.DEFAULT, false, Optional.empty(), Optional.empty());
  }

  Placement on(Hosts hosts) {
    return new Placement(
        hosts.site(), urls, access, allMembers, safety, allowOtherEtcd, results, worker);
  }

  Placement withBinary(Path file) {
    if (!isManaged()) {
      throw new IllegalArgumentException(
          "etcdBinary applies only to members from EtcdBench.local or EtcdBench.ssh");
    }
    Site site = managed.with(any -> new LocalEtcd(file, null, null), managed.security());
    return new Placement(site, urls, access, allMembers, safety, allowOtherEtcd, results, worker);
  }

  boolean hasBinary() {
    return managed.processEtcd().orElseThrow().binary() != null;
  }

  boolean isManaged() {
    return urls.isEmpty();
  }

  /** Changes the safety settings, on behalf of the named method. */
  Placement protecting(String method, UnaryOperator<Safety> change) {
    if (isManaged()) {
      throw new IllegalArgumentException(method + " applies only to an existing cluster");
    }
    return new Placement(
        managed, urls, access, allMembers, change.apply(safety), allowOtherEtcd, results, worker);
  }

  Placement besideOtherEtcd() {
    if (!isManaged() || !managed.onThisMachine()) {
      throw new IllegalArgumentException(
          "allowOtherEtcd applies only to members from EtcdBench.local; for hosts, use Hosts.allowOtherEtcd");
    }
    return new Placement(managed, urls, access, allMembers, safety, true, results, worker);
  }

  Placement onAllMembers() {
    return new Placement(managed, urls, access, true, safety, allowOtherEtcd, results, worker);
  }

  Placement savingTo(Path folder) {
    return new Placement(
        managed, urls, access, allMembers, safety, allowOtherEtcd, Optional.of(folder), worker);
  }

  Placement as(WorkerSeat seat) {
    return new Placement(
        managed, urls, access, allMembers, safety, allowOtherEtcd, results, Optional.of(seat));
  }

  Site site() {
    return isManaged()
        ? managed
        : new Site.Existing(
            ofProfile ->
                new Site.Existing.Endpoints(
                    urls, access.orElseGet(() -> read(ofProfile)), allMembers),
            OwnClusters.areRunningAt(urls) ? safety.withConsent() : safety);
  }

  private static Access read(AccessSettings settings) {
    try {
      return settings.read(user -> Optional.ofNullable(System.getenv("ETCD_BENCH_PASSWORD")));
    } catch (AccessException e) {
      throw new IllegalArgumentException("access." + e.getMessage(), e);
    }
  }
}
