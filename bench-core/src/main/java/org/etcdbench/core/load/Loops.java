package org.etcdbench.core.load;

import static org.etcdbench.core.util.Units.NS_PER_S;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.load.coordination.BrokenPromises;
import org.etcdbench.core.load.record.RequestListener;
import org.etcdbench.core.load.schedule.Schedule;
import org.etcdbench.core.load.watch.Watchers;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.KeyOrder;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Phase;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Watcher;
import org.etcdbench.core.scenario.Watching;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.SpillFile;
import org.etcdbench.core.workload.WorkerShare;
import org.etcdbench.core.workload.Workload;
import org.jspecify.annotations.Nullable;

/**
 * Creates a run's load loops, which share one request sequence so that none is repeated.
 *
 * <p>Loops share no lock, buffer or histogram. They share a counter only where requests need a
 * global order: fixed request counts, watchers, leases, creating and deleting keys, the key order
 * {@code latest}, capacity searches and disturbances.
 */
public final class Loops {

  private final Time time;
  private final Scenario scenario;
  private final Workload workload;
  private final long seed;
  private final LoadWatch watch;
  private final BrokenPromises broken = new BrokenPromises();
  private final RequestNumbers numbers;
  private @Nullable Watchers watchers;
  private List<Connection> renewers = List.of();
  private volatile @Nullable Duration renewalSpread;
  private volatile @Nullable Duration grantedTtl;
  private RequestListener listener = RequestListener.NONE;
  private Saving saving = Saving.DIRECT;
  private Duration settling = Duration.ZERO;
  private boolean wholeLoads;
  private @Nullable Consumer<String> phaseListener;
  private volatile @Nullable ReleasingLoop newest;

  /** Creates a factory whose measured open loads report their requests to {@code watch}. */
  public Loops(Time time, Scenario scenario, Workload workload, int run, LoadWatch watch) {
    this.watch = watch;
    this.time = time;
    this.scenario = scenario;
    this.workload = workload;
    this.seed = mixed(scenario.data().seed(), run);
    this.numbers =
        watch == LoadWatch.NONE && hasIndependentRequests(scenario)
            ? RequestNumbers.inBlocks()
            : RequestNumbers.inOrder();
  }

  /** Whether no request depends on lower-numbered requests having been sent. */
  private static boolean hasIndependentRequests(Scenario scenario) {
    // an exact number of sequential puts must leave no key out
    return !scenario.measurement().length().exact()
        && scenario.kinds().stream()
            .noneMatch(
                kind ->
                    kind.operation().usesUpKeys()
                        || kind.operation().hasLeases()
                        || kind.data().keyOrder() == KeyOrder.LATEST);
  }

  /** Resumes the request sequence at {@code index}, so that earlier requests are not repeated. */
  public void goOnFrom(long index) {
    numbers.beginAt(index);
  }

  /** Adapts subsequent closed loops to throttled members, with an unmeasured lead-in. */
  public void expectThrottling(Duration leadIn) {
    settling = leadIn;
  }

  /**
   * Omits the lead-in and lead-out of subsequent closed loops. That suits a measurement of CPU time
   * per request, which covers the whole load in any case, but not one of latency.
   */
  public void measureWholeLoads() {
    wholeLoads = true;
  }

  /** Makes subsequent loops record the events that these watchers receive. */
  public void watchedBy(Watchers connected) {
    watchers = connected;
  }

  /** Makes subsequent loops report the name of each phase when it starts. */
  public void announcePhases(Consumer<String> started) {
    phaseListener = started;
  }

  /** Makes subsequent loops report each measured request to the listener. */
  public void tell(RequestListener told) {
    listener = told;
  }

  /** Makes subsequent loops build their results in this way. */
  public void saveWith(Saving chosen) {
    saving = chosen;
  }

  /** A mass expiry renews its leases over these connections, instead of the load's first one. */
  public void renewLeasesOver(List<Connection> connections) {
    renewers = List.copyOf(connections);
  }

