package org.etcdbench.core.cluster.local;

import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberAddResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.etcdbench.core.cluster.Answer;
import org.etcdbench.core.cluster.ClusterChanges;
import org.etcdbench.core.cluster.ClusterException;
import org.etcdbench.core.cluster.GrpcControlPlane;
import org.etcdbench.core.cluster.MemberLink;
import org.etcdbench.core.cluster.MemberLinks;
import org.etcdbench.core.cluster.relay.Relay;
import org.etcdbench.core.driver.Endpoint;
import org.etcdbench.core.result.MemberStatus;

/** Changes a cluster whose members are processes on this machine. */
final class LocalChanges implements ClusterChanges, AutoCloseable {
  private final List<MemberProcess> processes;
  private final MemberLauncher launcher;
  private final List<MemberLauncher.Place> places;
  private final Map<String, Path> binaries = new HashMap<>();
  private final List<Relay.Passage> passages = new ArrayList<>();
  private int joined;

  /** For new members: an older binary cannot join a cluster that has been upgraded. */
  private Path newestBinary;

  /**
   * Of members that run.
   *
   * @param processes what runs them, which is kept up to date; safe for use by several threads
   * @param places where they are, in the same order
   */
  LocalChanges(
      List<MemberProcess> processes, MemberLauncher launcher, List<MemberLauncher.Place> places) {
    this.processes = processes;
    this.launcher = launcher;
    this.places = new CopyOnWriteArrayList<>(places);
    this.joined = places.size();
    this.newestBinary = launcher.common().settings().etcd();
  }

  @Override
  public synchronized List<Endpoint> members() {
    return places.stream().map(launcher::endpoint).toList();
  }

  @Override
  public synchronized Endpoint add() throws ClusterException, InterruptedException {
    MemberLauncher.Place place = newPlace();
    MemberAddResponse added = ask("add a member", link -> link.addLearner(launcher.peerUrl(place)));
    Map<String, String> peerUrls = new HashMap<>();
    for (Member member : added.getMembersList()) {
      String name = member.getName().isEmpty() ? place.name() : member.getName();
      peerUrls.put(name, member.getPeerURLs(0));
    }
    joined++;
    places.add(place);
    binaries.put(place.name(), newestBinary);
    processes.add(launch(place, peerUrls));
    return launcher.endpoint(place);
  }

  private MemberLauncher.Place newPlace() throws ClusterException {
    Relay relay = launcher.common().relay();
    try {
      List<Integer> ports = launcher.common().ports().pick(relay == null ? 2 : 3);
      MemberLauncher.Place place =
          new MemberLauncher.Place(
              joined, freeCpuSlot(), ports.get(0), ports.get(1), ports.get(relay == null ? 1 : 2));
      if (relay != null) {
        passages.add(relay.open(List.of(new Relay.Way(place.reachedAt(), place.peerPort()))));
      }
      return place;
    } catch (IOException e) {
      throw new ClusterException(
          "cannot find a free port for another member: " + e.getMessage(), e);
    }
  }

  /** A member that is down keeps its slot, because it may be restarted. */
  private int freeCpuSlot() {
    BitSet taken = new BitSet();
    places.forEach(place -> taken.set(place.cpuSlot()));
    return taken.nextClearBit(0);
  }

  private MemberProcess launch(MemberLauncher.Place place, Map<String, String> peerUrls)
      throws ClusterException {
    Path etcd = binaries.getOrDefault(place.name(), launcher.common().settings().etcd());
    try {
      return launcher.start(place, etcd, peerUrls, true);
    } catch (IOException e) {
      throw new ClusterException(
          "cannot start member " + place.name() + ": " + LocalClusters.describe(e), e);
    }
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
          link -> link.promote(id));
    }
  }

  @Override
  public synchronized void remove(String member) throws ClusterException, InterruptedException {
    int index = index(member);
    long id = id(member);
    // the member itself may end before it can say that it was removed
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
    process(member).stop();
  }

  @Override
  public synchronized void start(String member) throws ClusterException, InterruptedException {
    int index = index(member);
    if (processes.get(index).gone().isEmpty()) {
      throw new ClusterException("member " + member + " is already running");
    }
    // a member that has data knows the others from there
    Map<String, String> peerUrls = new HashMap<>();
    places.forEach(place -> peerUrls.put(place.name(), launcher.peerUrl(place)));
    processes.set(index, launch(places.get(index), peerUrls));
  }

  @Override
  public synchronized void startWith(Path etcd, String member)
      throws ClusterException, InterruptedException {
    binaries.put(places.get(index(member)).name(), etcd);
    newestBinary = etcd;
    start(member);
  }

  @Override
  public void cutOff(List<String> members) throws ClusterException {
    Relay relay = launcher.common().relay();
    if (relay == null) {
      throw new ClusterException(
          "cutting off a member requires peer-delay, which routes peer traffic through etcd-bench");
    }
    members.forEach(this::index);
    SocketOwners.require(SocketOwners.PROC);
    relay.let(
        members.isEmpty()
            ? Relay.Gate.OPEN
            : (callerPort, way) -> !separated(members, callerPort, way));
  }

  /**
   * Of a connection that nobody has any more nothing is known, and nothing needs to be. Holds no
   * lock: changes that wait for members do, and members wait for the relay, which asks this.
   */
  private boolean separated(List<String> apart, int callerPort, int way) {
    Optional<String> to =
        places.stream()
            .filter(place -> place.reachedAt() == way)
            .map(MemberLauncher.Place::name)
            .findFirst();
    Optional<String> from =
        processes.stream()
            .filter(process -> process.processId().isPresent())
            .filter(process -> SocketOwners.holds(process.processId().getAsLong(), callerPort, way))
            .map(process -> process.endpoint().member())
            .findFirst();
    return from.isPresent()
        && to.isPresent()
        && apart.contains(from.get()) != apart.contains(to.get());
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

  /** Any member that runs; one that is asked in vain costs five seconds. */
  private <T> T ask(String what, MemberLinks.Call<T> call)
      throws ClusterException, InterruptedException {
    try (GrpcControlPlane control = control()) {
      return control.links().first(what, call);
    }
  }

  /** This member and no other. */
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
    GrpcControlPlane control =
        new GrpcControlPlane(
            running(without), launcher.common().access().access(), launcher.common().time());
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
            .map(MemberProcess::endpoint)
            .filter(endpoint -> !endpoint.member().equals(without))
            .toList();
    if (running.isEmpty()) {
      throw new ClusterException("no member is running");
    }
    return running;
  }

  /** As the cluster has it; a member that was never started has no name there yet. */
  private long id(String name) throws ClusterException, InterruptedException {
    MemberLauncher.Place place = place(name);
    try (GrpcControlPlane control = control()) {
      return control.members().stream()
          .filter(member -> member.getPeerURLsList().contains(launcher.peerUrl(place)))
          .mapToLong(Member::getID)
          .findFirst()
          .orElseThrow(() -> new ClusterException("the cluster has no member " + name));
    }
  }

  private synchronized MemberLauncher.Place place(String name) {
    return places.get(index(name));
  }

  private synchronized MemberProcess process(String name) {
    return processes.get(index(name));
  }

  private synchronized int index(String name) {
    for (int i = 0; i < places.size(); i++) {
      if (places.get(i).name().equals(name)) {
        return i;
      }
    }
    throw new IllegalArgumentException("there is no member named " + name);
  }

  /** Ends the ways to members that joined. */
  @Override
  public synchronized void close() {
    passages.forEach(Relay.Passage::close);
  }
}
