package org.etcdbench.core.verdict.cause;

import com.google.common.primitives.ImmutableDoubleArray;
import java.util.List;
import java.util.stream.DoubleStream;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.util.Units;

/**
 * A latency histogram of etcd with the limits on its p99. The limits come from etcd's FAQ and from
 * the alerts in its {@code contrib/mixin}.
 */
public enum LatencyMetric {
  WAL_SYNC(EtcdMetric.WAL_SYNC, "WAL syncs", doubling(1, 14), 10),
  COMMIT(EtcdMetric.BACKEND_COMMIT, "backend commits", doubling(1, 14), 25),
  ROUND_TRIP(EtcdMetric.PEER_ROUND_TRIP, "peer round trips", doubling(0.1, 16), 150),
  /**
   * Exists only with {@code --metrics=extensive}, and has the Prometheus client's default buckets.
   */
  REQUEST(
      EtcdMetric.GRPC_HANDLING,
      "requests",
      ImmutableDoubleArray.of(5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000),
      150);

  /** The methods that clients wait for. Maintenance and streams take long by design. */
  public static final List<String> CLIENT_METHODS =
      List.of("Range", "Put", "DeleteRange", "Txn", "LeaseGrant", "LeaseRevoke");

  /** With fewer observations, the p99 is just the slowest one. */
  public static final int MIN_SAMPLES = 100;

  private final EtcdMetric metric;
  private final String noun;
  private final ImmutableDoubleArray boundsMs;
  private final int limitMs;

  LatencyMetric(EtcdMetric metric, String noun, ImmutableDoubleArray boundsMs, int limitMs) {
    this.metric = metric;
    this.noun = noun;
    this.boundsMs = boundsMs;
    this.limitMs = limitMs;
  }

  private static ImmutableDoubleArray doubling(double firstMs, int count) {
    return ImmutableDoubleArray.copyOf(DoubleStream.iterate(firstMs, ms -> 2 * ms).limit(count));
  }

  /** The bounds of the bucket that holds a percentile. The upper one may be infinite. */
  public record Range(double fromMs, double toMs) {
    /** Such as {@code between 32 and 64 ms}. */
    public String text() {
      if (Double.isInfinite(toMs)) {
        return "above " + number(fromMs) + " ms";
      }
      return fromMs == 0
          ? "below " + number(toMs) + " ms"
          : "between " + number(fromMs) + " and " + number(toMs) + " ms";
    }

    /** The text for the highest of several values. */
    public String atWorst() {
      return (fromMs == 0 ? "always " : "at worst ") + text();
    }

    private static String number(double ms) {
      return ms < 10 ? Units.trimmed(ms, 1) : Units.number(Math.round(ms));
    }
  }

  public EtcdMetric metric() {
    return metric;
  }

  public String noun() {
    return noun;
  }

  public int limitMs() {
    return limitMs;
  }

  /**
   * The bucket of a value that Prometheus interpolated. It gives the highest bound for a percentile
   * that lies above all bounds.
   */
  public Range bucketOf(double ms) {
    double fromMs = 0;
    for (int i = 0; i < boundsMs.length(); i++) {
      // allows for the rounding of a value that lies on a bound
      double rounding = i == boundsMs.length() - 1 ? -1e-9 : 1e-9;
      if (ms <= boundsMs.get(i) * (1 + rounding)) {
        return new Range(fromMs, boundsMs.get(i));
      }
      fromMs = boundsMs.get(i);
    }
    return new Range(fromMs, Double.POSITIVE_INFINITY);
  }

  /** Whether the whole bucket lies above the limit. */
  public boolean exceeds(Range p99) {
    return p99.fromMs() >= limitMs;
  }
}