  /** The largest spread of lease deadlines in a mass expiry so far; empty if there was none. */
  public Optional<Duration> renewalSpread() {
    return Optional.ofNullable(renewalSpread);
  }

  /** The longest TTL that etcd granted in a mass expiry so far; empty if there was none. */
  public Optional<Duration> grantedTtl() {
    return Optional.ofNullable(grantedTtl);
  }

  private void noteGrant(Duration ttl) {
    grantedTtl = grantedTtl().filter(known -> known.compareTo(ttl) > 0).orElse(ttl);
  }

  private void noteSpread(Duration spread) {
    renewalSpread = renewalSpread().filter(known -> known.compareTo(spread) > 0).orElse(spread);
  }

  /** The number of requests sent by all loops so far. */
  public long sent() {
    return numbers.given();
  }

  /**
   * Moves the finished seconds of the running loop from the heap to a file, and returns them. Call
   * it on one thread, which sends no requests.
   */
  public List<ReleasedWindow> release(SpillFile file) {
    ReleasingLoop loop = newest;
    return loop == null ? List.of() : loop.release(file);
  }

  /** Describes any violations of etcd's lease guarantees observed so far. */
  public Optional<String> brokenPromises() {
    return broken.sentence();
  }

  /** Creates a timed closed load, regardless of the scenario's load type. */
  public LoadLoop busy(List<Connection> connections, int clients, Duration length, Limits limits) {
    return closed(connections, clients, new IterationLength.Time(length), limits);
  }

  /** Creates a closed load of any length, regardless of the scenario's load type. */
  public LoadLoop busy(
      List<Connection> connections, int clients, IterationLength length, Limits limits) {
    return closed(connections, clients, length, limits);
  }

  /** Creates a warm-up with the scenario's load. A phased load uses its initial rate. */
  public LoadLoop warmup(
      List<Connection> connections, IterationLength length, int index, Limits limits) {
    if (!(scenario.load() instanceof OpenLoad open)) {
      return closed(connections, length, limits);
    }
    double perSec = open.warmupPerSec();
    Duration duration =
        length instanceof IterationLength.Requests requests
            ? Duration.ofNanos(Math.round(requests.count() / perSec * NS_PER_S))
            : ((IterationLength.Time) length).duration();
    return paced(connections, perSec, duration, index, limits);
  }

  /** Creates a warm-up with the scenario's open load at another rate. */
  public LoadLoop paced(
      List<Connection> connections, double perSec, Duration duration, int index, Limits limits) {
    OpenLoad open = (OpenLoad) scenario.load();
    OpenLoad even =
        new OpenLoad(open.conns(), new Rate.Constant(perSec), open.arrival(), open.maxInFlight());
    return open(
        connections, even, List.of(span(Duration.ZERO, duration)), -index, limits, LoadWatch.NONE);
  }

  /** Creates a measured iteration. A phased load has one window per phase. */
  public LoadLoop measurement(
      List<Connection> connections, IterationLength length, int index, Limits limits) {
    if (!(scenario.load() instanceof OpenLoad open)) {
      return closed(connections, length, limits);
    }
    if (scenario.operation().endsLeasesAtOnce()) {
      return expiry(connections, open, index, limits);
    }
    List<OpenWindow.Span> spans =
        scenario.phases().isEmpty()
            ? List.of(span(Duration.ZERO, ((IterationLength.Time) length).duration()))
            : scenario.phases().stream().map(p -> span(p.at(), p.end())).toList();
    LoadLoop loop = open(connections, open, spans, index, limits, watch);
    return phaseListener == null
        ? loop
        : new PhaseStarts(time, loop, scenario.phases(), phaseListener);
  }

