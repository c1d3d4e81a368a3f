package org.etcdbench.core.load;

import static org.etcdbench.core.util.Units.NS_PER_S;

import com.google.common.collect.Streams;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.driver.Connection;
import org.etcdbench.core.load.record.IterationRecorder;
import org.etcdbench.core.load.record.IterationRecording;
import org.etcdbench.core.load.record.RequestListener;
import org.etcdbench.core.observe.GeneratorProbe;
import org.etcdbench.core.result.CompletionRate;
import org.etcdbench.core.result.GeneratorResult;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.time.Time;
import org.etcdbench.core.util.SpillFile;
import org.etcdbench.core.workload.Request;
import org.etcdbench.core.workload.Requests;
import org.etcdbench.core.workload.Workload;
import org.jspecify.annotations.Nullable;

/**
 * Drives a closed load for one iteration. The clients run on the driver's threads; the thread that
 * calls {@link #run} only waits, and wakes clients that pause after a failure.
 */
final class ClosedLoop implements WindowedLoop {
  /** The polling interval, which is also a client's pause after a failure. */
  private static final Duration TICK = Duration.ofMillis(20);

  /**
   * The mean interval between in-flight samples. It is long because nearly all clients are always
   * in flight, and with one client a wake-up costs as much as a request.
   */
  private static final Duration SAMPLES = Duration.ofMillis(20);

  /**
   * The polling and sampling interval once a small load has run for a second without failures. Such
   * a load writes little between polls.
   */
  private static final Duration SLOW_TICK = Duration.ofMillis(100);

  private static final Duration SLOW_TICK_AFTER = Duration.ofSeconds(1);
  private static final int FEW_CLIENTS = 8;

  /** Bounds the cost of one in-flight sample. */
  private static final int MAX_SAMPLED = 1024;

  private final Time time;
  private final List<Connection> connections;
  private final Workload workload;
  private final RequestNumbers numbers;
  private final Limits limits;
  private final Window window;
  private final List<Client> clients = new ArrayList<>();
  private final List<IterationRecorder> recorders;
  private final List<OutsideRequests> outside;
  private final ConcurrentLinkedQueue<Client> paused = new ConcurrentLinkedQueue<>();
  private final AtomicInteger active;
  private final InFlightSampler sampler;
  private int sampleOffset;
  private RequestListener listener = RequestListener.NONE;
  private Saving saving = Saving.DIRECT;
  private volatile boolean abandoned;
  private volatile boolean anyFailed;

  ClosedLoop(
      Time time,
      Workload workload,
      RequestNumbers numbers,
      List<Connection> connections,
      int clients,
      Window window,
      Limits limits) {
    this.time = time;
    this.connections = connections;
    this.workload = workload;
    this.numbers = numbers;
    this.limits = limits;
    this.window = window;
    this.recorders = Stream.generate(IterationRecorder::new).limit(workload.kinds()).toList();
    this.outside = Stream.generate(OutsideRequests::new).limit(workload.kinds()).toList();
    this.active = new AtomicInteger(clients);
    this.sampler = new InFlightSampler(time.nanoTime(), SAMPLES);
    for (Connection connection : groupedByLoop(connections, clients)) {
      ClientTally tally = new ClientTally(window, connection.endpoint().member(), outside);
      this.clients.add(new Client(this, connection, workload.newRequests(), tally));
    }
  }

