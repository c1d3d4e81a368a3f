package org.etcdbench.core.cluster.operate;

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
import org.etcdbench.core.access.Access;
import org.etcdbench.core.cluster.Answer;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.GrpcControlPlane;
import org.etcdbench.core.cluster.GrpcProxies;
import org.etcdbench.core.cluster.MemberAddress;
import org.etcdbench.core.cluster.MemberLink;
import org.etcdbench.core.cluster.MemberLinks;
import org.etcdbench.core.cluster.MemberStatuses;
import org.etcdbench.core.driver.Tokens;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.result.member.DataHashes;
import org.etcdbench.core.result.member.DefragReport;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.core.result.member.MemberHealth;
import org.etcdbench.core.time.Time;

/**
 * What an operator asks and tells members. A member that is down costs its own answer only, at most
 * five seconds, and is named in it. Nothing is ever done twice.
 *
 * <p>Safe for use by several threads; a thread that is interrupted while it waits gets an {@link
 * InterruptedException}, and what was asked may still be done.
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
   * Connects to whoever answers at these URLs, and lets them know the user if there is one, which
   * costs five seconds for each of them that does not answer, until one does.
   *
   * @param urls their client URLs, at least one
   * @param access how they let us in
   * @throws ClusterException if there is a user whom none of them lets in
   */
  public static Operator open(List<URI> urls, Access access, Time time) throws ClusterException {
    return openAt(urls.stream().map(MemberAddress::of).toList(), access, time);
  }

  /**
   * The same, to these members; where another one answers, they are not reached.
   *
   * @param addresses where they are, at least one
   */
  public static Operator openAt(List<MemberAddress> addresses, Access access, Time time)
      throws ClusterException {
    if (addresses.isEmpty()) {
      throw new IllegalArgumentException("endpoints must be >= 1, got: 0");
    }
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
   * What each member says of itself, or why it says nothing, in the order of the URLs. Where two
   * lead to one member, or to two clusters, that is among its errors.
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

  /** Whether each member serves, in the order of the URLs. */
  public List<MemberHealth> health() throws InterruptedException {
    return new HealthCheck(members).run();
  }

  /**
   * The member list, as the first member has it that answers.
   *
   * @throws ClusterException if none answers
   */
  public List<MemberEntry> members() throws ClusterException, InterruptedException {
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

  /** The URLs of the members that are asked. */
  public List<URI> urls() {
    return members.links().stream().map(link -> link.endpoint().uri()).toList();
  }

  /**
   * Where all members of the member list can be asked: each at a URL that it advertises, or that
   * was given, and at which it answers itself. Nobody named those that are only advertised, so a
   * user whom all are to know over secured connections is not told to them over another. A member
   * that has not started has none.
   *
   * @throws ClusterException if no member answers
   */
  public MemberAddresses allMembers() throws ClusterException, InterruptedException {
    List<MemberEntry> listed = members();
    refuseProxy(listed);
    MemberSearch search = new MemberSearch(listed, urls(), whoAnswers(members), plainToo());
    Set<URI> open = search.open();
    if (open.isEmpty()) {
      return search.result(Map.of());
    }
    try (MemberLinks further =
        MemberLinks.open(
            open.stream().map(MemberAddress::of).toList(), access, control.tokens(), time)) {
      return search.result(whoAnswers(further));
    }
  }

  /** The URLs of {@link #allMembers}. */
  public MemberUrls memberUrls() throws ClusterException, InterruptedException {
    MemberAddresses all = allMembers();
    return new MemberUrls(all.addresses().stream().map(MemberAddress::url).toList(), all.leftOut());
  }

  /** Which URL leads to which member, by its id; those where nobody answers are missing. */
  private static Map<URI, String> whoAnswers(MemberLinks asked) throws InterruptedException {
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

  /** Whether members that nobody named may be asked over connections that are not secured. */
  private boolean plainToo() {
    return access.user().isEmpty()
        || !members.links().stream().allMatch(link -> link.endpoint().secured());
  }

  /**
   * What a member says of itself that nobody named. It gets the user's token if it proves who it
   * is, or if that crosses the network in plain text already, and never the password.
   */
  MemberStatus statusAt(MemberAddress address) throws InterruptedException {
    boolean proven = address.endpoint().secured() && access.tls().verifies();
    boolean asUser = proven || plainToo();
    Access known = asUser ? access : new Access(access.tls(), null);
    Tokens tokens = asUser ? control.tokens() : Tokens.NONE;
    try (MemberLinks one = MemberLinks.open(List.of(address), known, tokens, time)) {
      return status(one.links().get(0), one.ask(MemberLink::status).get(0));
    }
  }

  /** The hashes of the members' data at one revision, in the order of the URLs. */
  public DataHashes hashes() throws InterruptedException {
    return new HashCheck(members, time).run();
  }

  /**
   * The alarms that are raised, as the first member has them that answers.
   *
   * @throws ClusterException if none answers
   */
  public List<ActiveAlarm> alarms() throws ClusterException, InterruptedException {
    return alarmMembers().stream().map(Operator::alarm).toList();
  }

  /**
   * Takes all alarms back that are raised. One whose cause goes on is raised again.
   *
   * @return those that were
   * @throws ClusterException if none answers, or refuses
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
   * Defragments the members one at a time, followers first and the leader last; stops at the first
   * that is not healthy. May take minutes; an interruption leaves the member whose turn it is at
   * its work.
   */
  public DefragReport defragment(DefragListener listener) throws InterruptedException {
    return new Defragmentation(members, listener, time).run();
  }

  @Override
  public void close() {
    control.close();
  }
}