  private LoadLoop expiry(List<Connection> connections, OpenLoad writes, int index, Limits limits) {
    Duration ttl = scenario.leases().orElseThrow();
    String prefix = workload.keys().prefix() + "leases-" + index + "/";
    return new ExpiryLoop(
        time,
        new ExpiryLoop.Leases(
            scenario.data().keySpace(), ttl, prefix, broken, this::noteGrant, this::noteSpread),
        (renewers.isEmpty() ? connections.subList(0, 1) : renewers)
            .stream().map(Connection::coordinator).toList(),
        limits,
        (granted, watched) -> {
          List<OpenWindow.Span> spans =
              List.of(
                  span(Duration.ZERO, granted), span(granted, granted.plus(limits.iteration())));
          return open(connections, writes, spans, index, limits, watched);
        });
  }

  /** Derives a seed, so that each run and iteration has different arrivals. */
  private static long mixed(long seed, int number) {
    return new SplittableRandom(seed * 0x9E3779B97F4A7C15L + number).nextLong();
  }

  private static OpenWindow.Span span(Duration from, Duration to) {
    return new OpenWindow.Span(from.toNanos(), to.toNanos());
  }

  private LoadLoop closed(List<Connection> connections, IterationLength length, Limits limits) {
    WorkerShare share = workload.share();
    IterationLength own =
        length instanceof IterationLength.Requests all
            ? new IterationLength.Requests(Math.max(1, share.of(all.count())), all.exact())
            : length;
    return closed(connections, share.of(((ClosedLoad) scenario.load()).clients()), own, limits);
  }

  private LoadLoop closed(
      List<Connection> connections, int clients, IterationLength length, Limits limits) {
    return watched(
        new ClosedLoop(
            time,
            workload,
            numbers,
            marking(connections),
            clients,
            window(clients, length),
            limits),
        limits,
        LoadWatch.NONE,
        Optional.empty());
  }

  private Window window(int clients, IterationLength length) {
    if (wholeLoads) {
      return Window.ofWholeLoad(clients, length);
    }
    // only the keys on an existing cluster have a prefix
    boolean announced = workload.writes() && !workload.keys().prefix().isEmpty();
    return announced && length instanceof IterationLength.Requests counted
        ? Window.ofAnnounced(clients, counted)
        : new Window(clients, length, settling);
  }

  private List<Connection> marking(List<Connection> connections) {
    Watchers all = watchers;
    return all == null
        ? connections
        : connections.stream().<Connection>map(one -> new MarkingConnection(one, all)).toList();
  }

  private LoadLoop watched(
      WindowedLoop load, Limits limits, LoadWatch followed, Optional<Duration> rewatchAt) {
    load.setListener(listener);
    load.setSaving(saving);
    ReleasingLoop loop = load;
    if (watchers != null) {
      WatchedLoop watched =
          new WatchedLoop(
              time, load, watchers, limits, followed, rewatchAt, this::lastsUntilLastEvent);
      watched.setSaving(saving);
      loop = watched;
    }
    newest = loop;
    return loop;
  }

  /**
   * The last watcher shows whether all keep up. A fixed number of writes is a burst, which has no
   * rate to keep up with.
   */
  private boolean lastsUntilLastEvent(Watcher row) {
    return scenario.keyWatches().isPresent()
        && (row == Watcher.EVERY || scenario.measurement().length().exact());
  }

  private Optional<Duration> rewatchAt(OpenLoad load) {
    Optional<String> name = scenario.watched().map(Watching::rewatch);
    return name.isPresent() && load.rate() instanceof Rate.Phases phased
        ? phased.phases().stream()
            .filter(phase -> phase.named().equals(name))
            .map(Phase::at)
            .findFirst()
        : Optional.empty();
  }

  private LoadLoop open(
      List<Connection> connections,
      OpenLoad load,
      List<OpenWindow.Span> spans,
      int index,
      Limits limits,
      LoadWatch watched) {
    WorkerShare share = workload.share();
    Schedule schedule = Schedule.of(load, mixed(seed, index)).share(share.index(), share.workers());
    OpenLoop loop =
        new OpenLoop(
            time,
            workload,
            numbers,
            marking(connections),
            schedule,
            spans,
            share.of(load.maxInFlight()),
            limits,
            watched);
    return watched(loop, limits, watched, rewatchAt(load));
  }
}
