package org.etcdbench.cli.run;

import static org.etcdbench.core.util.Units.NS_PER_S;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.cli.console.UsageException;
import org.etcdbench.core.load.record.RequestListener;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;

/** Exposes live request metrics to Prometheus; see {@code docs/reference/commands.md}. */
final class LiveMetrics implements RunListener, AutoCloseable {
  static final String OPTION = "--prometheus";

  private static final Pattern ADDRESS = Pattern.compile("(?:(\\[.+]|[^:/]*):)?(\\d{1,5})");
  private static final int MAX_PORT = 65_535;
  private static final List<String> PHASES = List.of("preparing", "warmup", "measurement", "done");

  /** Slightly longer than Prometheus's default scrape interval. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(65);

  private final Time time;
  private final Consumer<String> say;
  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final Counter requests =
      Counter.builder()
          .name("etcd_bench_requests_total")
          .help("Total number of completed requests.")
          .labelNames("test", "operation", "phase", "outcome")
          .withoutExemplars()
          .register(registry);

  /** From 50 us to 13 s, two buckets for each doubling. */
  private final Histogram response =
      Histogram.builder()
          .name("etcd_bench_response_seconds")
          .help("Time from a request's scheduled start to its successful response.")
          .labelNames("test", "operation", "phase")
          .classicOnly()
          .classicExponentialUpperBounds(50e-6, Math.sqrt(2), 37)
          .withoutExemplars()
          .register(registry);

  private final Gauge progress =
      Gauge.builder()
          .name("etcd_bench_progress_ratio")
          .help("Fraction of all runs that have finished.")
          .withoutExemplars()
          .register(registry);
  private final HTTPServer server;
  private volatile String phase = "preparing";
  private volatile Scrapes scrapes = new Scrapes(0, 0, MAX_WAIT.toNanos());

  /** The scrape count, the time of the last scrape, and the timeout for the next one. */
  private record Scrapes(long count, long lastNs, long timeoutNs) {
    Scrapes and(long nowNs) {
      return new Scrapes(
          count + 1,
          nowNs,
          count == 0 ? timeoutNs : Math.min(MAX_WAIT.toNanos(), 3 * (nowNs - lastNs)));
    }
  }

  /**
   * Starts the HTTP server.
   *
   * @throws UsageException if the address cannot be bound
   */
  LiveMetrics(InetSocketAddress address, Time time, Consumer<String> say) {
    this.time = time;
    this.say = say;
    GaugeWithCallback.builder()
        .name("etcd_bench_phase")
        .help("Current phase of the run: 1 for the active phase.")
        .labelNames("phase")
        .callback(this::scraped)
        .register(registry);
    try {
      server =
          HTTPServer.builder()
              .inetAddress(address.getAddress())
              .port(address.getPort())
              .registry(registry)
              .buildAndStart();
    } catch (IOException e) {
      throw new UsageException(
          OPTION + ": cannot listen on port " + address.getPort() + ": " + e.getMessage());
    }
    say.accept("Serving /metrics on port " + server.getPort());
  }

  /** Parses {@code [HOST]:PORT}. As in other exporters, no host means all interfaces. */
  static InetSocketAddress address(String text) {
    Matcher parts = ADDRESS.matcher(text.strip());
    if (!parts.matches() || Integer.parseInt(parts.group(2)) > MAX_PORT) {
      throw new UsageException(
          OPTION + " must be an address such as :9464 or 127.0.0.1:9464, got: '" + text + "'");
    }
    String host = Objects.requireNonNullElse(parts.group(1), "");
    int port = Integer.parseInt(parts.group(2));
    InetSocketAddress address =
        host.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(host, port);
    if (address.isUnresolved()) {
      throw new UsageException(OPTION + ": cannot resolve host '" + host + "'");
    }
    return address;
  }

  private synchronized void scraped(GaugeWithCallback.Callback values) {
    String now = phase;
    PHASES.forEach(name -> values.call(name.equals(now) ? 1 : 0, name));
    scrapes = scrapes.and(time.nanoTime());
  }

  @Override
  public void runStarted(Scenario scenario, int run, int position, int total) {
    progress.set((position - 1.0) / total);
    // create the series at zero, because increase() ignores a series' first value
    Stream.of(IterationResult.Kind.values()).forEach(kind -> requests(scenario, kind));
  }

  @Override
  public void iterationStarted(Scenario scenario, IterationResult.Kind kind, int index) {
    phase = label(kind);
  }

  @Override
  public void iterationEnded(Scenario scenario, IterationResult iteration) {
    phase = "preparing";
  }

  @Override
  public RequestListener requests(Scenario scenario, IterationResult.Kind of) {
    List<DistributionDataPoint> times = new ArrayList<>();
    List<Map<Outcome, CounterDataPoint>> counts = new ArrayList<>();
    for (Scenario kind : scenario.kinds()) {
      String operation = kind.operation().label();
      times.add(response.labelValues(kind.id(), operation, label(of)));
      Map<Outcome, CounterDataPoint> byOutcome = new EnumMap<>(Outcome.class);
      for (Outcome outcome : Outcome.values()) {
        byOutcome.put(
            outcome, requests.labelValues(kind.id(), operation, label(of), label(outcome)));
      }
      counts.add(byOutcome);
    }
    return (kind, outcome, responseNs) -> {
      Objects.requireNonNull(counts.get(kind).get(outcome)).inc();
      if (outcome == Outcome.OK) {
        times.get(kind).observe(responseNs / NS_PER_S);
      }
    };
  }

  private static String label(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  /** Waits, with a timeout, for a scrape of the final values. An interrupt ends only the wait. */
  void awaitLastScrape() {
    progress.set(1);
    phase = "done";
    Scrapes before = scrapes;
    if (before.count() == 0) {
      return;
    }
    say.accept("Waiting for Prometheus to scrape the final values");
    try {
      while (scrapes.count() == before.count()
          && time.nanoTime() - before.lastNs() < before.timeoutNs()) {
        time.sleep(Duration.ofMillis(50));
      }
      // let the server finish sending the response
      time.sleep(Duration.ofMillis(500));
    } catch (InterruptedException e) {
      say.accept("Interrupted before the final scrape");
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
