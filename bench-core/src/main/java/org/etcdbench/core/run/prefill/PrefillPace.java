package org.etcdbench.core.run.prefill;

import java.time.Duration;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Scenario;

/**
 * How fast keys are prefilled on an existing cluster: 1,000 keys and 1 MiB per second, and
 * proportionally faster for a test that itself sends more than 500 requests per second.
 */
public record PrefillPace(double keysPerSec, double bytesPerSec) {

  /** The time between two batches. */
  static final Duration PERIOD = Duration.ofMillis(100);

  /** The assumed speed of an unpaced prefill on managed members. */
  public static final PrefillPace MANAGED = new PrefillPace(20_000, 15 << 20);

  private static final double KEYS_PER_SEC = 1_000;
  private static final double BYTES_PER_SEC = 1 << 20;
  private static final double LIGHT_LOAD_PER_SEC = 500;

  /** History needs one request per key, while other keys are written 100 to a transaction. */
  private static final double HISTORY_KEYS_PER_SEC = 100;

  public static PrefillPace of(Scenario scenario) {
    double perSec =
        scenario.load() instanceof OpenLoad open ? open.peakPerSec() : AssumedRate.perSec(scenario);
    double factor = Math.max(1, perSec / LIGHT_LOAD_PER_SEC);
    double keys = scenario.operation().catchesUp() ? HISTORY_KEYS_PER_SEC : KEYS_PER_SEC;
    return new PrefillPace(factor * keys, factor * BYTES_PER_SEC);
  }

  /** Returns the minimum time to write this many keys. */
  public Duration time(long keys, Data data) {
    double bytes = keys * (data.keySizeBytes() + data.meanValueBytes());
    return Duration.ofNanos(Math.round(1e9 * Math.max(keys / keysPerSec, bytes / bytesPerSec)));
  }

  /** The keys of a set that fit in one period; at least one. */
  long batch(Data data) {
    return Math.max(1, PERIOD.toNanos() / Math.max(1, time(1, data).toNanos()));
  }
}
