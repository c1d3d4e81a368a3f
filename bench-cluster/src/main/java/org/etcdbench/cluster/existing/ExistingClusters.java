package org.etcdbench.cluster.existing;

import io.etcd.jetcd.api.Member;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.CaughtUp;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.GrowthAdvice;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.GrpcProxies;
import org.etcdbench.cluster.ListedMember;
import org.etcdbench.cluster.LoadBalancers;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.NotPermittedException;
import org.etcdbench.cluster.Patience;
import org.etcdbench.cluster.PrefixKeys;
import org.etcdbench.cluster.QuotaLimits;
import org.etcdbench.cluster.grpc.AccessFailures;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.cluster.operate.Snapshots;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Grants;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.member.MemberHealth;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Alike;
import org.jspecify.annotations.Nullable;

/**
 * Connects to an existing cluster, which may be in production. A run writes only under its own
 * prefix, which must start empty and is deleted afterwards.
 */
public final class ExistingClusters implements ClusterProvider {
  private static final String CHECK_ENDPOINTS =
      "Check the endpoints and the TLS options, and that the members are running.";

  private final ExistingSettings settings;
  private final Access access;
  private final MemberFacts facts;
  private final Time time;
  private final @Nullable LeftoverCheck leftovers;
  private final GrowthAdvice growthAdvice;
  private final Map<String, Long> limitsWithoutQuota = new HashMap<>();
  private final OptionalLong writeBytes;
  private @Nullable PageReuse pageReuse;
  private boolean prefixClaimed;

  /** Creates a provider that does not check for keys left by other runs. */
  public ExistingClusters(ExistingSettings settings, Access access, MemberFacts facts, Time time) {
    this(settings, access, facts, time, null, GrowthAdvice.GENERAL, OptionalLong.empty());
  }

  /**
   * Creates a provider without connecting.
   *
   * @param facts supplies details that etcd's API lacks
   * @param leftovers checks for other runs' keys before the first write; null to skip the check
   * @param growthAdvice for a run that writes too much
   * @param writeBytes the most that all runs add to a database; empty if they have no bound
   */
  public ExistingClusters(
      ExistingSettings settings,
      Access access,
      MemberFacts facts,
      Time time,
      @Nullable LeftoverCheck leftovers,
      GrowthAdvice growthAdvice,
      OptionalLong writeBytes) {
    this.writeBytes = writeBytes;
    this.growthAdvice = growthAdvice;
    this.settings = settings;
    this.access = access;
    this.facts = facts;
    this.time = time;
    this.leftovers = leftovers;
  }

  @Override
  public String describe() {
    return "existing members at "
        + settings.urls().stream().map(URI::toString).collect(Collectors.joining(", "))
        + (verified() ? "" : ", whose certificates were not checked");
  }

  private boolean verified() {
    return access.tls().verifies()
        || settings.urls().stream().noneMatch(url -> url.getScheme().equals("https"));
  }

  @Override
  public Optional<ClusterKind> kind() {
    boolean tls = settings.urls().stream().anyMatch(url -> url.getScheme().equals("https"));
    boolean certificate = tls && !access.tls().chain().isEmpty();
    return Optional.of(
        new ClusterKind(ClusterKind.Site.EXISTING, tls, false, certificate ? true : null));
  }

  @Override
  public String etcdOrigin() {
    return "";
  }

  @Override
  public String dataFileSystem() {
    return "";
  }

  /**
   * The members behind the endpoints.
   *
   * @param endpoints with the members' names, by which a scenario may choose its target
   * @param statuses in the same order, named by host and port
   * @param listed the member list, which includes members without an endpoint
   */
  public record Members(
      List<Endpoint> endpoints, List<MemberStatus> statuses, List<ListedMember> listed) {
    public List<String> names() {
      return endpoints.stream().map(Endpoint::member).toList();
    }
  }

  private GrpcControlPlane connect(List<Endpoint> endpoints) {
    return new GrpcControlPlane(endpoints, access, time);
  }

  @Override
  public Cluster open(int members, String name) throws ClusterException, InterruptedException {
    List<Endpoint> endpoints = members().endpoints();
    GrpcControlPlane control = connect(endpoints);
    boolean fit = false;
    try {
      control.authenticate();
      control.keys().paceDeletions(true);
      Snapshots snapshots = new Snapshots(endpoints, access, time, facts, settings.hashUpToBytes());
      PageReuse reuse = requireFit(control, snapshots);
      RunPrefix prefix = new RunPrefix(settings.prefix());
      Optional<RunLease> lease =
          settings.readOnly() ? Optional.empty() : Optional.of(claim(control, prefix));
      fit = true;
      return new ExistingCluster(
          settings,
          endpoints,
          access,
          control,
          snapshots,
          lease,
          new KeyCleanup(
              new RunKeys(control.keys(), prefix.text()),
              control.keys().lateWrites(),
              new StalledMembers(
                  endpoints, control.keys(), snapshots, facts, settings.allowed(), time),
              time,
              this::report),
          new SpaceReclaimer(
              snapshots, facts, settings.urls(), access, time, settings.allowed(), reuse),
          limitsWithoutQuota,
          reuse.fileLimits());
    } finally {
      if (!fit) {
        control.close();
      }
    }
  }

