package org.etcdbench.runner;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.cluster.PrefixKeys;
import org.etcdbench.cluster.QuotaLimits;
import org.etcdbench.core.capacity.CapacityPlan;
import org.etcdbench.core.capacity.CautiousSearch;
import org.etcdbench.core.observe.probe.LatencyLimit;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.run.benchmark.LoadFootprint;
import org.etcdbench.core.run.benchmark.WriteForecast;
import org.etcdbench.core.run.guard.ScenarioWrites;
import org.etcdbench.core.run.guard.WriteBound;
import org.etcdbench.core.scenario.ApiServers;
import org.etcdbench.core.scenario.Durations;
import org.etcdbench.core.scenario.IterationLength;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.WindowMargins;
import org.etcdbench.core.util.Words;

/**
 * Announces what an experiment will do to an existing cluster, before anything is written.
 *
 * @param plan every load that will be sent
 */
record LoadNotice(ExistingMembers cluster, Plan plan, LoadFootprint footprint) {

  /**
   * Returns the notice for tests that run sequentially.
   *
   * @param added how much longer each repetition takes on this cluster than the footprint assumes
   */
  List<String> ofRuns(Duration added) {
    int tests = plan.scenarios().size();
    Plan most = plan.withAllReplacements();
    LoadNotice worstCase = new LoadNotice(cluster, most, LoadFootprint.of(most));
    String replacing =
        plan.maxReplacements() == 0
            ? ""
            : ", or "
                + worstCase.time(added)
                + " if "
                + Units.count(plan.maxReplacements(), "spoiled run")
                + " of every test must be replaced";
    return worstCase.lines(
        Units.count(tests, "test")
            + " x "
            + Units.count(plan.runs(), "run")
            + ", "
            + rate()
            + "; about "
            + time(added)
            + " in total"
            + replacing,
        "after each run",
        stops());
  }

  /** The line that introduces a load that {@link GentleLoad} has made light. */
  String gentle() {
    return "Gentle load for an existing cluster: at most "
        + GentleLoad.REQUESTS_PER_SEC
        + " requests/s in each test; --saturate runs profile "
        + plan.source().name()
        + " at its full load";
  }

  /** Returns the notice for searches, with the steps of the one that starts highest. */
  List<String> ofSearches(CapacityPlan capacity) {
    List<CautiousSearch> searches =
        capacity.plan().scenarios().stream()
            .map(test -> new CautiousSearch(capacity, test))
            .toList();
    // a higher percentile needs more requests, so its test may start at a higher rate
    List<List<Double>> all = searches.stream().map(CautiousSearch::stepsPerSec).distinct().toList();
    List<Double> steps = Collections.max(all, Comparator.comparing(one -> one.get(0)));
    List<String> rates = steps.stream().map(LoadNotice::exactly).toList();
    double idlePerSec = searches.get(0).idlePerSec();
    String idle =
        idlePerSec > steps.get(0)
            ? exactly(idlePerSec)
                + " requests/s for a few seconds to measure the idle cluster; then "
            : "";
    String rise =
        rates.size() == 1
            ? ""
            : " and, unless one fails, rise to " + Words.list(rates.subList(1, rates.size()));
    boolean prefillsAgain =
        plan.scenarios().stream().flatMap(WriteBound::changedSets).findAny().isPresent();
    return lines(
        idle
            + "trials start at "
            + (all.size() == 1 ? "" : "up to ")
            + rates.get(0)
            + " requests/s"
            + rise
            + "; no trial exceeds "
            + rates.get(rates.size() - 1)
            + " requests/s"
            + (prefillsAgain ? "; keys that a trial changes are prefilled again for the next" : ""),
        "after each search",
        stops());
  }

  private static String exactly(double perSec) {
    return Units.grouped(perSec, 2).replaceFirst("\\.?0+$", "");
  }

