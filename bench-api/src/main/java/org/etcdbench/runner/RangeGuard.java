package org.etcdbench.runner;

import com.google.common.math.LongMath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.RangeSurvey;
import org.etcdbench.cluster.StoreSize;
import org.etcdbench.core.run.load.RangeReadTime;
import org.etcdbench.core.scenario.ExistingKeys;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.ResponseLimit;
import org.etcdbench.core.util.Units;

/**
 * Refuses a read of existing keys that could exhaust a member's memory. A member holds each
 * response in memory several times over, and runs out of it faster than the latency probe can
 * react.
 *
 * @param read one kind of request of the test
 * @param own the keys that the command adds to its range
 * @param allowed whether the user accepts any size
 */
record RangeGuard(Scenario test, Scenario read, OwnKeys own, StoreSize store, boolean allowed) {
  /** The limit on the size of a response times the number of concurrent requests. */
  static final long MAX_IN_FLIGHT_BYTES = 256L << 20;

  /** A typical Kubernetes object; used only to estimate an unmeasured response without metrics. */
  private static final long ASSUMED_PAIR_BYTES = 4 << 10;

  /** The evidence that decides. */
  enum Basis {
    /** The read loads no value, the user accepts any size, or the whole database would fit. */
    BOUND,
    MEASUREMENT,
    /** A measurement that could stall other clients. */
    MEASUREMENT_AFTER_CONSENT
  }

  Basis basis() {
    // a bound that is too loose for the data rate would make a gentle load ask for consent
    boolean boundSuffices = fits(boundBytes()) && (isLong() || dataRate(boundBytes()).isEmpty());
    if (allowed || boundSuffices) {
      return Basis.BOUND;
    }
    return isLong() ? Basis.MEASUREMENT_AFTER_CONSENT : Basis.MEASUREMENT;
  }

  ExistingKeys keys() {
    return read.data().existingKeys().orElseThrow();
  }

  RangeSurvey.Read asRead() {
    return new RangeSurvey.Read(keys(), limit(), read.operation() == Operation.LIST_ALL);
  }

  /** A count loads no value, whereas a read of keys alone loads them and then drops them. */
  private long limit() {
    if (read.operation() == Operation.COUNT) {
      return 0;
    }
    return keys().several() ? read.listed().map(Integer::longValue).orElse(Long.MAX_VALUE) : 1;
  }

  /** Whether each read may walk so many keys that it delays writes. */
  private boolean isLong() {
    return keys().several() && !store.isQuickToWalk();
  }

  private long boundBytes() {
    return limit() == 0 ? 0 : LongMath.saturatedAdd(store.inUseBytes(), own.bytes(limit()));
  }

  /** Slow reads soon occupy every client of a mix, however small their share is. */
  private int concurrent() {
    return test.load() instanceof OpenLoad open ? open.maxInFlight() : test.clients().orElseThrow();
  }

  private boolean fits(long bytes) {
    return fitsResponse(bytes) && inFlightBytes(bytes) <= MAX_IN_FLIGHT_BYTES;
  }

  private boolean fitsResponse(long bytes) {
    return !read.operation().readsValues() || bytes <= ResponseLimit.BYTES;
  }

  private long inFlightBytes(long bytes) {
    return LongMath.saturatedMultiply(bytes, concurrent());
  }

  /**
   * Judges the read without a measurement.
   *
   * @throws RunRefusedException if the keys that the command writes are too large by themselves
   */
  RangeSize unmeasured() {
    boolean deferred = basis() == Basis.MEASUREMENT_AFTER_CONSENT;
    if (deferred) {
      requireSmall(own.bytes(limit()), "up to ");
    }
    long storedKeys = store.keys().orElse(store.inUseBytes() / ASSUMED_PAIR_BYTES);
    long bytes = estimatedBytes(storedKeys);
    Duration time =
        RangeReadTime.of(
            test, read, keys().several() ? storedKeys + own.keys() : 1, (double) bytes);
    String line = "Range: " + keys().label();
    if (deferred) {
      line += " is measured just before the load";
    } else if (limit() == 0) {
      line += " is only counted, so the reads load no values";
    } else {
      line += " is not measured" + eachLoads("at most " + Units.bytes(boundBytes()));
    }
    if (isLong() && !time.isZero()) {
      line += "; the estimated time assumes that it covers the whole store of " + storeText();
    }
    return new RangeSize(
        test.id(),
        line,
        read.operation().readsValues() ? bytes : 0,
        time,
        excess(deferred ? 0 : boundBytes(), "up to "),
        deferred);
  }