  /** Call after the health check, because a full or unavailable member fails these checks too. */
  private RunLease claim(GrpcControlPlane control, RunPrefix prefix) throws ClusterException {
    requirePermission(control);
    requireNoForeignKeys(control);
    return RunLease.take(control.keys().leases(), prefix, time);
  }

  @Override
  public void close() {
    // nothing was prepared
  }

  /** The keys under one prefix. */
  private record RunKeys(PrefixKeys all, String prefix) implements KeyCleanup.Keys {
    @Override
    public long count() throws ClusterException {
      return all.count(prefix);
    }

    @Override
    public void delete() throws ClusterException {
      all.delete(prefix);
    }
  }

  /** Checks the user's permissions without writing anything. */
  private void requirePermission(GrpcControlPlane control) throws ClusterException {
    try {
      control.keys().tryPermission(settings.prefix());
    } catch (NotPermittedException e) {
      throw new NotPermittedException(Grants.ofKeys(access, settings.prefix()));
    }
  }

  private void requireNoForeignKeys(GrpcControlPlane control) throws ClusterException {
    long keys = prefixClaimed ? 0 : control.keys().count(settings.prefix());
    if (keys > 0) {
      throw new ClusterException(
          "the prefix "
              + settings.prefix()
              + " already contains "
              + keys
              + " keys that this run did not create; nothing was written");
    }
    if (leftovers != null && !prefixClaimed) {
      leftovers.beforeRun(control.keys(), settings.urls());
    }
    prefixClaimed = true;
  }

  private void report(String sentence) {
    if (leftovers != null) {
      leftovers.report(sentence);
    }
  }

  private List<Endpoint> unnamed() {
    return settings.urls().stream().map(Endpoint::of).toList();
  }

  /**
   * Asks the endpoints which members they are.
   *
   * @throws ClusterException if one does not respond, or is not a member of its own
   */
  public Members members() throws ClusterException {
    try (GrpcControlPlane unnamed = connect(unnamed())) {
      List<MemberStatus> statuses = requireAnswers(unnamed);
      require(Fitness.onlyLearners(statuses).stream().toList());
      unnamed.authenticate();
      GrpcProxies.refuse(unnamed.links());
      Map<String, Member> byId =
          unnamed.members().stream()
              .collect(Collectors.toMap(m -> Long.toHexString(m.getID()), Function.identity()));
      List<Endpoint> named = new ArrayList<>();
      for (int i = 0; i < settings.urls().size(); i++) {
        named.add(new Endpoint(name(statuses.get(i), byId), settings.urls().get(i)));
      }
      // first, because a load balancer can make any two endpoints look like one member
      List<ListedMember> listed = unnamed.listed();
      refuseLoadBalancer(unnamed, named, listed);
      requireDistinct(named);
      return new Members(named, statuses, listed);
    }
  }

  private void refuseLoadBalancer(
      GrpcControlPlane control, List<Endpoint> endpoints, List<ListedMember> listed)
      throws ClusterException {
    try {
      require(
          new LoadBalancers(access, control.tokens(), time)
              .among(endpoints, listed).stream().toList());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClusterException("interrupted while checking the endpoints", e);
    }
  }

  private static String name(MemberStatus status, Map<String, Member> byId)
      throws ClusterException {
    Member member = byId.get(status.id());
    if (member == null) {
      throw new ClusterException(
          "the member at "
              + status.endpoint()
              + " belongs to a different cluster than the first endpoint");
    }
    return GrpcControlPlane.nameOf(member);
  }

  private static void requireDistinct(List<Endpoint> endpoints) throws ClusterException {
    Map<String, List<Endpoint>> byName =
        endpoints.stream().collect(Collectors.groupingBy(Endpoint::member));
    for (List<Endpoint> same : byName.values()) {
      if (same.size() > 1) {
        throw new ClusterException(
            "endpoints "
                + same.get(0).uri()
                + " and "
                + same.get(1).uri()
                + " are the same member, "
                + same.get(0).member());
      }
    }
  }

