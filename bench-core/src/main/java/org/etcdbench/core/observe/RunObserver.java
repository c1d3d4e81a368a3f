package org.etcdbench.core.observe;

import static org.etcdbench.core.util.Units.NS_PER_MS;
import static org.etcdbench.core.util.Units.PERCENT;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.etcdbench.cluster.cpu.CpuQuotas;
import org.etcdbench.cluster.cpu.OthersOnCores;
import org.etcdbench.cluster.metrics.MetricsTarget;
import org.etcdbench.cluster.metrics.SamplingPeriod;
import org.etcdbench.cluster.metrics.Scraper;
import org.etcdbench.core.observe.log.LogWatch;
import org.etcdbench.core.result.GeneratorPauses;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.MemberEvents;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.SeriesColumn;
import org.etcdbench.core.result.SeriesPoint;
import org.etcdbench.core.result.derived.CompactionStart;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Observes the members and the generator from {@link #start} to {@link #end}, both of which must be
 * called while no load runs. Metrics are scraped at both ends, and by a background thread every
 * second, or less often if that would cost too much.
 */
public final class RunObserver implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(RunObserver.class);
  private static final Duration PERIOD = Duration.ofSeconds(1);
  private static final Path PROCESSES = Path.of("/proc");

  /** A member that uses this fraction of its CPU limit counts as having exhausted it. */
  private static final double USED_UP = 0.9;

  private final Time time;
  private final Scraper scraper;
  private final long scrapePeriodNs;
  private final LogWatch logs;
  private final GcWatch gc;
  private final PauseMeter pauses;
  private final GeneratorProbe probe;
  private final @Nullable MachineProbe machine;
  private final ThrottlingWatch throttling;
  private final CpuWaits waits;
  private final ProcessUse use;
  private final OthersOnCores others;
  private final Queue<SeriesPoint> generator = new ConcurrentLinkedQueue<>();
  private final Thread thread;
  private final long startedNs;
  private final boolean wholeAtStart;
  private final boolean scrapes;

  private RunObserver(
      List<MetricsTarget> targets,
      SSLContext tls,
      Map<String, Path> logs,
      Map<String, Long> processes,
      Time time,
      boolean scrapes) {
    this.time = time;
    this.scrapes = scrapes;
    this.scraper = new Scraper(time, targets, tls);
    this.wholeAtStart = scrapes && scraper.scrape();
    this.logs = LogWatch.start(logs);
    this.others = OthersOnCores.start(processes);
    this.gc = GcWatch.start();
    this.pauses = PauseMeter.start(time);
    this.probe = GeneratorProbe.start(time);
    this.machine = machineProbe();
    this.throttling = ThrottlingWatch.start(CpuQuotas.here(), processes);
    this.scrapePeriodNs =
        processes.keySet().stream()
            .flatMap(member -> throttling.limitOf(member).stream())
            .map(SamplingPeriod::underQuota)
            .reduce(SamplingPeriod.of(targets, HostProbe.cpus()), Comparators::max)
            .toNanos();
    this.waits = CpuWaits.start(PROCESSES, processes);
    this.use = new ProcessUse(PROCESSES, processes, waits);
    this.startedNs = time.nanoTime();
    this.thread = new Thread(this::run, "observer");
    thread.setDaemon(true);
  }

  /** Starts observing, including CPU throttling of the local processes, given by member name. */
  public static RunObserver start(
      List<MetricsTarget> targets,
      SSLContext tls,
      Map<String, Path> logs,
      Map<String, Long> processes,
      Time time) {
    return new RunObserver(targets, tls, logs, processes, time, true).started();
  }

  /**
   * Starts observing a run that needs only the members' CPU time. Their metrics are not scraped if
   * the kernel reports that time, because a scrape would add to it.
   */
  public static RunObserver startForCpuTime(
      List<MetricsTarget> targets,
      SSLContext tls,
      Map<String, Path> logs,
      Map<String, Long> processes,
      Time time) {
    CpuWaits kernel = CpuWaits.start(PROCESSES, processes);
    boolean scrapes = !targets.stream().map(MetricsTarget::member).allMatch(kernel::covers);
    return new RunObserver(targets, tls, logs, processes, time, scrapes).started();
  }

  private RunObserver started() {
    thread.start();
    return this;
  }

  /**
   * The observations of one run.
   *
   * @param logs the events that managed members logged
   * @param machine the CPU use of the generator's machine; null if unknown
   * @param whole whether every member was scraped at both ends, so that counts are complete
   * @param points the per-second series, in time order
   * @param throttled the processes that a CPU limit throttled
   */
  public record Observed(
      List<MemberMetrics> members,
      List<MemberEvents> logs,
      GeneratorPauses pauses,
      @Nullable MachineUse machine,
      boolean whole,
      List<SeriesPoint> points,
      List<CpuThrottling> throttled) {
    public Observed {
      members = List.copyOf(members);
      logs = List.copyOf(logs);
      points = List.copyOf(points);
      throttled = List.copyOf(throttled);
    }
  }

  /** Removes the points so far from the series that {@link #end} returns. Thread-safe. */
  public List<SeriesPoint> takePoints() {
    // A point of the generator follows a scrape, so this order leaves no earlier point behind.
    List<SeriesPoint> ofGenerator = ImmutableList.copyOf(Iterables.consumingIterable(generator));
    return Stream.concat(scraper.takePoints().stream(), ofGenerator.stream()).toList();
  }

  /** When the members began compactions, as far as their metrics show it. */
  public List<CompactionStart> compactions() {
    return scraper.compactions();
  }

  /** Stops observing and returns the observations. */
  public Observed end() {
    close();
    // Read local figures before the final scrape, which may be slow.
    long elapsedNs = Math.max(1, time.nanoTime() - startedNs);
    MachineUse used = machineUse();
    use.end();
    Map<String, Double> othersPct = others.pctByMember();
    List<CpuThrottling> throttled = throttling.read();
    Map<String, Double> waited = new HashMap<>();
    scraper
        .metrics()
        .forEach(
            member ->
                waitedPct(member.member(), elapsedNs)
                    .ifPresent(pct -> waited.put(member.member(), pct)));
    boolean wholeAtEnd = scrapes && scraper.scrape();
    List<SeriesPoint> points = new ArrayList<>(scraper.points());
    points.addAll(generator);
    points.sort(Comparator.comparing(SeriesPoint::at));
    return new Observed(
        scraper.metrics().stream()
            .map(member -> limited(member, throttled))
            .map(member -> withGauge(member, MemberMetrics.CPU_WAITED, waited))
            .map(member -> withGauge(member, MemberMetrics.OTHERS_ON_CORES, othersPct))
            .map(scrapes ? use::addTo : use::addUncheckedTo)
            .toList(),
        logs.read(),
        new GeneratorPauses(elapsedNs, gc.collectors(), pauses.hiccups()),
        used,
        wholeAtStart && wholeAtEnd,
        points,
        throttled);
  }

  /** Adds the kernel's CPU limit and throttling figures, which etcd's metrics lack. */
  private MemberMetrics limited(MemberMetrics member, List<CpuThrottling> throttled) {
    MemberMetrics limited =
        throttling
            .limitOf(member.member())
            .map(cpus -> member.with(MemberMetrics.CPU_LIMIT, constant(cpus)))
            .orElse(member);
    return throttled.stream()
        .filter(one -> one.processes().contains(member.member()))
        .findFirst()
        .map(one -> limited.with(MemberMetrics.CPU_THROTTLED, constant(one.throttledPct())))
        .orElse(limited);
  }

  private static MemberMetrics withGauge(
      MemberMetrics member, String name, Map<String, Double> pctByMember) {
    Double pct = pctByMember.get(member.member());
    return pct == null ? member : member.with(name, constant(pct));
  }

  /**
   * The percentage of time that a member's threads waited for a CPU. Subtracts throttling by the
   * member's own limit, which the kernel's figure includes.
   */
  private Optional<Double> waitedPct(String member, long elapsedNs) {
    return waits
        .since(member)
        .map(
            spent -> {
              double most = throttling.limitOf(member).orElse(Double.POSITIVE_INFINITY);
              boolean usedUp = spent.ranNs() >= USED_UP * most * elapsedNs;
              long othersNs = spent.waitedNs() - throttling.throttledNs(member);
              return usedUp ? 0.0 : PERCENT * Math.max(0, othersNs) / elapsedNs;
            });
  }

  private static MetricReading constant(double value) {
    return new MetricReading.Gauge(value, value, value, value, value);
  }

  private static @Nullable MachineProbe machineProbe() {
    try {
      return MachineProbe.start();
    } catch (IOException e) {
      log.debug("cannot read the machine's CPU usage", e);
      return null;
    }
  }

  private @Nullable MachineUse machineUse() {
    try {
      return machine == null ? null : machine.since();
    } catch (IOException e) {
      log.debug("can no longer read the machine's CPU usage", e);
      return null;
    }
  }

  private void run() {
    long dueNs = startedNs;
    long scrapeDueNs = startedNs + scrapePeriodNs;
    try {
      while (true) {
        dueNs += PERIOD.toNanos();
        time.sleepUntil(dueNs);
        if (scrapes && dueNs >= scrapeDueNs) {
          scraper.collect();
          scrapeDueNs = dueNs + scrapePeriodNs;
        }
        generator.add(generatorPoint());
        // Do not catch up after a slow scrape, which would poll a slow member more often.
        dueNs = Math.max(dueNs, time.nanoTime() - PERIOD.toNanos());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private SeriesPoint generatorPoint() {
    Map<SeriesColumn, Double> values = new EnumMap<>(SeriesColumn.class);
    GeneratorProbe.Stretch stretch = probe.lap();
    if (stretch.elapsedNs() > 0) {
      values.put(SeriesColumn.CPU_PCT, 100.0 * stretch.cpuNs() / stretch.elapsedNs());
    }
    values.put(SeriesColumn.GC_MS, gc.totalSinceNs() / NS_PER_MS);
    values.put(SeriesColumn.HICCUP_MAX_MS, pauses.longestSinceNs() / NS_PER_MS);
    return new SeriesPoint(time.now(), SeriesPoint.GENERATOR, values);
  }

  /** Stops observing without collecting results. */
  @Override
  public void close() {
    boolean interrupted = Thread.interrupted();
    thread.interrupt();
    try {
      thread.join();
    } catch (InterruptedException e) {
      interrupted = true;
    }
    pauses.close();
    gc.close();
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
