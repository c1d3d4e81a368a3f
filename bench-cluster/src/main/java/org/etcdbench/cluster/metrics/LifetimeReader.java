package org.etcdbench.cluster.metrics;

import static org.etcdbench.core.util.Units.MS_PER_S;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import org.etcdbench.cluster.MemberLink;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.time.Time;
import org.jspecify.annotations.Nullable;

/** Reads a member's cumulative metrics since startup, from a single scrape. Thread-safe. */
public final class LifetimeReader {

  private final Time time;
  private final PageClient client;

  /** Creates a reader with the given TLS settings. */
  public LifetimeReader(Access access, Time time) {
    this.time = time;
    this.client = new PageClient(time, MemberLink.ASKED, access.tls().sslContext());
  }

  /**
   * A member's cumulative metrics since startup.
   *
   * @param ageOrNull the uptime, from the member's start time and the local clock; null if unknown
   * @param metrics keyed as in {@link org.etcdbench.core.result.MemberMetrics}
   */
  public record Lifetime(@Nullable Duration ageOrNull, Map<String, MetricReading> metrics) {
    public Lifetime {
      metrics = Map.copyOf(metrics);
    }

    /** The member's uptime; empty if it reports no start time. */
    public Optional<Duration> age() {
      return Optional.ofNullable(ageOrNull);
    }

    /** The histogram with this key, if present. */
    public Optional<MetricReading.Histogram> histogram(String key) {
      return metrics.get(key) instanceof MetricReading.Histogram histogram
          ? Optional.of(histogram)
          : Optional.empty();
    }

    /** The number of keys in the member's store; empty if it is not reported. */
    public OptionalLong keys() {
      return value(EtcdMetric.KEYS.id()).stream().mapToLong(Math::round).findFirst();
    }

    /** The value of the counter or gauge with this key, if present. */
    public OptionalDouble value(String key) {
      MetricReading reading = metrics.get(key);
      if (reading instanceof MetricReading.Counter counter) {
        return OptionalDouble.of(counter.increase());
      }
      return reading instanceof MetricReading.Gauge gauge
          ? OptionalDouble.of(gauge.last())
          : OptionalDouble.empty();
    }
  }

  /**
   * Scrapes a metrics URL.
   *
   * @throws IOException if the request fails or the response contains no etcd metrics
   */
  public Lifetime read(URI url) throws IOException, InterruptedException {
    return read(url, null);
  }

  /**
   * Scrapes a member's metrics.
   *
   * @throws IOException if the request fails or the response is not that member's metrics
   */
  public Lifetime read(MetricsTarget target) throws IOException, InterruptedException {
    return read(target.url(), target.memberId());
  }

  private Lifetime read(URI url, @Nullable String memberId)
      throws IOException, InterruptedException {
    try {
      return lifetime(ServerIds.require(client.fetch(url).get().text(), memberId), time.now());
    } catch (ExecutionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new IOException(Scraper.reason(cause), e);
    } catch (PageFormatException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Parses a metrics page that was scraped at {@code now}. */
  static Lifetime lifetime(String text, Instant now) throws PageFormatException {
    Page page = Page.read(text);
    Map<String, MetricReading> metrics = new HashMap<>();
    page.counters().forEach((key, n) -> metrics.put(key, new MetricReading.Counter(n)));
    page.gauges().forEach((key, n) -> metrics.put(key, new MetricReading.Gauge(n, n, n, n, n)));
    page.histograms().forEach((key, histogram) -> metrics.put(key, sum(histogram)));
    Double started = page.gauges().get(EtcdMetric.START_TIME.id());
    return new Lifetime(
        started == null
            ? null
            : Duration.between(Instant.ofEpochMilli(Math.round(started * MS_PER_S)), now),
        metrics);
  }

  private static MetricReading.Histogram sum(Page.Histogram histogram) {
    HistogramSum sum = new HistogramSum();
    sum.next(histogram);
    return sum.reading();
  }
}
