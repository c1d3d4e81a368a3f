package org.etcdbench.api;

import static org.etcdbench.core.util.Units.NS_PER_MS;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.cluster.ssh.SshClusters;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.core.time.Time;
import org.etcdbench.report.scaleout.Forecaster;
import org.etcdbench.report.scaleout.MembershipPlan;
import org.etcdbench.report.scaleout.NewMembers;
import org.etcdbench.runner.HostInspection;
import org.etcdbench.runner.Runner;
import org.etcdbench.runner.Site;

/** A change of membership, for {@link Bench#predict} and {@link Result#predict}. Immutable. */
public final class ScaleOut {
  private final MembershipPlan plan;
  private final List<Double> syncMs;
  private final List<Double> roundTripMs;
  private final Optional<Hosts> hosts;

  private ScaleOut(
      MembershipPlan plan, List<Double> syncMs, List<Double> roundTripMs, Optional<Hosts> hosts) {
    this.plan = plan.with(NewMembers.of(syncMs, roundTripMs, plan.joining().cpus()));
    this.syncMs = syncMs;
    this.roundTripMs = roundTripMs;
    this.hosts = hosts;
  }

  /**
   * Grows or shrinks the cluster to each of these sizes. New members are like the current ones, and
   * the slowest members leave first.
   */
  public static ScaleOut to(int members, int... otherSizes) {
    return of(IntStream.concat(IntStream.of(members), IntStream.of(otherSizes)).boxed().toList());
  }

  /**
   * Starts a change whose size follows from {@link #remove}, {@link #replace} and {@link #leader}.
   */
  public static ScaleOut change() {
    return of(List.of());
  }

  private static ScaleOut of(List<Integer> sizes) {
    return new ScaleOut(
        MembershipPlan.of(sizes, NewMembers.EQUAL), List.of(), List.of(), Optional.empty());
  }

  /** Removes these members. By default, a smaller cluster loses its slowest. */
  public ScaleOut remove(String... members) {
    return with(List.of(members), plan.replaced(), plan.leader(), plan.linkBytesPerSec());
  }

  /** Replaces each of these members with a new one. Default: none. */
  public ScaleOut replace(String... members) {
    return with(plan.removed(), List.of(members), plan.leader(), plan.linkBytesPerSec());
  }

  /**
   * Moves the leadership to this member. New members are named {@code new-1} and so on. By default,
   * the leader stays.
   */
  public ScaleOut leader(String member) {
    return with(plan.removed(), plan.replaced(), Optional.of(member), plan.linkBytesPerSec());
  }

  /**
   * Sets the speed of the leader's network link, such as {@code 1e9} for 1 Gbit/s. Default: the
   * speed in the result, if it has one.
   */
  public ScaleOut linkBitsPerSec(double speed) {
    return with(
        plan.removed(),
        plan.replaced(),
        plan.leader(),
        OptionalDouble.of(positive("the link speed", speed) / Byte.SIZE));
  }

  private ScaleOut with(
      List<String> removed, List<String> replaced, Optional<String> leader, OptionalDouble link) {
    return new ScaleOut(
        new MembershipPlan(plan.sizes(), plan.joining(), removed, replaced, leader, link),
        syncMs,
        roundTripMs,
        hosts);
  }

  /**
   * Sets the new members' mean WAL sync times, in the order in which they join. The last one also
   * applies to any further member. Default: like the current members.
   */
  public ScaleOut sync(Duration... times) {
    return new ScaleOut(plan, ms(times), roundTripMs, hosts);
  }

  /** Sets the new members' round trips to the leader, like {@link #sync}. */
  public ScaleOut roundTrip(Duration... times) {
    return new ScaleOut(plan, syncMs, ms(times), hosts);
  }

  /**
   * Sets the CPUs that the leader can use, for a result that does not show them. Default: those in
   * the result.
   */
  public ScaleOut cpus(double count) {
    return new ScaleOut(
        plan.with(new NewMembers(List.of(), OptionalDouble.of(positive("cpus", count)))),
        syncMs,
        roundTripMs,
        hosts);
  }

  /** Measures the new members' disks and distances on these hosts. It replaces {@link #sync}. */
  public ScaleOut on(Hosts candidates) {
    return new ScaleOut(plan, syncMs, roundTripMs, Optional.of(candidates));
  }

  private static double positive(String name, double value) {
    if (!(value > 0 && Double.isFinite(value))) {
      throw new IllegalArgumentException(name + " must be > 0, got: " + value);
    }
    return value;
  }

  private static List<Double> ms(Duration... times) {
    if (Stream.of(times).anyMatch(Duration::isNegative)) {
      throw new IllegalArgumentException("times must be >= 0, got: " + List.of(times));
    }
    return Stream.of(times).map(time -> time.toNanos() / NS_PER_MS).toList();
  }

  /** Refuses tests or a change that allow no prediction, before the cluster gets any load. */
  void check(Runner runner) {
    if (runner.preview().plan().scenarios().stream()
        .noneMatch(
            test -> test.operation() == Operation.PUT && test.target().equals(Target.LEADER))) {
      throw new IllegalArgumentException(
          "predict() needs a test of put with the target leader; add one, or leave the tests to predict()");
    }
    if (!runner.existingVoters().isEmpty()) {
      plan.check(runner.existingVoters());
      BenchException.unchecked(runner::busyMachineWarning).ifPresent(new LogListener()::warning);
    }
  }

  /** The plan, with the timings of any hosts. */
  MembershipPlan planFor(BenchResult result) {
    LogListener log = new LogListener();
    plan.warnings().forEach(log::warning);
    if (hosts.isEmpty()) {
      return plan;
    }
    // refuses an unsuitable result before the hosts are measured
    Forecaster.predict(result, plan);
    Site.Hosts site = hosts.get().site();
    SshClusters.Context context =
        new SshClusters.Context(System.getenv(), Time.SYSTEM, log::progress, log::warning);
    List<NewMembers.Candidate> candidates =
        BenchException.unchecked(
            () -> HostInspection.candidates(result, site.ssh(), site.security().tls(), context));
    return plan.with(plan.joining().on(candidates));
  }
}
