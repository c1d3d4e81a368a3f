package org.etcdbench.core.cluster;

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
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Credentials;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.driver.Tokens;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.RoundTrips;
import org.etcdbench.core.time.Time;

/** Talks to each member over a connection of its own, apart from those that carry load. */
public final class GrpcControlPlane implements ControlPlane, AutoCloseable {
  /** What a member that answers regularly needs at most; one that needs longer stands still. */
  private static final Duration REGULAR = Duration.ofMillis(1_500);

  private final Calls calls;
  private final PrefixKeys keys;
  private final Time time;

  /**
   * Connects to these members; returns at once.
   *
   * @param access how they let us in
   * @param time tells when tokens are to be renewed
   */
  public GrpcControlPlane(List<Endpoint> endpoints, Access access, Time time) {
    this(access, time, endpoints.stream().map(one -> new MemberAddress(one, null)).toList());
  }

  private GrpcControlPlane(Access access, Time time, List<MemberAddress> addresses) {
    this.calls = new Calls(addresses, access, time);
    this.keys = new PrefixKeys(calls, time);
    this.time = time;
  }

  /** The same, where it may be known who is meant. */
  public static GrpcControlPlane to(List<MemberAddress> addresses, Access access, Time time) {
    return new GrpcControlPlane(access, time, addresses);
  }

  /** What requests to the members carry. */
  public Tokens tokens() {
    return calls.tokens();
  }

  /** The connections to the members, which are closed with this. */
  public MemberLinks links() {
    return calls.members();
  }

  /** The keys that are ours. */
  public PrefixKeys keys() {
    return keys;
  }

  /**
   * Lets the members know the user, if there is one. A member that does not respond at all gets
   * five seconds, and one that is slow to check the password gets 30. Then the next one is asked.
   *
   * @throws ClusterException if none lets it in
   */
  public void authenticate() throws ClusterException {
    calls.authenticate();
  }

  /**
   * Has the members let in users only, and makes this one the first, who may do everything.
   *
   * @throws ClusterException if it cannot be done, as when there are users already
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
    return Calls.within(Calls.LARGE, AuthGrpc.newBlockingStub(channel));
  }

  /**
   * What a member says.
   *
   * @param status of itself
   * @param leaderId whom it takes for the leader; 0 for nobody, or if it does not answer
   * @param silent whether nothing was heard of it, which may pass
   */
  private record View(MemberStatus status, long leaderId, boolean silent) {
    static View of(MemberLink member, Answer<StatusResponse> answer) {
      return new View(
          MemberStatuses.of(member.endpoint(), answer),
          answer instanceof Answer.Given<StatusResponse> given ? given.value().getLeader() : 0,
          answer instanceof Answer.Refused<StatusResponse> refused && refused.silent());
    }

    static View interrupted(MemberLink member) {
      return new View(MemberStatuses.silent(member.endpoint(), "interrupted"), 0, false);
    }
  }

  @Override
  public List<MemberStatus> statuses() {
    return views().stream().map(View::status).toList();
  }

  /**
   * The same, with patience for members that do not answer at once: they are asked up to three
   * times.
   */
  public List<MemberStatus> awaitStatuses() {
    try {
      return Patience.ask(time, this::views, all -> all.stream().noneMatch(View::silent)).stream()
          .map(View::status)
          .toList();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return statuses();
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

  /** The first answer needs a connection, and code of ours that has never run. */
  private static CompletableFuture<Answer<StatusResponse>> status(MemberLink member) {
    return member.statusWithin(member.answered() ? REGULAR : MemberLink.ASKED);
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
   * The same, with patience for an election that is under way: they are asked up to three times.
   *
   * @throws ClusterException if they do not agree then either
   */
  public Leadership awaitLeadership() throws ClusterException {
    try {
      return Patience.ask(time, this::leadership);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClusterException("interrupted while waiting for a leader", e);
    }
  }

  /** Whom our members agree on, if that is a member that we have no endpoint of. */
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
   * A member's name, or its id as etcdctl prints it if it has none. What cannot be printed, as a
   * line's end, is a question mark: names stand in lines of files and sentences.
   */
  public static String nameOf(Member member) {
    return member.getName().isEmpty()
        ? Long.toHexString(member.getID())
        : member.getName().replaceAll("\\p{Cntrl}", "?");
  }

  @Override
  public Optional<RoundTrips> roundTrips(String leader) throws InterruptedException {
    return new ReadTimes(links(), time).measure(leader);
  }

  /** One short line per member. */
  public static String describe(List<MemberStatus> statuses) {
    return statuses.stream()
        .map(
            status ->
                status.name()
                    + " at "
                    + status.endpoint()
                    + (status.answered()
                        ? " is "
                            + (status.leader() ? "leader" : "follower")
                            + " in term "
                            + status.raftTerm()
                        : " does not respond (" + String.join("; ", status.errors()) + ")"))
        .collect(Collectors.joining(", "));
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
   * Drops the history of all keys before a revision, and waits until every member that answers has
   * removed it, which takes minutes where there are millions of revisions.
   */
  @Override
  public void compact(long revision) throws ClusterException {
    calls.authenticate();
    try {
      new Compaction(links(), time).upTo(revision);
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
      // that a user may not read a key is said after the cluster has agreed on it
      return links().ask(member -> member.readWithin(REGULAR)).stream()
          .allMatch(read -> read instanceof Answer.Given || read.forbidden());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** The same in our own words. */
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

  /** All members that the cluster says it has. */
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
