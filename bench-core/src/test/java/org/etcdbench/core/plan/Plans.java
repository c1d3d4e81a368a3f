package org.etcdbench.core.plan;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.scenario.MemberMachine;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.RecordBuilder;

/** Plans for tests, and the sessions that run them. */
public final class Plans {
  public static final ProfileSource SOURCE = ResultParts.profile("test", "name: test", List.of());

  private Plans() {}

  /** Starts from a plan without security, stop rules or a warm-up of the generator. */
  public static RecordBuilder<Plan> builder(int runs, List<Scenario> scenarios) {
    return RecordBuilder.copyOf(
        new Plan(
            SOURCE,
            scenarios,
            runs,
            "",
            List.of(),
            0,
            Duration.ZERO,
            Duration.ofMinutes(1),
            EtcdSecurity.NONE,
            ObserveSettings.DEFAULT,
            StopRules.NEVER,
            MemberMachine.SHARED,
            FreshMembers.TEST,
            false,
            false,
            Map.of(),
            null,
            null));
  }

  public static Plan of(int runs, Scenario... scenarios) {
    return builder(runs, List.of(scenarios)).build();
  }

  /** Returns a plan with the given member resources. */
  public static Plan on(MemberMachine machine, int runs, Scenario... scenarios) {
    return builder(runs, List.of(scenarios)).with(Plan::machine, machine).build();
  }

  /** Returns a plan whose tests share one cluster per size and repetition. */
  public static Plan sharing(int runs, Scenario... scenarios) {
    return builder(runs, List.of(scenarios))
        .with(Plan::freshMembers, FreshMembers.REPETITION)
        .build();
  }

  public static Plan warmed(Duration generatorWarmup, Scenario... scenarios) {
    return builder(1, List.of(scenarios)).with(Plan::generatorWarmup, generatorWarmup).build();
  }

  public static Plan limited(Duration iterationLimit, Scenario... scenarios) {
    return builder(1, List.of(scenarios)).with(Plan::iterationLimit, iterationLimit).build();
  }

  /** Returns a session in one process, with only the built-in drivers. */
  public static Session session(
      String id, ClusterProvider clusters, String toolVersion, Time time, RunListener listener) {
    return new Session(
        id,
        clusters,
        toolVersion,
        time,
        listener,
        test -> {
          throw new AssertionError("not a built-in test: " + test.id());
        },
        Optional.empty(),
        Optional.empty(),
        Map.of(),
        Optional.empty());
  }
}
