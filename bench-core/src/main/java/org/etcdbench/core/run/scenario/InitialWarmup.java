package org.etcdbench.core.run.scenario;

import java.time.Duration;
import java.util.List;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.ClusterProvider;
import org.etcdbench.core.plan.EtcdSecurity;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.run.Session;
import org.etcdbench.core.scenario.DriverKind;
import org.etcdbench.core.time.Time;

/**
 * Warms up the JVM once, before the first run of a benchmark. Chooses the servers that receive the
 * {@link GeneratorWarmup}, which is followed by the {@link CodeWarmup}.
 */
public final class InitialWarmup {
  /** Below this, starting or checking a cluster for the warm-up takes longer than the warm-up. */
  private static final Duration BRIEF = Duration.ofMillis(500);

  private final Plan plan;
  private final Session session;
  private final ClusterProvider clusters;
  private final Time time;
  private final Duration planned;

  /**
   * The run that follows the warm-up.
   *
   * @param oneCpu whether it is an extra run with all sizes on one CPU
   */
  public record FirstRun(int members, boolean oneCpu, EarlyCluster cluster) {}

  /** Opens the cluster of the first run, and keeps it for that run if it is managed. */
  @FunctionalInterface
  public interface EarlyCluster {
    Cluster open() throws ClusterException, InterruptedException;
  }

  /**
   * Creates a warm-up.
   *
   * @param planned the expected duration of the measurements
   */
  public InitialWarmup(Plan plan, Session session, Duration planned) {
    this.plan = plan;
    this.session = session;
    this.clusters = session.clusters();
    this.time = session.time();
    this.planned = planned;
  }

  /** Warms up the load generator and any custom code, unless the plan disables warm-up. */
  public void run(FirstRun first) throws ClusterException, InterruptedException {
    if (plan.generatorWarmup().isZero()) {
      return;
    }
    session.listener().generatorWarmup(plan.generatorWarmup());
    warmGenerator(first);
    // last, because other use of gRPC and Netty makes the JVM discard what it compiled for jetcd
    CodeWarmup.run(plan, session, planned);
  }

  private void warmGenerator(FirstRun first) throws ClusterException, InterruptedException {
    boolean plain = plan.security().equals(EtcdSecurity.NONE);
    if (plan.generatorWarmup().compareTo(BRIEF) < 0 && plain) {
      GeneratorWarmup.alone(plan, time, clusters.kind().filter(ClusterKind::tls).isPresent());
      return;
    }
    // this keeps the first cluster open, which leaves no room for those of custom code
    if (plan.warmUntilSteady() && plain && CodeWarmup.limit(plan, planned).isZero()) {
      Cluster cluster = first.cluster().open();
      // the in-process server responds faster than real members, so warm-up is quicker
      GeneratorWarmup.onStandIn(plan, time, cluster, first.members());
      if (first.oneCpu() || !takesCpusFrom(cluster)) {
        return;
      }
      // real members exercise other code paths, which the JIT must also compile
    }
    warmOnSmallestCluster();
  }

  private void warmOnSmallestCluster() throws ClusterException, InterruptedException {
    int smallest = plan.sizes().stream().min(Integer::compare).orElseThrow();
    Cluster cluster = clusters.openUnlimited(smallest, "warmup");
    if (cluster.managed()) {
      try (HeldCluster held = HeldCluster.of(cluster, session.listener())) {
        if (plan.security().tls()) {
          // TLS doubles the code to compile, and real members answer too few requests for that
          GeneratorWarmup.onStandIn(plan, time, cluster, smallest);
        }
        new GeneratorWarmup(time, held.cluster()).run(plan, smallest);
      }
      return;
    }
    // the existing cluster passed its checks, but must not receive the warm-up load
    cluster.close();
    GeneratorWarmup.onStandIn(plan, time, cluster, smallest);
  }

  /** Whether the generator competes with the cluster's members for CPU time. */
  private boolean takesCpusFrom(Cluster cluster) {
    return cluster.managed()
        && clusters.hosts().isEmpty()
        && clusters.memberCpus().flatMap(MemberCpus::equalShare).isEmpty()
        && !plan.drivers().equals(List.of(DriverKind.LOOPBACK));
  }
}
