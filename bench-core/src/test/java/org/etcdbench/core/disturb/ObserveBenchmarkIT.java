package org.etcdbench.core.disturb;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ControlPlane;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.SlowLink;
import org.etcdbench.cluster.existing.ExistingClusters;
import org.etcdbench.cluster.existing.ExistingSettings;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.load.record.IntervalRecording;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.Plans;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.result.derived.StopLimits;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.benchmark.Benchmark;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.Await;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Observing an existing cluster whose other clients start to wait. */
@SystemTest
class ObserveBenchmarkIT {
  private static final String PROFILE =
      "{ members: 1, generator-warmup: 0s, stop-if: 'max>1s', key-space: 100,"
          + " scenarios: [{ operation: put, target: all, rate: 50 }] }";

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path workRoot;

  @Test
  void pausesItsLoadWhileTheProbeIsSlowAndResumesAfterwards() throws Exception {
    Plan plan = Profiles.parse("observe.yaml", PROFILE, List.of(), MemberNames.ours());
    try (LocalClusters local =
            LocalClusters.prepare(
                EtcdForTests.settings(EtcdForTests.any(), workRoot), Time.SYSTEM);
        Cluster theirs = local.open(1, "theirs");
        SlowLink link = SlowLink.to(theirs.endpoints().get(0).uri());
        ExistingClusters existing =
            new ExistingClusters(
                ExistingSettings.of(List.of(link.url()), "it"),
                Access.OPEN,
                MemberFacts.NONE,
                Time.SYSTEM)) {
      SlowOnce script = new SlowOnce(link, theirs.control());

      Benchmark.End end =
          new ObserveBenchmark(
                  plan,
                  Duration.ofSeconds(60),
                  Plans.session("it", existing, "test", Time.SYSTEM, script),
                  script)
              .run();

      assertThat(end.failed()).isEmpty();
      assertThat(end.result().status()).isEqualTo(BenchResult.Status.INTERRUPTED);
      assertThat(end.result().disturbed().orElseThrow().audited())
          .as("the audit after the interruption")
          .hasValueSatisfying(audit -> assertThat(audit.asked()).containsExactly("m1"));
      assertThat(script.pauses).isNotEmpty().allMatch(why -> why.contains("stop-if max>1s"));
      assertThat(script.revisionAtTheEndOfThePause)
          .as("no write during the pause")
          .isEqualTo(script.revisionWhenPaused);
      assertThat(end.result().scenarios().get(0).runs().get(0).measured())
          .as("the load before and after the pause")
          .hasSize(2)
          .allMatch(iteration -> iteration.ok().count() > 0);
      assertThat(end.result().disturbed().orElseThrow().steps())
          .as("the step of the pause, with a read that caused it")
          .anyMatch(
              step -> step.probeReads() != null && step.probeReads().maxNs() > 1_000_000_000L);
      assertThat(end.result().scenarios().get(0).verdict().findings())
          .anyMatch(finding -> finding.message().contains(StopLimits.NO_HIGHER));
    }
  }

  /** Slows the link until the load is paused, and ends the run once the load writes again. */
  private static final class SlowOnce implements DisturbListener, RunListener {
    final List<String> pauses = new ArrayList<>();
    long revisionWhenPaused;
    long revisionAtTheEndOfThePause;

    private final SlowLink link;
    private final ControlPlane member;
    private boolean resumed;

    SlowOnce(SlowLink link, ControlPlane member) {
      this.link = link;
      this.member = member;
    }

    @Override
    public void loadStarted() {
      awaitWrites();
      if (pauses.isEmpty()) {
        link.delayResponses(Duration.ofMillis(1200));
      } else {
        resumed = true;
        Thread.currentThread().interrupt();
      }
    }

    private void awaitWrites() {
      long before = member.revision();
      try {
        Await.until("writes", () -> member.revision() > before + 10);
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }

    @Override
    public void paused(String why) {
      pauses.add(why);
      link.delayResponses(Duration.ZERO);
    }

    /** Called when a load has ended. */
    @Override
    public void intervals(
        Scenario scenario, int run, IterationResult iteration, List<IntervalRecording> intervals) {
      if (!resumed) {
        revisionWhenPaused = member.revision();
      }
    }

    /** Called when a probe has ended; the last one of a pause decides that the load resumes. */
    @Override
    public void otherClients(String waited) {
      if (!resumed) {
        revisionAtTheEndOfThePause = member.revision();
      }
    }
  }
}
