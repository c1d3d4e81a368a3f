package org.etcdbench.diagnose.preflight;

import static org.etcdbench.core.util.Units.NS_PER_S;

import java.util.Optional;
import org.etcdbench.cluster.metrics.LifetimeReader.Lifetime;
import org.etcdbench.cluster.metrics.MemberFiles;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.MetricReading.Histogram;
import org.etcdbench.core.result.MetricReading.Quantile;
import org.etcdbench.core.result.member.Check;
import org.etcdbench.core.result.member.Check.Topic;
import org.etcdbench.core.result.member.Check.Verdict;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.verdict.cause.LatencyMetric;
import org.jspecify.annotations.Nullable;

/**
 * Checks a member's metrics since startup. Slow values only warn, because their cause may have
 * passed and a run measures the current cost.
 */
final class LifetimeChecks {
  /** The minimum sample size, which puts ten observations above the 99th percentile. */
  static final long MIN_SAMPLES = 1_000;

  private static final double FILES_SHARE = 0.8;

  private LifetimeChecks() {}

  /** A latency histogram and its limit from the etcd FAQ. */
  private enum Observed {
    WAL(
        Topic.WAL_FSYNC,
        EtcdMetric.WAL_SYNC.id(),
        LatencyMetric.WAL_SYNC.limitMs(),
        "syncs",
        "failed to send out heartbeat on time"),
    COMMIT(
        Topic.BACKEND_COMMIT,
        EtcdMetric.BACKEND_COMMIT.id(),
        LatencyMetric.COMMIT.limitMs(),
        "commits",
        "apply entries took too long");

    private final Topic topic;
    private final String metric;
    private final int limitMs;
    private final String what;
    private final String warning;

    Observed(Topic topic, String metric, int limitMs, String what, String warning) {
      this.topic = topic;
      this.metric = metric;
      this.limitMs = limitMs;
      this.what = what;
      this.warning = warning;
    }

    Check check(String member, Verdict verdict, String found) {
      return check(member, verdict, found, null);
    }

    private Check check(String member, Verdict verdict, String found, @Nullable Double p99Ms) {
      return new Check(
          topic,
          member,
          verdict,
          found,
          "p99 < " + limitMs + " ms",
          "etcd FAQ: '" + warning + "'",
          p99Ms);
    }

    Check check(String member, Lifetime lifetime) {
      Optional<Histogram> histogram = lifetime.histogram(metric);
      if (histogram.isEmpty()) {
        return check(member, Verdict.UNKNOWN, "not reported by the member");
      }
      long count = histogram.orElseThrow().count();
      String of = count + " " + what + " since the member started" + ago(lifetime);
      Optional<Quantile> p99 = histogram.orElseThrow().quantile(0.99);
      if (count < MIN_SAMPLES || p99.isEmpty()) {
        return check(member, Verdict.UNKNOWN, "only " + of + ", too few to estimate p99");
      }
      double limitSec = limitMs / 1e3;
      return check(
          member,
          p99.orElseThrow().value() < limitSec ? Verdict.PASS : Verdict.WARN,
          text(p99.orElseThrow()) + " over " + of,
          1e3 * p99.orElseThrow().value());
    }
  }

  private static String text(Quantile p99) {
    return p99.lowerLimitOnly()
        ? "p99 above " + text(p99.atLeast())
        : "p99 about "
            + text(p99.value())
            + " (between "
            + text(p99.atLeast())
            + " and "
            + text(p99.atMost())
            + ")";
  }

  private static String text(double sec) {
    return Units.shortTime(Math.round(sec * NS_PER_S));
  }

  /** Formats the uptime as a suffix such as {@code " 3 h ago"}; empty if unknown. */
  static String ago(Lifetime lifetime) {
    return lifetime.age().map(age -> " " + Units.age(age) + " ago").orElse("");
  }

  static Check walFsync(String member, Lifetime lifetime) {
    return Observed.WAL.check(member, lifetime);
  }

  static Check walFsync(String member, String whyUnknown) {
    return Observed.WAL.check(member, Verdict.UNKNOWN, whyUnknown);
  }

  static Check backendCommit(String member, Lifetime lifetime) {
    return Observed.COMMIT.check(member, lifetime);
  }

  static Check backendCommit(String member, String whyUnknown) {
    return Observed.COMMIT.check(member, Verdict.UNKNOWN, whyUnknown);
  }

  /** Checks that the member's open file limit leaves room for a run's connections. */
  static Check files(String member, Lifetime lifetime, int conns) {
    Optional<MemberFiles> reported = MemberFiles.of(lifetime);
    if (reported.isEmpty()) {
      return files(member, Verdict.UNKNOWN, "not reported by the member", conns);
    }
    MemberFiles files = reported.get();
    Verdict roomy =
        files.open() + conns < files.limit() * FILES_SHARE ? Verdict.PASS : Verdict.WARN;
    return files(
        member,
        conns > files.freeConnections() ? Verdict.FAIL : roomy,
        files.open() + " open files, limit " + files.limit(),
        conns);
  }

  static Check files(String member, Verdict verdict, String found, int conns) {
    return new Check(
        Topic.MEMBER_FILES,
        member,
        verdict,
        found,
        "< 80% with " + conns + " more connections",
        "etcd: '80% of file descriptors are used'");
  }
}