  private List<MemberStatus> requireAnswers(GrpcControlPlane control) throws ClusterException {
    List<MemberStatus> statuses = control.awaitStatusesAsUser();
    String notPermitted = AccessFailures.statusNotPermitted(access);
    if (statuses.stream().anyMatch(status -> status.errors().contains(notPermitted))) {
      throw new NotPermittedException(notPermitted);
    }
    List<MemberStatus> silent = statuses.stream().filter(status -> !status.answered()).toList();
    if (silent.isEmpty()) {
      return statuses;
    }
    boolean some = silent.size() < statuses.size();
    List<String> advice = some ? aboutSilent(control, statuses) : List.of();
    throw new ClusterException(
        "some endpoints do not respond: "
            + Fitness.errors(silent)
            + "\n"
            + CHECK_ENDPOINTS
            + advice.stream().map("\n"::concat).collect(Collectors.joining()));
  }

  /** Advice on the members that advertise the silent endpoints; empty if none is known. */
  private List<String> aboutSilent(GrpcControlPlane control, List<MemberStatus> statuses) {
    List<String> silent =
        statuses.stream().filter(status -> !status.answered()).map(MemberStatus::endpoint).toList();
    List<ListedMember> listed;
    try {
      listed = control.listed();
    } catch (ClusterException e) {
      return List.of();
    }
    return new DownAdvice(listed, statuses, secured())
        .about(
            listed.stream()
                .filter(member -> !Collections.disjoint(member.clientUrls(), silent))
                .filter(member -> statuses.stream().noneMatch(one -> one.id().equals(member.id())))
                .map(ListedMember::id)
                .toList());
  }

  private boolean secured() {
    return access.user().isPresent() || unnamed().stream().anyMatch(Endpoint::secured);
  }

  private PageReuse requireFit(GrpcControlPlane control, Snapshots snapshots)
      throws ClusterException, InterruptedException {
    List<MemberStatus> statuses = requireAnswers(control);
    String diagnose =
        "For the cause and its remedy, run"
            + (secured() ? " this with your TLS and authentication options" : "")
            + ":\n  "
            + DownAdvice.diagnosis(statuses);
    try {
      control.awaitLeadership();
    } catch (ClusterException e) {
      throw new ClusterException(e.getMessage() + "\n" + diagnose, e);
    }
    ClusterSnapshot cluster =
        Patience.ask(
            time,
            () -> snapshots.take(false),
            taken -> taken.members().stream().allMatch(MemberStatus::answered));
    Fitness fitness = Fitness.of(cluster, facts, settings.allowed(), time);
    // after the first run, the database size already includes part of the estimated growth
    long growthBytes = prefixClaimed ? 0 : settings.growthBytes();
    PageReuse reuse = pageReuse(cluster);
    List<String> refusals =
        new ArrayList<>(fitness.refusals(growthBytes, settings.version(), growthAdvice, reuse));
    if (!fitness.down().isEmpty()) {
      refusals.addAll(new DownAdvice(listedIn(cluster), statuses, secured()).about(fitness.down()));
    } else if (fitness.alarms().isPresent()) {
      refusals.add(diagnose);
    }
    require(refusals);
    cluster.members().stream()
        .filter(member -> member.answered() && member.quota().isEmpty())
        .forEach(
            member ->
                limitsWithoutQuota.putIfAbsent(
                    member.name(), QuotaLimits.limitWithoutQuota(member.dbSizeBytes())));
    require(Patience.ask(time, this::unhealthy, List::isEmpty), diagnose);
    require(CaughtUp.awaitAll(control, time).stream().toList(), diagnose);
    if (pageReuse == null) {
      pageReuse = reuse;
      reuse.notice().ifPresent(this::report);
    }
    return reuse;
  }

  private PageReuse pageReuse(ClusterSnapshot cluster) {
    long growthBytes = settings.allowed().contains(Allowance.GROWTH) ? 0 : settings.growthBytes();
    return pageReuse != null ? pageReuse : PageReuse.of(cluster, growthBytes, writeBytes);
  }

  private static List<ListedMember> listedIn(ClusterSnapshot cluster) {
    return cluster.listed().orElse(List.of()).stream()
        .map(one -> new ListedMember(one.id(), one.name(), one.clientUrls(), one.learner()))
        .toList();
  }

  private static void require(List<String> refusals) throws ClusterException {
    if (!refusals.isEmpty()) {
      throw new ClusterException(String.join("\n", refusals));
    }
  }

  private static void require(List<String> refusals, String advice) throws ClusterException {
    if (!refusals.isEmpty()) {
      throw new ClusterException(String.join("\n", refusals) + "\n" + advice);
    }
  }

  private List<String> unhealthy() throws ClusterException, InterruptedException {
    try (Operator operator = Operator.open(settings.urls(), access, time)) {
      List<MemberHealth> failed = operator.health().stream().filter(one -> !one.healthy()).toList();
      return Alike.groups(failed, MemberHealth::error).stream()
          .map(
              same ->
                  same.names(MemberHealth::endpoint)
                      + same.form(" is not healthy: ", " are not healthy: ")
                      + same.state())
          .toList();
    }
  }
}
