package org.etcdbench.cluster;

import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Credentials;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.RoundTrips;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Alike;

/** A control plane with one gRPC connection per member, separate from the load's. */
public final class GrpcControlPlane implements ControlPlane, AutoCloseable {
  /** A connected member that takes longer than this counts as unresponsive. */
  private static final Duration CONNECTED_TIMEOUT = Duration.ofMillis(1_500);

  private final Calls calls;
  private final PrefixKeys keys;
  private final Time time;

  /** Connects lazily to the members. */
  public GrpcControlPlane(List<Endpoint> endpoints, Access access, Time time) {
    this(access, time, endpoints.stream().map(one -> new MemberAddress(one, null)).toList());
  }

  private GrpcControlPlane(Access access, Time time, List<MemberAddress> addresses) {
    this.calls = new Calls(addresses, access, time);
    this.keys = new PrefixKeys(calls, time);
    this.time = time;
  }

  /** Connects lazily, and verifies the member IDs that the addresses specify. */
  public static GrpcControlPlane to(List<MemberAddress> addresses, Access access, Time time) {
    return new GrpcControlPlane(access, time, addresses);
  }

  /** Returns the authentication tokens for requests. */
  public Tokens tokens() {
    return calls.tokens();
  }

  /** Returns the member connections, which this object owns. */
  public MemberLinks links() {
    return calls.members();
  }

  /** Returns the operations on the benchmark's keys. */
  public PrefixKeys keys() {
    return keys;
  }

  /**
   * Logs in if a user is configured. Tries the next member after 5 s without any response, or after
   * 30 s if only the password check is slow.
   *
   * @throws ClusterException if no member accepts the login
   */
  public void authenticate() throws ClusterException {
    calls.authenticate();
  }

  /**
   * Creates this user with the root role and enables authentication.
   *
   * @throws ClusterException on failure, for example if the user exists
   */
  public void enableAuth(Credentials root) throws ClusterException {
    calls.any(
        "add user " + root.user(),
        channel ->
            auth(channel)
                .userAdd(
                    AuthUserAddRequest.newBuilder()
                        .setName(root.user())
                        .setPassword(root.password())
                        .build()));
    calls.any(
        "grant the root role to user " + root.user(),
        channel ->
            auth(channel)
                .userGrantRole(
                    AuthUserGrantRoleRequest.newBuilder()
                        .setUser(root.user())
                        .setRole("root")
                        .build()));
    calls.any(
        "enable authentication",
        channel -> auth(channel).authEnable(AuthEnableRequest.getDefaultInstance()));
  }

  private static AuthGrpc.AuthBlockingStub auth(ManagedChannel channel) {
    return Calls.within(Calls.LONG_TIMEOUT, AuthGrpc.newBlockingStub(channel));
  }

  /**
   * One member's view of the cluster.
   *
   * @param leaderId 0 if the member has no leader or did not respond
   * @param silent whether the member did not respond, which may be transient
   */
  private record View(MemberStatus status, long leaderId, boolean silent, boolean wantsUser) {
    static View of(MemberLink member, Answer<StatusResponse> answer) {
      return new View(
          MemberStatuses.of(member.endpoint(), answer),
          answer instanceof Answer.Given<StatusResponse> given ? given.value().getLeader() : 0,
          answer instanceof Answer.Refused<StatusResponse> refused && refused.silent(),
          answer instanceof Answer.Refused<StatusResponse> refused && refused.wantsUser());
    }

    static View interrupted(MemberLink member) {
      return new View(MemberStatuses.silent(member.endpoint(), "interrupted"), 0, false, false);
    }
  }

  @Override
  public List<MemberStatus> statuses() {
    return views().stream().map(View::status).toList();
  }

  /**
   * Like {@link #statuses}, but makes up to three attempts if a member does not respond. Logs in
   * first if a member requires that, as etcd 3.5.30 does. Asking without a token first explains a
   * failed connection better.
   *
   * @throws ClusterException if no member accepts the login
   */
  public List<MemberStatus> awaitStatusesAsUser() throws ClusterException {
    List<View> views = awaitViews();
    if (views.stream().anyMatch(View::wantsUser)) {
      authenticate();
      views = awaitViews();
    }
    return views.stream().map(View::status).toList();
  }

  private List<View> awaitViews() {
    try {
      return Patience.ask(time, this::views, all -> all.stream().noneMatch(View::silent));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return views();
    }
  }

  private List<View> views() {
    List<MemberLink> members = links().links();
    try {
      List<Answer<StatusResponse>> answers = links().ask(GrpcControlPlane::status);
      return IntStream.range(0, members.size())
          .mapToObj(i -> View.of(members.get(i), answers.get(i)))
          .toList();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return members.stream().map(View::interrupted).toList();
    }
  }

  /** The first request gets longer, because it includes connecting and class loading. */
  private static CompletableFuture<Answer<StatusResponse>> status(MemberLink member) {
    return member.statusWithin(member.answered() ? CONNECTED_TIMEOUT : MemberLink.ASKED);
  }