  /**
   * Assumes keys of the mean size. It sizes the load generator and the time, and guards nothing.
   */
  private long estimatedBytes(long storedKeys) {
    double share = Math.min(1, (double) limit() / Math.max(1, storedKeys));
    return LongMath.saturatedAdd(Math.round(share * store.inUseBytes()), own.bytes(limit()));
  }

  /**
   * Judges the read by a measurement of its range.
   *
   * @throws RunRefusedException if it is too large
   */
  RangeSize measured(RangeSurvey.Size size) {
    String line = "Range: " + keys().label() + " has " + Units.groupedCount(size.keys(), "key");
    String qualifier = "";
    if (own.keys() > 0) {
      line += ", and the run adds up to " + Units.number(own.keys());
      qualifier = "up to ";
    }
    long allKeys = LongMath.saturatedAdd(size.keys(), own.keys());
    // the displaced keys are still counted if the command's own keys come first
    long bytes = LongMath.saturatedAdd(size.bytes(), own.bytes(limit()));
    requireSmall(bytes, size.complete() ? qualifier : "more than ");
    line +=
        allKeys == 0 ? ", so the responses are empty" : eachLoads(qualifier + Units.bytes(bytes));
    return new RangeSize(
        test.id(),
        line,
        read.operation().readsValues() ? bytes : 0,
        RangeReadTime.of(test, read, allKeys, (double) bytes),
        excess(bytes, qualifier),
        false);
  }

  private String eachLoads(String size) {
    return (read.operation() == Operation.LIST_ALL ? "; each page" : "; each read")
        + " loads "
        + size;
  }

  private String storeText() {
    return store.keys().isPresent()
        ? Units.groupedCount(store.keys().getAsLong(), "key")
        : Units.bytes(store.inUseBytes());
  }

  private List<Excess> excess(long bytes, String qualifier) {
    List<Excess> excess = new ArrayList<>();
    dataRate(bytes).ifPresent(rate -> excess.add(new Excess(rate.kind(), qualifier + rate.text())));
    if (isLong()) {
      excess.add(new Excess(Excess.Kind.LONG_READS, "range reads in a store of " + storeText()));
    }
    return excess;
  }

  /** The rate of a closed load is unknown, and such a load is heavy anyway. */
  private Optional<Excess> dataRate(long bytes) {
    return read.load() instanceof OpenLoad open
        ? HeavyLoad.dataRate(open.peakPerSec() * bytes)
        : Optional.empty();
  }

  private void requireSmall(long bytes, String qualifier) {
    if (fits(bytes)) {
      return;
    }
    String size = "each read of " + keys().label() + " loads " + qualifier + Units.bytes(bytes);
    if (!fitsResponse(bytes)) {
      throw new RunRefusedException(
          size
              + ", but a response must fit in "
              + Units.bytes(ResponseLimit.BYTES)
              + "; set a limit on the number of keys, or read a smaller range");
    }
    throw new RunRefusedException(
        size
            + ", so "
            + Units.count(concurrent(), "concurrent read")
            + " would load "
            + Units.bytes(inFlightBytes(bytes))
            + " into the members' memory, more than the limit of "
            + Units.bytes(MAX_IN_FLIGHT_BYTES)
            + "; use fewer clients, set a limit on the number of keys, or add "
            + Allowance.LARGE_RANGE.option());
  }
}