  /**
   * Returns each client's connection, grouped by event loop. Consecutive allocations are adjacent
   * in memory, so this order avoids false sharing between loops.
   */
  private static List<Connection> groupedByLoop(List<Connection> connections, int clients) {
    return IntStream.range(0, clients)
        .mapToObj(i -> connections.get(i % connections.size()))
        .collect(Collectors.groupingBy(Connection::loop, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .flatMap(List::stream)
        .toList();
  }

  /**
   * Runs until the measured requests have ended and all clients have stopped. An interrupt ends the
   * load at once; an interrupt while waiting for clients abandons them.
   */
  @Override
  public List<LoopResult> run() {
    GeneratorProbe probe = GeneratorProbe.start(time, connections);
    Instant startedAt = time.now();
    long startedNs = time.nanoTime();
    window.loadStarts(startedNs);
    clients.forEach(Client::start);
    StopReason reason = null;
    try {
      reason = awaitWindow(startedNs);
    } catch (InterruptedException e) {
      reason = StopReason.interrupted();
    }
    window.end(time.nanoTime());
    GeneratorProbe.Stretch cost = probe.lap();
    long ended = clients.stream().mapToLong(Client::endedCount).sum();
    boolean waited = awaitClients(reason);
    if (!waited) {
      reason = StopReason.interrupted();
    }
    if (clients.stream().anyMatch(Client::inFlight)) {
      limits.failed(workload.writes(), Outcome.TIMEOUT);
    }
    List<ClientTally> tallies = clients.stream().map(Client::tally).toList();
    for (ClientTally.Success edge : EdgeRequests.toRecord(tallies)) {
      record(
          edge.kind(),
          Outcome.OK,
          edge.member(),
          edge.startNs(),
          edge.responseNs(),
          edge.serviceNs());
    }
    abandoned = true;
    int unanswered = waited ? active.get() : 0;
    List<IterationRecording> kinds =
        saving.run(
            reason != null && reason.kind() == StopReason.Kind.INTERRUPTED,
            () -> recorders.stream().map(IterationRecorder::finish).toList());
    IterationRecording all = saving.run(false, () -> IterationRecording.merge(kinds));
    long okOutside = OutsideRequests.merge(outside).okFor(all);
    GeneratorResult generator = generator(cost, ended, okOutside, tallies);
    return List.of(
        new LoopResult(
            startedAt.plusNanos(window.openedNsOr(startedNs) - startedNs),
            measuredNs(tallies),
            all,
            generator,
            unanswered,
            reason,
            workload.mixed() ? parts(kinds, generator) : List.of()));
  }

  /**
   * The time that the measured successes represent. The throughput is the work that was done in the
   * window ÷ its length, where a request at an edge counts in part. Results count whole requests,
   * so they get the length that gives the same quotient.
   */
  private long measuredNs(List<ClientTally> tallies) {
    long measured = tallies.stream().mapToLong(ClientTally::measured).sum();
    double served = tallies.stream().mapToDouble(ClientTally::served).sum();
    return measured == 0 || served == 0
        ? window.lengthNs()
        : Math.max(1, Math.round(window.lengthNs() * (measured / served)));
  }

  private List<LoopResult.Part> parts(List<IterationRecording> kinds, GeneratorResult generator) {
    return Streams.zip(
            kinds.stream(),
            outside.stream(),
            (kind, around) ->
                new LoopResult.Part(
                    kind, generator.part(kind.requests(), null, around.okFor(kind)), null))
        .toList();
  }

  private GeneratorResult generator(
      GeneratorProbe.Stretch cost, long ended, long okOutside, List<ClientTally> tallies) {
    long completed = tallies.stream().mapToLong(ClientTally::completedWhileOpen).sum();
    long clockNs = window.lengthNs();
    return new GeneratorResult(
        cost.elapsedNs(),
        cost.cpuNs(),
        cost.busiestThreadPct(),
        ended,
        sampler.result().orElse(null),
        null,
        clockNs == 0 ? null : new CompletionRate(completed * NS_PER_S / clockNs, clockNs),
        cost.compilationNs(),
        cost.driverCpuNs(),
        okOutside);
  }

  private @Nullable StopReason awaitWindow(long startedNs) throws InterruptedException {
    while (!window.ended()) {
      Optional<StopReason> stop = limits.agreed().apply(reasonToStop(startedNs));
      if (stop.isPresent()) {
        return stop.get();
      }
      boolean calm =
          clients.size() <= FEW_CLIENTS
              && !anyFailed
              && time.nanoTime() - startedNs > SLOW_TICK_AFTER.toNanos();
      sampler.every(calm ? SLOW_TICK : SAMPLES);
      sampleUntil(time.nanoTime() + (calm ? SLOW_TICK : TICK).toNanos());
      recorders.forEach(IterationRecorder::collect);
      resumePaused();
    }
    return null;
  }

  /** The time limit also ends the wait for slow clients, but a complete window stays valid. */
  private Optional<StopReason> reasonToStop(long startedNs) {
    long nowNs = time.nanoTime();
    Optional<StopReason> reason = limits.reasonToStop(nowNs - startedNs);
    if (reason.isPresent()
        && reason.get().kind() == StopReason.Kind.LIMIT
        && window.reachedItsLength(nowNs)) {
      window.end(nowNs);
      return Optional.empty();
    }
    return reason;
  }

  private void sampleUntil(long untilNs) throws InterruptedException {
    while (untilNs - time.nanoTime() > 0 && !window.ended()) {
      long nextNs = sampler.nextNs();
      time.sleepUntil(untilNs - nextNs < 0 ? untilNs : nextNs);
      long nowNs = time.nanoTime();
      if (sampler.isDue(nowNs)) {
        sample(nowNs);
      }
    }
  }

  private void sample(long nowNs) {
    if (window.isOpen()) {
      sampler.sample(nowNs, inFlight());
    } else {
      sampler.skip(nowNs);
    }
  }

  /** Estimates the requests in flight from a rotating subset of the clients. */
  private double inFlight() {
    int part = Math.min(clients.size(), MAX_SAMPLED);
    int count = 0;
    for (int i = 0; i < part; i++) {
      count += clients.get((sampleOffset + i) % clients.size()).inFlight() ? 1 : 0;
    }
    sampleOffset = (sampleOffset + part) % clients.size();
    return (double) count * clients.size() / part;
  }

  /** Waits a bounded time for the clients to stop; returns false if interrupted. */
  private boolean awaitClients(@Nullable StopReason reason) {
    boolean interrupted = reason != null && reason.kind() == StopReason.Kind.INTERRUPTED;
    long deadlineNs = time.nanoTime() + limits.responseTimeout(interrupted).toNanos();
    try {
      while (active.get() > 0 && time.nanoTime() - deadlineNs < 0) {
        resumePaused();
        time.sleep(Duration.ofMillis(1));
      }
      return true;
    } catch (InterruptedException e) {
      return false;
    }
  }

  private void resumePaused() {
    // A client that fails synchronously is queued again, and must wait for the next round.
    for (int left = paused.size(); left > 0; left--) {
      paused.remove().start();
    }
  }

  @Override
  public List<ReleasedWindow> release(SpillFile file) {
    Instant now = time.now();
    long openNs = window.sinceOpenedNs(time.nanoTime());
    long seconds = TimeUnit.NANOSECONDS.toSeconds(openNs - FINISHED_AFTER_NS);
    if (seconds <= 0) {
      return List.of();
    }
    List<IterationRecording> kinds =
        recorders.stream().map(kind -> kind.release(seconds, file)).toList();
    return window.closed()
        ? List.of()
        : List.of(
            ReleasedWindow.of(
                now.minusNanos(openNs),
                TimeUnit.SECONDS.toNanos(seconds),
                kinds,
                workload.mixed()));
  }

  @Override
  public void setListener(RequestListener requestListener) {
    listener = requestListener;
  }

  @Override
  public void setSaving(Saving chosen) {
    saving = chosen;
  }

  @Override
  public List<OpenWindow.Span> spans() {
    return List.of(new OpenWindow.Span(0, limits.iteration().plus(Limits.GRACE).toNanos()));
  }

  @Override
  public boolean counts(long intendedNs) {
    return window.holds(intendedNs);
  }

  @Override
  public boolean isWithin(int index, long atNs) {
    return window.holds(atNs);
  }

  @Override
  public int windowOf(long intendedNs) {
    return 0;
  }

  @Override
  public long sinceBeganNs(long intendedNs) {
    return window.sinceOpenedNs(intendedNs);
  }

  long nanoTime() {
    return time.nanoTime();
  }

  Request next(Requests requests) {
    return requests.next(numbers.next(), 0);
  }

  void stopped() {
    active.decrementAndGet();
  }

  void pause(Client client) {
    anyFailed = true;
    paused.add(client);
  }

  void failed(Request request, Outcome outcome) {
    limits.failed(request.operation().writes(), outcome);
  }

  /** Records a request in the second of the window in which it started. */
  void record(
      int kind, Outcome outcome, String member, long startNs, long responseNs, long serviceNs) {
    if (abandoned) {
      return;
    }
    listener.recorded(kind, outcome, Math.max(0, responseNs));
    recorders
        .get(kind)
        .record(
            outcome,
            member,
            window.sinceOpenedNs(startNs),
            Math.max(0, responseNs),
            Math.max(0, serviceNs),
            Math.max(0, responseNs - serviceNs));
  }

  void errorText(int kind, String message) {
    if (!abandoned) {
      recorders.get(kind).errorText(message);
    }
  }
}
