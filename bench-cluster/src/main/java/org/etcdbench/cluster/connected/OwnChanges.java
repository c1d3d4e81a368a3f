package org.etcdbench.cluster.connected;

import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberAddResponse;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.etcdbench.cluster.Answer;
import org.etcdbench.cluster.ClusterChanges;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.GrpcControlPlane;
import org.etcdbench.cluster.MemberLink;
import org.etcdbench.cluster.MemberLinks;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.time.Time;

/**
 * Changes a managed cluster through etcd's API, wherever its members run.
 *
 * @param <M> a running member
 * @param <P> a member's location
 */
public abstract class OwnChanges<M extends OwnMember, P> implements ClusterChanges {
  private final List<M> processes;
  private final List<P> places;
  private final Path firstBinary;
  private final Access access;
  private final Time time;
  private final Map<String, Path> binaries = new HashMap<>();
  private int joined;

  /** For new members: an older binary cannot join a cluster that has been upgraded. */
  private Path newestBinary;

  /**
   * Manages members that are already running.
   *
   * @param processes a thread-safe list of the members, which this object updates
   * @param places their locations, in the same order
   * @param etcd their initial binary
   */
  protected OwnChanges(List<M> processes, List<P> places, Path etcd, Access access, Time time) {
    this.processes = processes;
    this.places = new CopyOnWriteArrayList<>(places);
    this.joined = places.size();
    this.firstBinary = etcd;
    this.newestBinary = etcd;
    this.access = access;
    this.time = time;
  }

  /**
   * Finds a place for another member.
   *
   * @param index among all members that the cluster ever had, from 0
   */
  protected abstract P newPlace(int index) throws ClusterException;

  /** The member's name and client URL. */
  protected abstract Endpoint endpoint(P place);

  /** Returns the member's advertised peer URL. */
  protected abstract String peerUrl(P place);

  /** Starts a member of a running cluster, and returns as soon as its process runs. */
  protected abstract M launch(P place, Path etcd, Map<String, String> peerUrls)
      throws ClusterException, InterruptedException;

  /** Shuts a member down gracefully, and waits until it has ended. */
  protected abstract void terminate(M member) throws ClusterException, InterruptedException;

  /** Returns the current member locations without locking. */
  protected final List<P> places() {
    return Collections.unmodifiableList(places);
  }

  private String name(P place) {
    return endpoint(place).member();
  }

  private M launch(P place, Map<String, String> peerUrls)
      throws ClusterException, InterruptedException {
    return launch(place, binaries.getOrDefault(name(place), firstBinary), peerUrls);
  }

  @Override
  public synchronized List<Endpoint> members() {
    return places.stream().map(this::endpoint).toList();
  }

  @Override
  public synchronized Endpoint add() throws ClusterException, InterruptedException {
    P place = newPlace(joined);
    MemberAddResponse added = ask("add a member", link -> link.addLearner(peerUrl(place)));
    Map<String, String> peerUrls = new HashMap<>();
    for (Member member : added.getMembersList()) {
      String name = member.getName().isEmpty() ? name(place) : member.getName();
      peerUrls.put(name, member.getPeerURLs(0));
    }
    joined++;
    places.add(place);
    binaries.put(name(place), newestBinary);
    processes.add(launch(place, peerUrls));
    return endpoint(place);
  }

  @Override
  public void promote(String member) throws ClusterException, InterruptedException {
    long id = id(member);
    try (GrpcControlPlane control = control()) {
      // with authentication, a follower cannot forward a promotion before etcd 3.5.28 and 3.6.6
      one(
          control,
          control.awaitLeadership().leader(),
          "promote member " + member,
          link -> link.promoteLearner(id));
    }
  }

  @Override
  public synchronized void remove(String member) throws ClusterException, InterruptedException {
    int index = index(member);
    long id = id(member);
    // use another member, because the removed one may exit before it responds
    try (GrpcControlPlane others = control(member)) {
      others.links().first("remove member " + member, link -> link.remove(id));
    }
    processes.get(index).end();
    processes.remove(index);
    places.remove(index);
  }

  @Override
  public void moveLeader(String to) throws ClusterException, InterruptedException {
    long id = id(to);
    try (GrpcControlPlane control = control()) {
      String leader = control.awaitLeadership().leader();
      one(control, leader, "transfer leadership to " + to, link -> link.moveLeader(id));
    }
  }

  @Override
  public void stop(String member) throws ClusterException, InterruptedException {
    terminate(process(member));
  }