  /** Returns the notice for concurrent loads on a changing cluster. */
  List<String> ofObservation(Duration length) {
    String pauses =
        limits().isEmpty()
            ? "Does not pause when other clients are slow"
            : "Pauses while the probe read is too slow (" + limits() + ")";
    return lines(
        "about "
            + Units.grouped(footprint.peak().requestsPerSec(), 0)
            + " requests/s for up to "
            + Durations.format(length),
        "at the end",
        pauses
            + "; continues through leader changes; stops before a database is full, or on Ctrl-C");
  }

  static String unknownQuota(List<String> members) {
    return "The quota of "
        + String.join(", ", members)
        + " is unknown, so a database may grow by only 8 MiB or 5%, whichever is more; "
        + QuotaLimits.HOW_TO_STATE;
  }

  private List<String> lines(String load, String cleanup, String stops) {
    List<String> lines = new ArrayList<>(List.of(members(), "Load: " + load, peak()));
    extension().ifPresent(lines::add);
    lines.addAll(compactions());
    hashes().ifPresent(lines::add);
    if (ExistingRanges.readOnlyKey(plan).isPresent()) {
      lines.addAll(List.of("Writes: none", stops));
      return lines;
    }
    LoadFootprint.Setup prefill = footprint.prefill();
    if (prefill.keys() > 0) {
      lines.add(
          "Prefill: "
              + Units.grouped((double) prefill.keys(), 0)
              + " keys, "
              + Units.bytes(prefill.bytes())
              + ", at up to "
              + Units.grouped(prefill.keysPerSec(), 0)
              + " keys/s and "
              + Units.bytes((long) prefill.bytesPerSec())
              + "/s");
    }
    apiServers().ifPresent(lines::add);
    lines.add(writes());
    lines.add(
        cluster.safety().keepKeys()
            ? "Cleanup: none; the keys are kept"
            : "Cleanup: the keys are deleted "
                + cleanup
                + ", at up to "
                + Units.grouped(PrefixKeys.DELETIONS_PER_SEC, 0)
                + " keys/s");
    lines.add(stops);
    return lines;
  }

  /** The requests around a counted window are part of the announced writes instead. */
  private Optional<String> extension() {
    boolean timed =
        plan.scenarios().stream()
            .filter(test -> test.clients().isPresent())
            .flatMap(test -> Stream.of(test.warmup(), test.measurement()))
            .anyMatch(
                each -> each.count() > 0 && !(each.length() instanceof IterationLength.Requests));
    return timed
        ? Optional.of(
            "Slow requests can extend the load of each iteration by "
                + WindowMargins.MAX_EXTENSION_PCT
                + "% and a few requests per client")
        : Optional.empty();
  }

  private Optional<String> hashes() {
    long limitBytes = cluster.safety().hashUpToBytes();
    return limitBytes == 0
        ? Optional.empty()
        : Optional.of(
            "Hashes: before and after a run, each member reads all its data if it has at most "
                + Units.bytes(limitBytes)
                + "; this can delay other clients' writes by seconds");
  }

  private Optional<String> apiServers() {
    return plan.scenarios().stream()
        .flatMap(test -> test.apiServers().stream())
        .max(Comparator.comparingInt(ApiServers::count))
        .map(
            servers ->
                "API servers: "
                    + servers.count()
                    + ", each with "
                    + ApiServers.CACHED_RESOURCES
                    + " watch streams and "
                    + (servers.housekeeping() == null
                        ? "a list of the prefilled keys every 5 min"
                        : "up to two lists of the prefilled keys")
                    + "; they compact the history of all keys only with --allow-compact");
  }

  private List<String> compactions() {
    return plan.scenarios().stream()
        .flatMap(test -> Stream.ofNullable(test.compaction()))
        .distinct()
        .map(
            one ->
                "Compaction: every "
                    + Durations.format(one.interval())
                    + ", the history of all keys is removed, except for the last "
                    + Units.groupedCount(one.keptRevisions(), "revision"))
        .toList();
  }

