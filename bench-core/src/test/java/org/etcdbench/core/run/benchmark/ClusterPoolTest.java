package org.etcdbench.core.run.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.cluster.FakeCluster;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.plan.FreshMembers;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.OutcomeResult;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.SharedCluster;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.run.LineRecorder;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.scenario.Outcome;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.core.scenario.Scenarios;
import org.etcdbench.core.time.Time;
import org.junit.jupiter.api.Test;

class ClusterPoolTest {
  private final List<FakeCluster> opened = new ArrayList<>();
  private final LineRecorder listening = new LineRecorder();
  private boolean ours = true;

  private final ClusterProvider clusters =
      new ClusterProvider() {
        @Override
        public String describe() {
          return "fakes";
        }

        @Override
        public String etcdOrigin() {
          return "";
        }

        @Override
        public String dataFileSystem() {
          return "ext4";
        }

        @Override
        public Cluster open(int members, String name) {
          FakeCluster cluster = new FakeCluster(members);
          if (ours) {
            cluster.isOurs();
          }
          opened.add(cluster);
          return cluster;
        }

        @Override
        public void close() {
          // nothing to release
        }
      };

  private static RunOrder.Entry entry(int members, int clients, int run) {
    Scenario put = Scenarios.put(members, clients);
    return new RunOrder.Entry(
        ScenarioBuilder.copyOf(put).members(members).driver(DriverKind.LEAN).build(),
        run,
        false,
        false);
  }

  private static RunResult run(ClusterSnapshot after, int failed, Finding... findings) {
    IterationResult iteration =
        ResultParts.iteration(1_000, failed == 0 ? List.of() : List.of(failures(failed)))
            .with(IterationResult::kind, IterationResult.Kind.WARMUP)
            .build();
    return ResultParts.run(List.of(iteration))
        .with(RunResult::before, after)
        .with(RunResult::after, after)
        .with(RunResult::findings, List.of(findings))
        .build();
  }

  private static OutcomeResult failures(int count) {
    var histogram = Latency.newHistogram();
    histogram.recordValueWithCount(1_000, count);
    Latency latency = Latency.of(histogram, 1_000L * count, 1_000, 1_000);
    return new OutcomeResult(Outcome.TIMEOUT, latency, latency, null);
  }

  private ClusterPool sharing(FreshMembers fresh) {
    return new ClusterPool(
        Plans.session("test", clusters, "test", Time.SYSTEM, listening), Optional.empty(), fresh);
  }

  /** Simulates successful runs in sequence, and returns each one's place on its cluster. */
  private List<Optional<SharedCluster>> places(ClusterPool sharing, RunOrder.Entry... entries)
      throws Exception {
    List<Optional<SharedCluster>> places = new ArrayList<>();
    for (int i = 0; i < entries.length; i++) {
      Optional<RunOrder.Entry> next =
          i + 1 < entries.length ? Optional.of(entries[i + 1]) : Optional.empty();
      ClusterPool.Loan loan = sharing.take(entries[i]);
      places.add(Optional.ofNullable(loan.place()));
      boolean reusesCluster = ClusterPool.reusesCluster(loan, entries[i], next);
      if (!sharing.keep(entries[i], loan, run(loan.cluster().snapshot(false), 0), reusesCluster)) {
        loan.held().close();
      }
    }
    return places;
  }

  private static Optional<SharedCluster> on(int cluster, int place) {
    return Optional.of(new SharedCluster(cluster, place));
  }

  @Test
  void hasTheTestsOfARepetitionShareAClusterOfTheirSize() throws Exception {
    assertThat(
            places(
                sharing(FreshMembers.REPETITION),
                entry(3, 1, 1),
                entry(3, 9, 1),
                entry(7, 1, 1),
                entry(7, 1, 2),
                entry(3, 9, 2),
                entry(3, 1, 2)))
        .containsExactly(on(1, 1), on(1, 2), on(2, 1), on(3, 1), on(4, 1), on(4, 2));
    assertThat(opened).hasSize(4).allMatch(FakeCluster::closed);
  }

  @Test
  void givesEachTestMembersOfItsOwnUnlessAskedOtherwise() throws Exception {
    assertThat(places(sharing(FreshMembers.TEST), entry(3, 1, 1), entry(3, 9, 1)))
        .containsExactly(Optional.empty(), Optional.empty());
    assertThat(opened).hasSize(2).allMatch(FakeCluster::closed);
  }

