package org.etcdbench.diagnose.rules;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.QuotaUse;

/** Judges the databases' sizes over time. */
record HistorySpace(History history, Conclusions found) {
  void check() {
    Map<String, Long> sizes = new TreeMap<>();
    for (String member : history.of(Signal.DB_BYTES).keySet()) {
      history.current(Signal.DB_BYTES, member).ifPresent(bytes -> sizes.put(member, (long) bytes));
    }
    checkCoverage(sizes.keySet());
    SpaceRules rules = new SpaceRules(Source.PROMETHEUS, found);
    sizes.forEach(
        (member, bytes) ->
            rules.check(
                member,
                bytes,
                MemberState.ifSet((long) history.last(Signal.IN_USE_BYTES, member)),
                QuotaUse.quota((long) history.last(Signal.QUOTA_BYTES, member))));
    rules.compare(sizes);
    history.of(Signal.DB_BYTES).forEach(this::pastQuota);
    Growth.of(history)
        .ifPresentOrElse(
            this::growth,
            () ->
                found.missing(
                    "database growth",
                    "Use a longer period, with more data since the last defragmentation."));
  }

  /** A member that is down or has left needs no current size. */
  private void checkCoverage(Set<String> withSize) {
    List<String> without =
        history.of(Signal.HAS_LEADER).keySet().stream()
            .filter(member -> history.current(Signal.HAS_LEADER, member).isPresent())
            .filter(member -> !withSize.contains(member))
            .filter(member -> history.current(Signal.UP, member).orElse(1) == 1)
            .toList();
    if (withSize.isEmpty() || !without.isEmpty()) {
      found.missing(
          "the current database size and quota"
              + (withSize.isEmpty() ? "" : " of " + Words.list(without)),
          "Check that Prometheus has " + EtcdMetric.DB_BYTES + " at the end of the period.");
    }
  }

  private void pastQuota(String member, double[] sizes) {
    double[] quotas = history.of(Signal.QUOTA_BYTES).get(member);
    double[] shares = new double[sizes.length];
    Arrays.setAll(shares, point -> quotas == null ? Double.NaN : sizes[point] / quotas[point]);
    Excess.of(history, shares, Excess.Scale.RATE, share -> share > QuotaUse.CRITICAL_SHARE)
        .ifPresent(
            excess -> {
              String sentence =
                  member + " was above 95% of its quota " + excess.when(history) + ".";
              Evidence evidence =
                  Source.PROMETHEUS.on(member, Signal.QUOTA_SHARE, excess.main().worst(), sentence);
              found.add(
                  Problem.of(Fault.NEAR_QUOTA, excess.dated(history, evidence))
                      .titled("a database was near its quota"));
            });
  }

  private void growth(Growth growth) {
    String size =
        "The largest database, on "
            + growth.member()
            + ", has "
            + Units.decimalBytes(growth.dbBytes());
    Instant full = growth.quotaReachedAt();
    if (growth.bytesPerDay() == 0) {
      double first =
          DoubleStream.of(history.of(Signal.DB_BYTES).getOrDefault(growth.member(), new double[0]))
              .filter(Double::isFinite)
              .findFirst()
              .orElseThrow();
      long grown = growth.dbBytes() - (long) first;
      found.fact(
          size
              + (grown > 0
                  ? ". It grew by " + Units.decimalBytes(grown) + ", but not steadily."
                  : " and is not growing."));
      return;
    }
    String sentence =
        "%s. It has grown at %s per day for %s.%s"
            .formatted(
                size,
                Units.decimalBytes((long) growth.bytesPerDay()),
                Units.period(growth.observed()),
                full == null ? "" : " At that rate it reaches its quota " + date(full) + ".");
    if (growth.isDue(history)) {
      found.add(
          Problem.of(
                  Fault.NEAR_QUOTA,
                  Source.PROMETHEUS.on(
                      growth.member(), Signal.GROWTH_BYTES_PER_DAY, growth.bytesPerDay(), sentence))
              .titled("a database is growing toward its quota")
              .advising(
                  "Check that the history is compacted, and find the keys that grow. If the data must be that large, raise --quota-backend-bytes."));
    } else {
      found.fact(sentence);
    }
    if (Double.isNaN(history.last(Signal.QUOTA_BYTES, growth.member()))) {
      found.missing(
          "when the quota will be reached",
          "Check that Prometheus keeps " + EtcdMetric.QUOTA_BYTES + ".");
    }
  }

  private String date(Instant time) {
    boolean soon = time.isBefore(history.at(history.points()).plus(Duration.ofDays(2)));
    return soon
        ? "at " + History.TIME.format(time) + " UTC"
        : "on " + LocalDate.ofInstant(time, ZoneOffset.UTC);
  }
}
