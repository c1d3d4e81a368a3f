package org.etcdbench.report.metric;

import java.util.regex.Pattern;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.ScenarioResult;

/**
 * Before 3.6.0, etcd counts WAL bytes when it buffers them and again when it flushes them ({@code
 * server/wal/encoder.go}). Batches that overflow the buffer are counted less than twice, so the
 * figure cannot be halved.
 */
public final class WalCounter {
  /** Why a figure from before 3.6 is not compared with a later one. */
  public static final String DIFFERS = "etcd counts WAL bytes twice before 3.6";

  private static final Pattern BEFORE_3_6 = Pattern.compile("(?:^|,)3\\.[0-5]\\.");

  private WalCounter() {}

  /** Whether the metric is the WAL size, and a member of the test counted it twice. */
  public static boolean doubled(Metric metric, ScenarioResult row) {
    return isWalSize(metric)
        && row.runs().stream()
            .flatMap(run -> run.before().answered().stream())
            .anyMatch(member -> BEFORE_3_6.matcher(member.version()).find());
  }

  /** Like {@link #doubled(Metric, ScenarioResult)}, for any test of a result. */
  public static boolean doubled(Metric metric, Environment environment) {
    return isWalSize(metric) && BEFORE_3_6.matcher(environment.etcdVersion()).find();
  }

  /** Whether the metric was counted in the same way in both tests. */
  public static boolean comparable(Metric metric, ScenarioResult one, ScenarioResult other) {
    return doubled(metric, one) == doubled(metric, other);
  }

  private static boolean isWalSize(Metric metric) {
    return metric.name().equals(Metrics.BYTES_WAL.name());
  }
}
