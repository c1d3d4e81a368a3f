package org.etcdbench.cluster.operate;

import io.etcd.jetcd.api.AlarmMember;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.StatusResponse;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.cluster.Answer;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.GrpcProxies;
import org.etcdbench.cluster.MemberAddress;
import org.etcdbench.cluster.MemberLink;
import org.etcdbench.cluster.MemberLinks;
import org.etcdbench.cluster.MemberStatuses;
import org.etcdbench.cluster.grpc.Tokens;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.RoundTrips;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.result.member.DataHashes;
import org.etcdbench.core.result.member.DefragReport;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.core.result.member.MemberHealth;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.Require;

/**
 * Administrative queries and commands, like those of etcdctl. A member that is down is reported as
 * such within five seconds and does not affect the others. No operation is repeated.
 *
 * <p>Thread-safe. A request may still take effect after an {@link InterruptedException}.
 */
public final class Operator implements AutoCloseable {
  private final GrpcControlPlane control;
  private final MemberLinks members;
  private final Access access;
  private final Time time;

  private Operator(GrpcControlPlane control, Access access, Time time) {
    this.control = control;
    this.members = control.links();
    this.access = access;
    this.time = time;
  }

  /**
   * Connects to one or more client URLs and logs in if a user is configured. Each unresponsive
   * member tried delays the login by five seconds.
   *
   * @throws ClusterException if no member accepts the login
   */
  public static Operator open(List<URI> urls, Access access, Time time) throws ClusterException {
    return openAt(urls.stream().map(MemberAddress::of).toList(), access, time);
  }

  /** Like {@link #open}, but treats a response from an unexpected member as a failure. */
  public static Operator openAt(List<MemberAddress> addresses, Access access, Time time)
      throws ClusterException {
    Require.atLeast("endpoints", addresses.size(), 1);
    GrpcControlPlane control = GrpcControlPlane.to(addresses, access, time);
    try {
      control.authenticate();
    } catch (ClusterException e) {
      control.close();
      throw e;
    }
    return new Operator(control, access, time);
  }

  /**
   * Returns each member's status or error, in URL order. A URL that leads to a duplicate member or
   * another cluster is flagged with an error.
   */
  public List<MemberStatus> statuses() throws InterruptedException {
    List<Answer<StatusResponse>> answers = members.ask(MemberLink::status);
    List<Answer<StatusResponse>> distinct = members.distinct(answers);
    List<MemberStatus> statuses = new ArrayList<>();
    for (int i = 0; i < answers.size(); i++) {
      MemberLink link = members.links().get(i);
      boolean again = answers.get(i) instanceof Answer.Given && !distinct.get(i).reason().isEmpty();
      statuses.add(
          again
              ? status(link, answers.get(i)).withError(distinct.get(i).reason())
              : status(link, distinct.get(i)));
    }
    return statuses;
  }

  static MemberStatus status(MemberLink link, Answer<StatusResponse> answer) {
    return MemberStatuses.of(link.endpoint(), answer);
  }

  /** Returns each member's health, in URL order. */
  public List<MemberHealth> health() throws InterruptedException {
    return new HealthCheck(members).run();
  }

  /**
   * Times reads to find the round trips between the leader and the other voters, for up to 4 s.
   *
   * @param leader its name in {@link #statuses}
   * @return empty if a member does not respond
   */
  public Optional<RoundTrips> roundTrips(String leader) throws InterruptedException {
    return control.roundTrips(leader);
  }

  /**
   * Returns the member list from the first member that responds.
   *
   * @throws ClusterException if no member responds
   */
  public List<MemberEntry> members() throws ClusterException, InterruptedException {
    return list(members);
  }

  /** Like {@link #members}, but empty on failure, because learners do not serve the list. */
  public List<MemberEntry> membersIfKnown() throws InterruptedException {
    try {
      return members();
    } catch (ClusterException e) {
      return List.of();
    }
  }

  /**
   * Returns which members the queries so far did not cover, because no URL leads to them.
   *
   * @return empty if that is unknown, as when no member has responded
   */
  public Optional<MemberCoverage> coverage() throws InterruptedException {
    return MemberCoverage.of(members);
  }

  static List<MemberEntry> list(MemberLinks members) throws ClusterException, InterruptedException {
    return members.first("list the members", MemberLink::members).getMembersList().stream()
        .map(Operator::entry)
        .toList();
  }

  /**
   * Refuses a member list that comes from an {@code etcd grpc-proxy}.
   *
   * @throws ClusterException if it does
   */
  public void refuseProxy(List<MemberEntry> listed) throws ClusterException {
    if (listed.stream().anyMatch(MemberEntry::proxy)) {
      GrpcProxies.refuse(members);
    }
  }

  /** Whether the members refuse the login of the user because authentication is not enabled. */
  public static boolean authDisabled(List<URI> urls, Access access, Time time)
      throws InterruptedException {
    List<MemberAddress> addresses = urls.stream().map(MemberAddress::of).toList();
    try (MemberLinks links = MemberLinks.open(addresses, access, Tokens.NONE, time)) {
      return links.authDisabled(access.user().orElseThrow());
    }
  }

  private static MemberEntry entry(Member member) {
    return new MemberEntry(
        Long.toHexString(member.getID()),
        member.getName(),
        member.getPeerURLsList(),
        member.getClientURLsList(),
        member.getIsLearner());
  }

