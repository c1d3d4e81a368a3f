package org.etcdbench.core.scenario;

import java.time.Duration;
import org.etcdbench.core.util.ResponseLimit;
import org.etcdbench.core.util.Units;
import org.jspecify.annotations.Nullable;

/** Validates combinations of scenario settings. */
final class ScenarioRules {
  /** Encoding overhead of a key-value pair, for revisions and field tags. */
  private static final long PAIR_BYTES = 40;

  private ScenarioRules() {}

  static void checkLimit(Operation operation, Data data, @Nullable Integer limit) {
    boolean unlimited = limit == null && data.existing() != null;
    if (operation.hasLimit() != (limit != null) && !unlimited) {
      throw new IllegalArgumentException(
          "limit is required for list, list-all and keys and not allowed for other operations, got: "
              + operation.label()
              + " with "
              + (limit == null ? "none" : limit));
    }
    if (!operation.hasLimit() && limit == null) {
      return;
    }
    if (limit != null && limit < 1) {
      throw new IllegalArgumentException("limit must be >= 1, got: " + limit);
    }
    long keys = limit == null ? data.keySpace() : Math.min(limit, data.keySpace());
    double bytes =
        (double) keys
            * (data.keySizeBytes()
                + (operation.readsValues() ? data.valueSizeBytes() : 0)
                + PAIR_BYTES);
    if (bytes > ResponseLimit.BYTES) {
      throw new IllegalArgumentException(
          "a list of "
              + (limit == null ? keys : limit)
              + " keys with values of "
              + Units.bytes(data.valueSizeBytes())
              + " would be larger than "
              + Units.bytes(ResponseLimit.BYTES)
              + "; reduce limit or value-size");
    }
  }

  static void checkKeys(Operation operation, Data data) {
    ExistingKeys existing = data.existing();
    if (existing != null && (!operation.hasConsistency() || operation.needsRevision())) {
      throw new IllegalArgumentException(
          "existing-keys applies only to range, list, list-all, keys and count, got: "
              + operation.label());
    }
    if (existing != null && existing.several() && !operation.hasRange()) {
      throw new IllegalArgumentException(
          "range reads one key; use list for existing-keys with an end or a prefix");
    }
    if (data.stm() != null && operation != Operation.STM) {
      throw new IllegalArgumentException(
          "stm settings apply only to stm, got: " + operation.label());
    }
    if (data.txnPuts() != null && operation != Operation.TXN) {
      throw new IllegalArgumentException("txn-puts applies only to txn, got: " + operation.label());
    }
  }

  static void checkLeases(Operation operation, Load load, @Nullable Duration ttl) {
    if (operation.hasLeases() && ttl == null) {
      throw new IllegalArgumentException(operation.label() + " needs a ttl");
    }
    if (ttl != null && (ttl.toSeconds() < 1 || !ttl.equals(Duration.ofSeconds(ttl.toSeconds())))) {
      throw new IllegalArgumentException(
          "ttl must be whole seconds, got: " + Durations.format(ttl));
    }
    if (operation.endsLeasesAtOnce() && !(load instanceof OpenLoad)) {
      throw new IllegalArgumentException(
          operation.label()
              + " requires rate, the number of writes per second to send while leases expire");
    }
  }

  static void checkLengths(Load load, Iterations warmup, Iterations measurement) {
    if (measurement.length() instanceof IterationLength.Steady) {
      throw new IllegalArgumentException(
          "measurement must set time or requests; gate applies only to warmup");
    }
    boolean byTime = measurement.length() instanceof IterationLength.Time;
    if (warmup.length() instanceof IterationLength.Steady && !byTime) {
      throw new IllegalArgumentException(
          "warmup.gate steady needs measurement.time, because the unsteady start of a measurement is trimmed by time");
    }
    boolean phased = load instanceof OpenLoad open && open.rate() instanceof Rate.Phases;
    if (warmup.length() instanceof IterationLength.Steady
        && !phased
        && measurement.length() instanceof IterationLength.Time time
        && time.duration().compareTo(IterationLength.Steady.SHORTEST_WINDOW) < 0) {
      throw new IllegalArgumentException(
          "warmup.gate steady needs measurement.time >= "
              + Durations.format(IterationLength.Steady.SHORTEST_WINDOW)
              + ", got: "
              + Durations.format(time.duration()));
    }
    if (load instanceof OpenLoad && !byTime) {
      throw new IllegalArgumentException(
          "an open load needs measurement.time, because the rate determines the number of requests");
    }
    if (load instanceof OpenLoad open && open.rate() instanceof Rate.Phases phases) {
      Iterations all = new Iterations(1, new IterationLength.Time(phases.length()));
      if (!measurement.equals(all)) {
        throw new IllegalArgumentException(
            "measurement cannot be combined with phases, which define the measurement time");
      }
    }
  }
}
