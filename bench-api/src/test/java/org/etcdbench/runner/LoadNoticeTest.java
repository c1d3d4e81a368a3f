package org.etcdbench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.etcdbench.cluster.ListedMember;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.capacity.CapacityPlan;
import org.etcdbench.core.capacity.CautiousSearch;
import org.etcdbench.core.capacity.Effort;
import org.etcdbench.core.capacity.Lateness;
import org.etcdbench.core.capacity.Proposal;
import org.etcdbench.core.capacity.Search;
import org.etcdbench.core.capacity.Trial;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.run.benchmark.LoadFootprint;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadNoticeTest {

  private static List<MemberStatus> members(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(
            i ->
                ResultParts.member("m" + i, "http://etcd-" + i + ":2379", "id" + i)
                    .with(MemberStatus::version, "3.5.21")
                    .with(MemberStatus::leader, i == 1)
                    .with(MemberStatus::dbSizeBytes, 20_000)
                    .with(MemberStatus::dbSizeInUseBytes, 20_000)
                    .build())
        .toList();
  }

  private static List<ListedMember> listed(int count) {
    return members(count).stream()
        .map(member -> new ListedMember(member.id(), member.name(), List.of(), false))
        .toList();
  }

  private static List<String> notice(Plan plan, int named, boolean keep) {
    return of(plan, named, keep).ofRuns(Duration.ZERO);
  }

  private static LoadNotice of(Plan plan, int named, boolean keep) {
    Safety safety = new Safety(false, false, keep, false, Set.of(), 0, OptionalLong.empty());
    ExistingMembers cluster =
        new ExistingMembers(
            List.of(),
            Access.OPEN,
            safety,
            listed(3),
            List.of(),
            members(named),
            new PlanningMetrics(Access.OPEN, Time.SYSTEM),
            Time.SYSTEM);
    return new LoadNotice(cluster, plan, LoadFootprint.of(plan));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          operation: put, compact-interval: 5m, rate: 10                   | Compaction: every 5m, the history of all keys
          operation: watch, watchers: 100, watch-keys: 20, rate: 10        | 1 connection, 100 watchers (50 events/s)
          operation: stm, load: 1/5, measurement: { total: 9 }             | Writes: as many as the cluster accepts
          operation: stm, load: 1/5, measurement: { total: 9 }, stm-locker: rpc | 2 connections, 5 leases
          operation: keep-alive, ttl: 30s, load: 4/1500                    | plus two for each lease renewal that fails
          operation: keep-alive, ttl: 30s, load: 40/40, measurement: { total: 1 } | 40 connections, 40 leases
          operation: grant, ttl: 30s, load: 2/2, measurement: { iterations: 1, total: 5000 } | 2 connections, 5,002 leases
          operation: grant, ttl: 30s, load: 2/2                            | 2 connections, about
          operation: catch-up, load: 2/30                                  | 32 connections, 30 watchers
          operation: expiry, ttl: 5s, conns: 1, rate: 10, key-space: 20    | 5 connections, 20 leases
          api-servers: 1, rate: 10, mix: [{ operation: txn, share: 100, keys: a }]    | plus one for each update that conflicts
          api-servers: 1, load: 1/5, measurement: { total: 9 }, mix: [{ operation: txn, share: 100, keys: a }] | Writes: as many as the cluster accepts
          """)
  void announcesWhatAnOperationAddsToItsRequests(String test, String expected) {
    Plan plan = TestProfiles.plan("{ warmup: { iterations: 0 }, scenarios: [{ " + test + " }] }");

    assertThat(notice(plan, 3, false)).anyMatch(line -> line.contains(expected));
  }

  @Test
  void announcesTheClusterTheLoadThePrefillAndTheCleanup() {
    Plan plan =
        TestProfiles.plan(
            """
            runs: 2
            warmup: { iterations: 0 }
            measurement: { iterations: 1, time: 10s }
            scenarios: [{ operation: [put, range], rate: 50, target: all, key-space: 2000 }]
            """);

    assertThat(notice(plan, 3, false))
        .containsExactly(
            "Cluster: 3 members, etcd 3.5.21, at http://etcd-1:2379, http://etcd-2:2379, http://etcd-3:2379",
            "Load: 2 tests x 2 runs, 50 requests/s; about 53 s in total",
            "Peak: 1 connection, about 12.9 KiB/s of data",
            "Prefill: 4,000 keys, 1.0 MiB, at up to 1,000 keys/s and 1.0 MiB/s",
            "Writes: at most 6,048 under /etcd-bench/, including prefill, leases and cleanup; up to 6.0 MiB in each member's database",
            "Cleanup: the keys are deleted after each run, at up to 5,000 keys/s",
            "Stops if the leader changes or the probe read is too slow: --stop-if 'p99>100ms'");
  }

  @Test
  void promisesNoBoundForALoadAtFullSpeed() {
    Plan plan =
        TestProfiles.plan(
            "scenarios: [{ operation: put, load: [1/1, 10/100] }]", "runs=1", "stop-if=never");

    assertThat(String.join("\n", notice(plan, 2, true)))
        .contains(
            "3 members, of which 2 are used, ",
            "2 tests x 1 run, full speed with up to 100 clients; ",
            "each iteration by 75%",
            "Writes: as many as the cluster accepts",
            "the keys are kept")
        .endsWith("Does not stop when other clients are slow: --stop-if never");
  }

  @Test
  void promisesNoBoundForCustomCode() {
    Plan plan =
        TestProfiles.plan("scenarios: [{ operation: put }]").with(List.of(Scenarios.custom()));

    assertThat(String.join("\n", notice(plan, 3, false)))
        .contains("Writes: unknown")
        .doesNotContain("at most");
  }

  @Test
  void includesReplacementsInTheAnnouncedWrites() {
    Plan plan = TestProfiles.gentle("quick", "runs=3");
    long ofFourRuns =
        LoadFootprint.of(TestProfiles.gentle("quick", "runs=4"))
            .writes()
            .raftEntries()
            .orElseThrow();

    assertThat(String.join(" ", notice(plan, 3, false)).replace(",", ""))
        .contains("at most " + ofFourRuns);
  }

  @Test
  void includesEachTrialsPrefillInTheWritesOfASearch() {
    Plan plan =
        TestProfiles.plan(
            "{ runs: 1, scenarios: [{ operation: catch-up, key-space: 1000, rate: 5 }] }");

    assertThat(
            LoadFootprint.ofSearches(plan, Duration.ofMinutes(3))
                .writes()
                .raftEntries()
                .orElseThrow())
        .isGreaterThan(18 * 1000);
  }

  private static CapacityPlan search(
      Effort effort, @Nullable Double atLeast, @Nullable Double most, String targets) {
    return new CapacityPlanner(new Experiment.Capacity(effort, atLeast, most))
        .searches(
            TestProfiles.plan(
                "{ slo: [" + targets + "], scenarios: [{ operation: [put, range] }] }"),
            new InFlightLimits(Optional.empty(), List.of()),
            warning -> {});
  }

  private static String load(CapacityPlan search) {
    return of(search.plan(), 3, false).ofSearches(search).get(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          500 |      | put.p99<50ms | trials start at 125 requests/s and, unless one fails, rise to 250 and 500; no trial exceeds 500 requests/s
          250 | 9000 | put.p99<50ms | trials start at 62.5 requests/s and, unless one fails, rise to 125 and 250; no trial exceeds 250 requests/s
              | 2000 | put.p99<50ms | trials start at 200 requests/s and, unless one fails, rise to 300, 450, 675, 1,010, 1,520 and 2,000; no trial exceeds 2,000 requests/s
          100 |      | put.p99<50ms | 50 requests/s for a few seconds to measure the idle cluster; then trials start at 25 requests/s and, unless one fails, rise to 50 and 100; no trial exceeds 100 requests/s
          """)
  void announcesTheStepsOfASearch(
      @Nullable Double atLeast, @Nullable Double most, String target, String expected) {
    assertThat(load(search(Effort.QUICK, atLeast, most, target))).isEqualTo("Load: " + expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          QUICK    | 500 |       | put.p99<50ms
          THOROUGH | 333 | 9000  | put.p99<50ms
          QUICK    |     | 2000  | put.p99<50ms
          QUICK    |     | 2000  | put.p99.9<50ms
          QUICK    |     | 2000  | put.p50<50ms, range.p99.9<50ms
          STANDARD |     | 17    | put.p50<50ms
          STANDARD |     | 77777 | put.p99<50ms
          """)
  @QuickSystemTest
  void noTrialExceedsItsAnnouncedStepWhicheverTrialsFail(
      Effort effort, @Nullable Double atLeast, @Nullable Double most, String targets) {
    CapacityPlan capacity = search(effort, atLeast, most, targets);
    String line = load(capacity);
    List<Double> announced =
        Pattern.compile("\\d(?:[\\d,.]*\\d)?")
            .matcher(line.substring(line.indexOf("trials start")))
            .results()
            .map(number -> Double.valueOf(number.group().replace(",", "")))
            .distinct()
            .toList();
    List<List<Double>> unfailing = new ArrayList<>();

    for (Scenario test : capacity.plan().scenarios()) {
      unfailing.add(proposed(capacity, test, 0).stream().distinct().toList());
      for (int failures = 0; failures < 32; failures++) {
        List<Double> rates = proposed(capacity, test, failures);
        for (int i = 0; i < rates.size(); i++) {
          assertThat(rates.get(i))
              .as("trial %d of %s after '%s'", i + 1, rates, line)
              .isLessThanOrEqualTo(announced.get(Math.min(i, announced.size() - 1)));
        }
      }
    }

    assertThat(unfailing).contains(announced);
  }

  /** The rates of up to ten trials, each of which fails if its bit in {@code failures} is set. */
  private static List<Double> proposed(CapacityPlan capacity, Scenario test, int failures) {
    Search search = new CautiousSearch(capacity, test).start();
    List<Double> rates = new ArrayList<>();
    for (Optional<Proposal> next = search.next();
        next.isPresent() && rates.size() < 10;
        next = search.next()) {
      double perSec = next.get().perSec();
      double seconds = (double) next.get().longest().toSeconds();
      int episodes = ((failures >> rates.size()) & 1) * 6;
      double each = seconds / 10;
      Lateness lateness =
          new Lateness(
              seconds,
              Math.round(perSec * seconds),
              episodes,
              episodes * each,
              episodes * each * each);
      search.ended(new Trial(perSec, false, List.of(lateness), null), Duration.ofSeconds(10));
      rates.add(perSec);
    }
    return rates;
  }
}
