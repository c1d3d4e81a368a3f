package org.etcdbench.runner;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.GrowthAdvice;
import org.etcdbench.cluster.ListedMember;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.StoreSize;
import org.etcdbench.cluster.binary.VersionPrefix;
import org.etcdbench.cluster.existing.ExistingClusters;
import org.etcdbench.cluster.existing.ExistingSettings;
import org.etcdbench.cluster.existing.LeftoverCheck;
import org.etcdbench.cluster.existing.RunPrefix;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.metrics.LifetimeReader;
import org.etcdbench.cluster.metrics.MemberPages;
import org.etcdbench.cluster.metrics.MetricsTarget;
import org.etcdbench.cluster.operate.MemberUrls;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.plan.ObserveSettings;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.run.benchmark.LoadFootprint;
import org.etcdbench.core.run.benchmark.WriteForecast;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Median;
import org.etcdbench.core.util.Units;

/**
 * An existing cluster. Its size and member names override those of the profile.
 *
 * @param listed the member list, including members without an endpoint
 * @param names the member names, in URL order
 * @param statuses the member statuses, in URL order
 */
record ExistingMembers(
    List<URI> urls,
    Access access,
    Safety safety,
    List<ListedMember> listed,
    List<String> names,
    List<MemberStatus> statuses,
    PlanningMetrics metrics,
    Time time) {

  /** Reads the members' status. */
  static ExistingMembers ask(Site.Existing site, RunOptions options, Consumer<String> progress)
      throws ClusterException, InterruptedException {
    Site.Existing.Endpoints to = site.endpoints().apply(options.profile().access());
    List<URI> urls = to.allMembers() ? discover(to, options.time(), progress) : to.urls();
    try (ExistingClusters there =
        new ExistingClusters(
            ExistingSettings.of(urls, "names"), to.access(), MemberFacts.NONE, options.time())) {
      ExistingClusters.Members members = there.members();
      return new ExistingMembers(
          urls,
          to.access(),
          site.safety(),
          members.listed(),
          members.names(),
          members.statuses(),
          new PlanningMetrics(to.access(), options.time()),
          options.time());
    }
  }

  private static List<URI> discover(
      Site.Existing.Endpoints to, Time time, Consumer<String> progress)
      throws ClusterException, InterruptedException {
    try (Operator operator = Operator.open(to.urls(), to.access(), time)) {
      MemberUrls all = operator.memberUrls();
      if (all.urls().isEmpty()) {
        throw new ClusterException(String.join("; ", all.leftOut()));
      }
      all.leftOut().forEach(progress);
      return all.urls();
    }
  }

  /** Returns the member count, including members without an endpoint. */
  int size() {
    return listed.size();
  }

  MemberNames memberNames() {
    return new MemberNames(names, (int) listed.stream().filter(ListedMember::learner).count());
  }

  /**
   * Matches the plan's metrics URLs to the members. They also supply the quota, so this applies
   * even if the plan collects no metrics.
   *
   * @throws RunRefusedException if a URL does not belong to a member that has an endpoint
   */
  MemberPages pages(Plan plan) throws InterruptedException {
    Map<String, URI> defaults = new LinkedHashMap<>();
    for (int i = 0; i < urls.size(); i++) {
      defaults.put(names.get(i), urls.get(i).resolve("/metrics"));
    }
    Map<String, String> ids = new HashMap<>();
    listed.forEach(member -> ids.put(member.name(), member.id()));
    try {
      List<MetricsTarget> assumed =
          new ObserveSettings(true, plan.observe().metricsUrls()).targets(defaults);
      return MemberPages.match(assumed, defaults, ids, access, time);
    } catch (ClusterException e) {
      throw RunRefusedException.because(e);
    }
  }

  Endpoint endpoint(int member) {
    return new Endpoint(names.get(member), urls.get(member));
  }

  List<Endpoint> endpoints() {
    return IntStream.range(0, urls.size()).mapToObj(this::endpoint).toList();
  }

  /** How much the cluster stored during planning. */
  StoreSize storeSize(MemberPages pages) throws InterruptedException {
    OptionalLong keys = OptionalLong.empty();
    for (int i = 0; i < urls.size() && keys.isEmpty(); i++) {
      keys = lifetime(pages, i).map(LifetimeReader.Lifetime::keys).orElse(keys);
    }
    return StoreSize.of(statuses, keys);
  }

  /** A member's metrics as they were during planning; empty if they cannot be read. */
  Optional<LifetimeReader.Lifetime> lifetime(MemberPages pages, int member)
      throws InterruptedException {
    return metrics.at(pages.of(endpoint(member)));
  }

  /** The members that report no quota, in their status or their metrics, if none was stated. */
  List<String> withUnknownQuota(MemberPages pages) throws InterruptedException {
    List<String> unknown = new ArrayList<>();
    for (int i = 0; i < urls.size(); i++) {
      // a quota of 0 means that it is disabled
      if (safety.quotaBytes().isEmpty()
          && statuses.get(i).quota().isEmpty()
          && lifetime(pages, i)
              .filter(page -> page.value(EtcdMetric.QUOTA_BYTES.id()).orElse(0) > 0)
              .isEmpty()) {
        unknown.add(names.get(i));
      }
    }
    return unknown;
  }

  /** The mean time of a WAL sync on the median member so far; zero if none reports it. */
  Duration typicalSync(MemberPages pages) throws InterruptedException {
    List<Double> seconds = new ArrayList<>();
    for (int i = 0; i < urls.size(); i++) {
      lifetime(pages, i)
          .flatMap(page -> page.histogram(EtcdMetric.WAL_SYNC.id()))
          .ifPresent(syncs -> syncs.mean().ifPresent(seconds::add));
    }
    return seconds.isEmpty()
        ? Duration.ZERO
        : Duration.ofNanos(Math.round(Median.upper(seconds) * Units.NS_PER_S));
  }

  ClusterProvider provider(
      Job job, String resultId, boolean startedByTool, GrowthAdvice advice, RunnerListener listener)
      throws InterruptedException {
    MemberFacts facts = pages(job.plan()).facts(safety.quotaBytes(), access, time);
    // the process ID and clock distinguish runs that start in the same second
    long mark = ProcessHandle.current().pid() * 31 ^ time.nanoTime();
    Optional<String> readOnlyKey = ExistingRanges.readOnlyKey(job.plan());
    ExistingSettings settings =
        new ExistingSettings(
            urls,
            RunPrefix.runId(resultId, Long.hashCode(mark), safety.keepKeys()),
            safety.keepKeys(),
            safety.allowed(),
            safety.hashUpToBytes(),
            WriteForecast.foreseenBytes(job.writes()),
            RunRefusedException.checked(() -> VersionPrefix.parse(job.plan().etcdVersion())),
            readOnlyKey.orElse(null),
            startedByTool);
    if (!safety.keepKeys() && readOnlyKey.isEmpty()) {
      listener.keysMayRemain(
          "keys may be left under "
              + settings.prefix()
              + "; to delete them, add your authentication options to this command: "
              + new RunPrefix(settings.prefix()).deletion(urls));
    }
    return new ExistingClusters(
        settings,
        access,
        facts,
        time,
        new LeftoverCheck(safety.removeLeftovers(), listener::progress),
        advice,
        LoadFootprint.of(job.writes()).writes().growthBytes());
  }
}