  @Override
  public Leadership leadership() throws ClusterException {
    List<View> views = views();
    List<MemberStatus> statuses = views.stream().map(View::status).toList();
    long term = statuses.stream().mapToLong(MemberStatus::raftTerm).max().orElse(0);
    Set<String> leaders =
        statuses.stream()
            .filter(status -> status.leader() && status.raftTerm() == term)
            .map(MemberStatus::name)
            .collect(Collectors.toSet());
    if (leaders.isEmpty() && statuses.stream().allMatch(MemberStatus::answered)) {
      leaders.addAll(leaderElsewhere(views, term));
    }
    if (leaders.size() != 1) {
      throw new ClusterException("the members do not agree on a leader: " + describe(statuses));
    }
    return new Leadership(leaders.iterator().next(), term);
  }

  /**
   * Like {@link #leadership}, but makes up to three attempts to wait out an election.
   *
   * @throws ClusterException if the members still disagree
   */
  public Leadership awaitLeadership() throws ClusterException {
    try {
      return Patience.ask(time, this::leadership);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClusterException("interrupted while waiting for a leader", e);
    }
  }

  /** Returns the agreed leader when it is not among the endpoints. */
  private Set<String> leaderElsewhere(List<View> views, long term) throws ClusterException {
    Set<Long> ids = views.stream().map(View::leaderId).collect(Collectors.toSet());
    boolean agreed =
        ids.size() == 1
            && !ids.contains(0L)
            && views.stream().allMatch(view -> view.status().raftTerm() == term);
    return agreed
        ? members().stream()
            .filter(member -> ids.contains(member.getID()))
            .map(GrpcControlPlane::nameOf)
            .collect(Collectors.toSet())
        : Set.of();
  }

  /**
   * Returns a member's name, or its hexadecimal ID if unnamed. Control characters become question
   * marks, because names appear in messages and line-based files.
   */
  public static String nameOf(Member member) {
    return member.getName().isEmpty()
        ? Long.toHexString(member.getID())
        : member.getName().replaceAll("\\p{Cntrl}", "?");
  }

  @Override
  public Optional<RoundTrips> roundTrips(String leader) throws InterruptedException {
    return ReadTimes.measure(links(), time, leader);
  }

  /** One short line per member. */
  public static String describe(List<MemberStatus> statuses) {
    return Alike.groups(statuses, status -> state(status, true)).stream()
        .map(
            same ->
                same.names(status -> status.name() + " at " + status.endpoint())
                    + state(same.members().get(0), same.members().size() == 1))
        .collect(Collectors.joining(", "));
  }

  private static String state(MemberStatus status, boolean one) {
    if (!status.answered()) {
      return (one ? " does" : " do") + " not respond (" + String.join("; ", status.errors()) + ")";
    }
    String role = status.leader() ? "leader" : "follower";
    return (one ? " is " + role : " are " + role + "s") + " in term " + status.raftTerm();
  }

  @Override
  public void prefill(long count, LongFunction<byte[]> keysByIndex, LongFunction<byte[]> values)
      throws ClusterException {
    keys.write(count, keysByIndex, values);
  }

  @Override
  public void writeHistory(
      long count, LongFunction<byte[]> keysByIndex, LongFunction<byte[]> values)
      throws ClusterException {
    keys.writeSingly(count, keysByIndex, values);
  }

  @Override
  public void clear(String prefix) throws ClusterException {
    keys.delete(prefix);
  }

  /**
   * Compacts the history before a revision and waits for every responding member to finish.
   * Millions of revisions take minutes.
   */
  @Override
  public void compact(long revision) throws ClusterException {
    calls.authenticate();
    try {
      new Compaction(links(), time, Calls.LONG_TIMEOUT).upTo(revision);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClusterException("interrupted while compacting history", e);
    }
  }

  /** Whether all members answer, are in one term with one leader, and serve linearizable reads. */
  public boolean healthy() {
    List<MemberStatus> statuses = statuses();
    boolean agreed =
        statuses.stream().allMatch(MemberStatus::answered)
            && statuses.stream().mapToLong(MemberStatus::raftTerm).distinct().count() == 1
            && statuses.stream().filter(MemberStatus::leader).count() == 1;
    return agreed && serve();
  }

  private boolean serve() {
    try {
      // etcd checks permissions after reaching quorum, so a denial also shows health
      return links().ask(member -> member.readWithin(CONNECTED_TIMEOUT)).stream()
          .allMatch(read -> read instanceof Answer.Given || read.forbidden());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Returns {@link #members} without protobuf types. */
  public List<ListedMember> listed() throws ClusterException {
    return members().stream()
        .map(
            member ->
                new ListedMember(
                    Long.toHexString(member.getID()),
                    member.getName().replaceAll("\\p{Cntrl}", "?"),
                    member.getClientURLsList(),
                    member.getIsLearner()))
        .toList();
  }

  public List<Member> members() throws ClusterException {
    calls.authenticate();
    try {
      return links().first("list the members", MemberLink::members).getMembersList();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClusterException("interrupted while listing members", e);
    }
  }

  @Override
  public void close() {
    calls.close();
  }
}