  @Test
  void leavesMembersThatOthersUseAfterEachTest() throws Exception {
    ours = false;

    assertThat(places(sharing(FreshMembers.REPETITION), entry(3, 1, 1), entry(3, 9, 1)))
        .containsExactly(Optional.empty(), Optional.empty());
    assertThat(opened).hasSize(2).allMatch(FakeCluster::closed);
  }

  @Test
  void passesTheLastSnapshotToTheNextTest() throws Exception {
    ClusterPool sharing = sharing(FreshMembers.REPETITION);
    ClusterPool.Loan first = sharing.take(entry(3, 1, 1));
    RunResult run = run(first.cluster().snapshot(false), 0);

    assertThat(first.left()).isNull();
    assertThat(sharing.keep(entry(3, 1, 1), first, run, true)).isTrue();
    assertThat(sharing.take(entry(3, 9, 1)).left()).isSameAs(run.after());
  }

  @Test
  void startsFreshMembersAfterAFailedTest() throws Exception {
    ClusterPool sharing = sharing(FreshMembers.REPETITION);
    ClusterPool.Loan loan = sharing.take(entry(3, 1, 1));
    FakeCluster cluster = opened.get(0);
    ClusterSnapshot good = cluster.snapshot(false);
    ClusterSnapshot alarmed = cluster.look(List.of(new ActiveAlarm("m1", "CORRUPT")));
    cluster.grow(5L << 30);
    ClusterSnapshot full = cluster.snapshot(false);
    cluster.grow(0);
    cluster.silence("m2", true);
    ClusterSnapshot silent = cluster.snapshot(false);

    assertThat(
            sharing.keep(
                entry(3, 1, 1),
                loan,
                run(good, 0, new Finding(Code.LEADER_CHANGED, "m1 to m2")),
                true))
        .isFalse();
    assertThat(sharing.keep(entry(3, 1, 1), loan, run(good, 1), true)).isFalse();
    assertThat(sharing.keep(entry(3, 1, 1), loan, run(alarmed, 0), true)).isFalse();
    assertThat(sharing.keep(entry(3, 1, 1), loan, run(full, 0), true)).isFalse();
    assertThat(sharing.keep(entry(3, 1, 1), loan, run(silent, 0), true)).isFalse();
    assertThat(sharing.keep(entry(3, 1, 1), loan, run(ClusterSnapshot.NONE, 0), true)).isFalse();
    assertThat(
            sharing.keep(
                entry(3, 1, 1), loan, run(good, 0, new Finding(Code.SILENT_ASIDE, "m2")), true))
        .isTrue();
  }

  @Test
  void givesFreshMembersIfOneDiedBetweenTwoTests() throws Exception {
    ClusterPool sharing = sharing(FreshMembers.REPETITION);
    ClusterPool.Loan first = sharing.take(entry(3, 1, 1));
    sharing.keep(entry(3, 1, 1), first, run(first.cluster().snapshot(false), 0), true);
    opened.get(0).kill("m3", "its process ended with 137");

    ClusterPool.Loan second = sharing.take(entry(3, 9, 1));

    assertThat(second.place()).isEqualTo(new SharedCluster(2, 1));
    assertThat(second.left()).isNull();
    assertThat(opened).extracting(FakeCluster::closed).containsExactly(true, false);
  }

  @Test
  void opensTheFirstClusterBeforeItsTimeAndKeepsIt() throws Exception {
    ClusterPool sharing = sharing(FreshMembers.TEST);

    assertThat(sharing.prepare(entry(3, 1, 1)).endpoints())
        .extracting(Endpoint::member)
        .containsExactly("m1", "m2", "m3");
    assertThat(sharing.take(entry(3, 1, 1)).cluster()).isSameAs(opened.get(0));
    assertThat(opened).hasSize(1);
  }

  @Test
  void closesAnExistingClusterUntilItsRun() throws Exception {
    ours = false;
    ClusterPool sharing = sharing(FreshMembers.TEST);

    sharing.prepare(entry(3, 1, 1));

    assertThat(opened.get(0).closed()).isTrue();
    assertThat(sharing.take(entry(3, 1, 1)).cluster()).isSameAs(opened.get(1));
  }

  @Test
  void closesIdleClustersAfterAFailure() throws Exception {
    ClusterPool sharing = sharing(FreshMembers.REPETITION);
    sharing.prepare(entry(3, 1, 1));

    sharing.closeAfter(new IllegalStateException("a listener failed"));

    assertThat(opened.get(0).closed()).isTrue();
  }
}