  @Override
  public synchronized void start(String member) throws ClusterException, InterruptedException {
    int index = index(member);
    if (processes.get(index).gone().isEmpty()) {
      throw new ClusterException("member " + member + " is already running");
    }
    // a restarted member reads the actual membership from its data directory
    Map<String, String> peerUrls = new HashMap<>();
    places.forEach(place -> peerUrls.put(name(place), peerUrl(place)));
    processes.set(index, launch(places.get(index), peerUrls));
  }

  /** Shuts all members down, and then starts them; returns as soon as their processes run. */
  public final void restartAll() throws ClusterException, InterruptedException {
    for (Endpoint member : members()) {
      stop(member.member());
    }
    for (Endpoint member : members()) {
      start(member.member());
    }
  }

  @Override
  public synchronized void startWith(Path etcd, String member)
      throws ClusterException, InterruptedException {
    binaries.put(name(places.get(index(member))), etcd);
    newestBinary = etcd;
    start(member);
  }

  @Override
  public void defragment(String member) throws ClusterException, InterruptedException {
    try (GrpcControlPlane control = control()) {
      one(control, member, "defragment member " + member, MemberLink::defragment);
    }
  }

  @Override
  public void compact() throws ClusterException, InterruptedException {
    try (GrpcControlPlane control = control()) {
      long revision =
          control.statuses().stream()
              .map(MemberStatus::revision)
              .filter(known -> known != null)
              .mapToLong(known -> known)
              .max()
              .orElseThrow(() -> new ClusterException("no member reported its revision"));
      control.compact(revision);
    }
  }

  @Override
  public long snapshot(String member) throws ClusterException, InterruptedException {
    try (GrpcControlPlane control = control()) {
      return one(control, member, "read a snapshot of " + member, MemberLink::readSnapshot);
    }
  }

  /** Calls any running member. Skips stopped ones, which could each cost five seconds. */
  private <T> T ask(String what, MemberLinks.Call<T> call)
      throws ClusterException, InterruptedException {
    try (GrpcControlPlane control = control()) {
      return control.links().first(what, call);
    }
  }

  /** Calls one specific member. */
  private static <T> T one(
      GrpcControlPlane control, String member, String what, MemberLinks.Call<T> call)
      throws ClusterException, InterruptedException {
    MemberLink link =
        control.links().links().stream()
            .filter(one -> one.endpoint().member().equals(member))
            .findFirst()
            .orElseThrow(() -> new ClusterException("member " + member + " is not running"));
    Answer<T> answer = MemberLinks.await(call.apply(link));
    if (answer instanceof Answer.Given<T> given) {
      return given.value();
    }
    throw new ClusterException("cannot " + what + ": " + answer.reason());
  }

  private GrpcControlPlane control() throws ClusterException {
    return control("");
  }

  private GrpcControlPlane control(String without) throws ClusterException {
    GrpcControlPlane control = new GrpcControlPlane(running(without), access, time);
    boolean ready = false;
    try {
      control.authenticate();
      ready = true;
      return control;
    } finally {
      if (!ready) {
        control.close();
      }
    }
  }

  private synchronized List<Endpoint> running(String without) throws ClusterException {
    List<Endpoint> running =
        processes.stream()
            .filter(process -> process.gone().isEmpty())
            .map(OwnMember::endpoint)
            .filter(endpoint -> !endpoint.member().equals(without))
            .toList();
    if (running.isEmpty()) {
      throw new ClusterException("no member is running");
    }
    return running;
  }

  /** Looks up the member ID by peer URL, because an unstarted member has no name yet. */
  private long id(String name) throws ClusterException, InterruptedException {
    P place = place(name);
    try (GrpcControlPlane control = control()) {
      return control.members().stream()
          .filter(member -> member.getPeerURLsList().contains(peerUrl(place)))
          .mapToLong(Member::getID)
          .findFirst()
          .orElseThrow(() -> new ClusterException("the cluster has no member " + name));
    }
  }

  private synchronized P place(String name) {
    return places.get(index(name));
  }

  private synchronized M process(String name) {
    return processes.get(index(name));
  }

  /** Throws an {@link IllegalArgumentException} if there is no such member. */
  protected final synchronized int index(String name) {
    for (int i = 0; i < places.size(); i++) {
      if (name(places.get(i)).equals(name)) {
        return i;
      }
    }
    throw new IllegalArgumentException("there is no member named " + name);
  }
}
