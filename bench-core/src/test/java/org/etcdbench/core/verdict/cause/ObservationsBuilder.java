package org.etcdbench.core.verdict.cause;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.etcdbench.cluster.metrics.KeptMetrics;
import org.etcdbench.core.result.LogEvents;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.MemberEvents;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.MetricReading.Bucket;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.RoundTrips;
import org.jspecify.annotations.Nullable;

/** Builds ten seconds of observations. Members are lightly loaded by default. */
final class ObservationsBuilder {
  private static final Instant FROM = Instant.parse("2026-01-31T12:00:00Z");

  private final List<Map<String, MetricReading>> members = new ArrayList<>();
  private final List<MemberEvents> logs = new ArrayList<>();
  private final List<String> here = new ArrayList<>();
  private Duration length = Duration.ofSeconds(10);
  private @Nullable RoundTrips roundTrips;
  private @Nullable MachineUse machine = new MachineUse(2, 30, 0, null);

  /** Members m1, the leader, to mN; each syncs 1000 times in 1 ms and commits in 2 ms. */
  static ObservationsBuilder members(int count) {
    ObservationsBuilder watched = new ObservationsBuilder();
    for (int i = 0; i < count; i++) {
      Map<String, MetricReading> metrics = new HashMap<>();
      double leads = i == 0 ? 1 : 0;
      metrics.put(
          "etcd_server_is_leader", new MetricReading.Gauge(leads, leads, leads, leads, leads));
      metrics.put("process_cpu_seconds_total", new MetricReading.Counter(2));
      watched.members.add(metrics);
      watched.syncs(i + 1, 1000, 1).commits(i + 1, 100, 2);
    }
    for (int i = 1; i < count; i++) {
      watched.roundTrip(i + 1, 0.2);
    }
    return watched;
  }

  ObservationsBuilder lasting(Duration other) {
    length = other;
    return this;
  }

  ObservationsBuilder machine(double busyPct, double stolenPct) {
    machine = new MachineUse(2, busyPct, stolenPct, null);
    return this;
  }

  /** Places the first {@code count} members on the generator's machine. */
  ObservationsBuilder here(int count) {
    for (int i = 1; i <= count; i++) {
      here.add("m" + i);
    }
    return this;
  }

  /** Omits the machine's CPU usage. */
  ObservationsBuilder silentMachine() {
    machine = null;
    return this;
  }

  /** Adds log events for a member; the longest took {@code tookMs}. */
  ObservationsBuilder logged(int member, LogEvents.Kind kind, long count, long tookMs) {
    LogEvents.Sample longest =
        new LogEvents.Sample(FROM, "text", tookMs * 1_000_000, null, null, null, null);
    logs.add(
        new MemberEvents(
            "m" + member, count, null, List.of(new LogEvents(kind, count, List.of(longest)))));
    return this;
  }

  ObservationsBuilder counter(int member, String key, double increase) {
    return put(member, key, new MetricReading.Counter(increase));
  }

  ObservationsBuilder gauge(int member, String key, double value) {
    return put(member, key, new MetricReading.Gauge(value, value, value, value, value));
  }

  /** A gauge that begins and ends at 0. */
  ObservationsBuilder varyingGauge(int member, String key, double max, double mean) {
    return put(member, key, new MetricReading.Gauge(0, 0, 0, max, mean));
  }

  /** Sets the share of throttled scheduler periods, which is not a scraped metric. */
  ObservationsBuilder throttled(int member, double pct) {
    members
        .get(member - 1)
        .put(MemberMetrics.CPU_THROTTLED, new MetricReading.Gauge(pct, pct, pct, pct, pct));
    return this;
  }

  /** Sets the use of a pinned member's cores by other processes, which is not scraped either. */
  ObservationsBuilder othersOnCores(int member, double pct) {
    members
        .get(member - 1)
        .put(MemberMetrics.OTHERS_ON_CORES, new MetricReading.Gauge(pct, pct, pct, pct, pct));
    return this;
  }

  /** Adds a metric, after checking that the scraper would keep it. */
  private ObservationsBuilder put(int member, String key, MetricReading reading) {
    assertThat(KeptMetrics.keeps(key)).as(key).isTrue();
    members.get(member - 1).put(key, reading);
    return this;
  }

  ObservationsBuilder learner(int member) {
    return gauge(member, "etcd_server_is_learner", 1);
  }

  ObservationsBuilder syncs(int member, long count, double meanMs) {
    return histogram(member, "etcd_disk_wal_fsync_duration_seconds", count, meanMs);
  }

  ObservationsBuilder commits(int member, long count, double meanMs) {
    return histogram(member, "etcd_disk_backend_commit_duration_seconds", count, meanMs);
  }

  ObservationsBuilder applies(int member, long count, double meanMs) {
    return histogram(
        member, "etcd_server_apply_duration_seconds{op=Put,success=true}", count, meanMs);
  }

  /** Sets the round trip from the leader to this member. */
  ObservationsBuilder roundTrip(int member, double meanMs) {
    return roundTrip(member, 8, meanMs);
  }

  ObservationsBuilder roundTrip(int member, long reports, double meanMs) {
    return histogram(
        1, "etcd_network_peer_round_trip_time_seconds{To=" + member + "}", reports, meanMs);
  }

  /** Sets the round trips that were measured with reads, for m2, m3 and so on. */
  ObservationsBuilder measuredRoundTrips(double... ms) {
    Map<String, Double> byName = new HashMap<>();
    for (int i = 0; i < ms.length; i++) {
      byName.put("m" + (i + 2), ms[i]);
    }
    roundTrips = new RoundTrips("m1", byName, 0.2, null);
    return this;
  }

  /** All observations take the mean, which is the upper end of their bucket. */
  private ObservationsBuilder histogram(int member, String key, long count, double meanMs) {
    return put(
        member,
        key,
        new MetricReading.Histogram(
            count,
            count * meanMs / 1e3,
            List.of(new Bucket(meanMs / 1e3 * 0.99, 0), new Bucket(meanMs / 1e3, count))));
  }

  Observations observations() {
    List<MemberMetrics> all = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      String url = "http://127.0.0.1:" + (2379 + i) + "/metrics";
      all.add(
          new MemberMetrics(
              "m" + (i + 1), url, FROM, FROM.plus(length), 11, 0, null, false, members.get(i)));
    }
    return ResultParts.observations(all)
        .with(Observations::logs, logs)
        .with(Observations::machine, machine)
        .with(Observations::membersHere, here)
        .with(Observations::roundTrips, roundTrips)
        .build();
  }
}