  /** Returns the client URLs that this operator queries. */
  public List<URI> urls() {
    return members.links().stream().map(link -> link.endpoint().uri()).toList();
  }

  /**
   * Finds an advertised or user-supplied URL for every started member. If a user is configured and
   * all supplied URLs use TLS, plaintext URLs are skipped to protect the credentials.
   *
   * @throws ClusterException if no member responds
   */
  public MemberAddresses allMembers() throws ClusterException, InterruptedException {
    List<MemberEntry> listed = members();
    refuseProxy(listed);
    MemberSearch search =
        new MemberSearch(listed, urls(), memberIdsByUrl(members), allowPlaintext());
    Set<URI> open = search.open();
    if (open.isEmpty()) {
      return search.result(Map.of());
    }
    try (MemberLinks further =
        MemberLinks.open(
            open.stream().map(MemberAddress::of).toList(), access, control.tokens(), time)) {
      return search.result(memberIdsByUrl(further));
    }
  }

  /** The URLs of {@link #allMembers}. */
  public MemberUrls memberUrls() throws ClusterException, InterruptedException {
    MemberAddresses all = allMembers();
    return new MemberUrls(all.addresses().stream().map(MemberAddress::url).toList(), all.leftOut());
  }

  /** Returns the responding member's ID by URL, omitting unresponsive URLs. */
  private static Map<URI, String> memberIdsByUrl(MemberLinks asked) throws InterruptedException {
    List<Answer<MemberListResponse>> answers = asked.ask(MemberLink::members);
    Map<URI, String> found = new HashMap<>();
    for (int i = 0; i < answers.size(); i++) {
      URI url = asked.links().get(i).endpoint().uri();
      if (answers.get(i) instanceof Answer.Given<?> given) {
        Optional.ofNullable(given.from()).ifPresent(from -> found.put(url, from.memberId()));
      }
    }
    return found;
  }

  /** Whether discovered members may be contacted without TLS. */
  private boolean allowPlaintext() {
    return access.user().isEmpty()
        || !members.links().stream().allMatch(link -> link.endpoint().secured());
  }

  /**
   * Returns the status of a discovered member. Never sends the password, and sends the token only
   * over verified TLS or if the user's own endpoints already expose it.
   */
  MemberStatus statusAt(MemberAddress address) throws InterruptedException {
    boolean proven = address.endpoint().secured() && access.tls().verifies();
    boolean asUser = proven || allowPlaintext();
    Access known = asUser ? access : new Access(access.tls(), null);
    Tokens tokens = asUser ? control.tokens() : Tokens.NONE;
    try (MemberLinks one = MemberLinks.open(List.of(address), known, tokens, time)) {
      return status(one.links().get(0), one.ask(MemberLink::status).get(0));
    }
  }

  /**
   * The hashes of the members' data at one revision, in the order of the URLs. Voting members that
   * no URL leads to follow with an error, so the data counts as equal only if all were compared.
   */
  public DataHashes hashes() throws InterruptedException {
    return new HashCheck(members, time).run();
  }

  /**
   * Returns the active alarms from the first member that responds.
   *
   * @throws ClusterException if no member responds
   */
  public List<ActiveAlarm> alarms() throws ClusterException, InterruptedException {
    return alarmMembers().stream().map(Operator::alarm).toList();
  }

  /**
   * Disarms all active alarms. etcd raises an alarm again if its cause persists.
   *
   * @return the disarmed alarms
   * @throws ClusterException if the request fails on every member
   */
  public List<ActiveAlarm> disarm() throws ClusterException, InterruptedException {
    List<ActiveAlarm> disarmed = new ArrayList<>();
    for (AlarmMember alarm : alarmMembers()) {
      AlarmRequest request =
          AlarmRequest.newBuilder()
              .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
              .setAlarmValue(alarm.getAlarmValue())
              .setMemberID(alarm.getMemberID())
              .build();
      members.first("disarm " + kindOf(alarm), link -> link.alarm(request));
      disarmed.add(alarm(alarm));
    }
    return List.copyOf(disarmed);
  }

  private List<AlarmMember> alarmMembers() throws ClusterException, InterruptedException {
    AlarmRequest all = AlarmRequest.getDefaultInstance();
    return members.first("list the alarms", link -> link.alarm(all)).getAlarmsList();
  }

  /** The names in etcd's {@code rpc.proto}; jetcd's copy of it lacks CORRUPT. */
  static String kindOf(AlarmMember alarm) {
    return switch (alarm.getAlarmValue()) {
      case 0 -> "NONE";
      case 1 -> "NOSPACE";
      case 2 -> "CORRUPT";
      default -> "UNKNOWN_" + alarm.getAlarmValue();
    };
  }

  private static ActiveAlarm alarm(AlarmMember alarm) {
    return new ActiveAlarm(Long.toHexString(alarm.getMemberID()), kindOf(alarm));
  }

  /**
   * Defragments the members one at a time, leader last, and stops if any is unhealthy. May take
   * minutes. An interrupt does not cancel the defragmentation in progress.
   */
  public DefragReport defragment(DefragGuard guard, DefragListener listener)
      throws InterruptedException {
    return new Defragmentation(members, guard, listener, time).run();
  }

  @Override
  public void close() {
    control.close();
  }
}