  private String members() {
    List<MemberStatus> members = cluster.statuses();
    return "Cluster: "
        + Units.count(cluster.size(), "member")
        + (members.size() == cluster.size()
            ? ""
            : ", of which " + members.size() + (members.size() == 1 ? " is used" : " are used"))
        + ", etcd "
        + members.stream().map(MemberStatus::version).distinct().collect(Collectors.joining(", "))
        + ", at "
        + members.stream().map(MemberStatus::endpoint).collect(Collectors.joining(", "));
  }

  private String rate() {
    LoadFootprint.Peak peak = footprint.peak();
    String most =
        plan.scenarios().stream().map(Scenario::load).distinct().count() == 1 ? "" : "up to ";
    List<String> rates = new ArrayList<>();
    if (peak.requestsPerSec() > 0) {
      rates.add(most + Units.grouped(peak.requestsPerSec(), 0) + " requests/s");
    }
    if (peak.clients() > 0) {
      rates.add("full speed with " + most + Units.count((int) peak.clients(), "client"));
    }
    return String.join(", and ", rates);
  }

  private String time(Duration added) {
    Duration time = footprint.duration().plus(added.multipliedBy(plan.runs()));
    long seconds = Math.round(time.toMillis() / Units.MS_PER_S);
    return seconds < 120 ? seconds + " s" : (seconds + 59) / 60 + " min";
  }

  private String peak() {
    if (hasCustomCode()) {
      return "Peak: unknown, because custom code has its own connections and requests";
    }
    LoadFootprint.Peak peak = footprint.peak();
    return "Peak: "
        + Units.count((int) peak.connections(), "connection")
        + (peak.watchers() == 0
            ? ""
            : ", "
                + Units.grouped(peak.watchers(), 0)
                + (peak.watchers() == 1 ? " watcher (" : " watchers (")
                + Units.grouped(peak.eventsPerSec(), 0)
                + " events/s)")
        + leases()
        + (ExistingRanges.areRead(plan)
            ? ""
            : ", about " + Units.bytes((long) peak.bytesPerSec()) + "/s of data");
  }

  private String leases() {
    double leases = footprint.peak().leases();
    boolean assumed =
        plan.scenarios().stream()
            .anyMatch(
                test -> test.operation() == Operation.GRANT && !ScenarioWrites.foreseen(test));
    return leases == 0 ? "" : (assumed ? ", about " : ", ") + Units.grouped(leases, 0) + " leases";
  }

  private boolean hasCustomCode() {
    return plan.scenarios().stream().anyMatch(Scenario::custom);
  }

  private String writes() {
    if (hasCustomCode()) {
      return "Writes: unknown, because custom code can write any amount to any key; only keys under its keyPrefix() are deleted; the load stops before a database reaches "
          + QuotaLimits.stopPct(cluster.safety().allowed())
          + "% of its quota";
    }
    LoadFootprint.Writes most = footprint.writes();
    if (most.raftEntries().isPresent()) {
      return "Writes: at most "
          + Units.grouped((double) most.raftEntries().getAsLong(), 0)
          + " under /etcd-bench/, including prefill, leases and cleanup"
          + (most.retriesConflicts() ? ", plus one for each update that conflicts" : "")
          + (most.replacesLeases() ? ", plus two for each lease renewal that fails" : "")
          + "; up to "
          + Units.bytes(most.growthBytes().orElseThrow())
          + " in each member's database";
    }
    WriteForecast forecast = WriteForecast.of(plan);
    return "Writes: as many as the cluster accepts, under /etcd-bench/; estimated from an assumed rate: "
        + Units.grouped(
            new BigDecimal(forecast.writes()).round(new MathContext(2)).doubleValue(), 0)
        + " writes and "
        + Units.bytes(forecast.bytes())
        + " in each member's database";
  }

  private String limits() {
    return plan.stopRules().latencies().stream()
        .map(LatencyLimit::toString)
        .collect(Collectors.joining(" or "));
  }

  private String stops() {
    return plan.stopRules().leaderChange()
        ? "Stops if the leader changes or the probe read is too slow: --stop-if '" + limits() + "'"
        : "Does not stop when other clients are slow: --stop-if never";
  }
}
