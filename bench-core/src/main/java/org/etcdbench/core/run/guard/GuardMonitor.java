package org.etcdbench.core.run.guard;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.load.Limits;
import org.etcdbench.core.observe.ClusterWatch;
import org.etcdbench.core.observe.Trouble;
import org.etcdbench.core.observe.probe.LatencyProbe;
import org.etcdbench.core.plan.StopRules;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.MemberLatency;
import org.etcdbench.core.result.derived.StopLimits;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.HeapReserve;
import org.jspecify.annotations.Nullable;

/** Applies {@link RunGuards} to all loads that run on a cluster at the same time. Thread-safe. */
public final class GuardMonitor implements AutoCloseable {

  private final RunGuards guards;
  private final ClusterWatch watch;
  private final @Nullable LatencyProbe probe;
  private final HeapReserve reserve = HeapReserve.hold();
  private final List<WriteRoom> rooms = new ArrayList<>();
  private OptionalLong stoppedAtNs = OptionalLong.empty();

  GuardMonitor(RunGuards guards) {
    this.guards = guards;
    ClusterWatch started =
        ClusterWatch.start(guards.cluster(), guards.time(), guards.sizeLimits(), guards.ignored());
    this.watch = started;
    this.probe =
        guards.rules().latencies().isEmpty()
            ? null
            : probe(
                guards,
                guards.cluster().endpoints(),
                guards.rules(),
                sentence -> started.report(new Trouble(Trouble.Kind.PROBE_LATENCY, sentence)));
  }

  /** Starts a latency probe of the voters among these members. */
  public static LatencyProbe probe(
      RunGuards guards, List<Endpoint> members, StopRules rules, Consumer<String> exceeded) {
    return LatencyProbe.start(
        guards.cluster(), guards.voters(members), rules.latencies(), guards.time(), exceeded);
  }

  public RunGuards guards() {
    return guards;
  }

  public ClusterWatch watch() {
    return watch;
  }

  /**
   * Registers a load, and returns the limits that stop it.
   *
   * @param sent requests that all workers have sent so far
   */
  public synchronized Limits limits(Scenario scenario, Duration iterationLimit, LongSupplier sent) {
    rooms.add(new WriteRoom(guards.time(), scenario, watch, sent));
    return new Limits(
        scenario.deadline(),
        iterationLimit,
        () -> check().map(Trouble::sentence),
        guards.cluster().lateWrites(),
        UnaryOperator.identity());
  }

  /** Why all loads must stop; empty while they may continue. Call it about every 20 ms. */
  public synchronized Optional<Trouble> check() {
    if (reserve.lost()) {
      watch.report(OutOfMemory.trouble());
    }
    WriteRoom.lookTogether(rooms);
    List<String> changes = guards.rules().leaderChange() ? watch.leaderChanges() : List.of();
    if (!changes.isEmpty()) {
      watch.report(
          new Trouble(Trouble.Kind.LEADER_CHANGED, changes.get(0) + ", so the run was stopped"));
    }
    Optional<Trouble> trouble = trouble();
    if (trouble.isPresent() && stoppedAtNs.isEmpty()) {
      stoppedAtNs = OptionalLong.of(guards.time().nanoTime());
    }
    return trouble;
  }

  /** The clock reading at which a load was first told to stop; empty if none was. */
  public synchronized OptionalLong stoppedAtNs() {
    return stoppedAtNs;
  }

  /** The first trouble that was found; empty if there was none. */
  public Optional<Trouble> trouble() {
    return watch
        .trouble()
        .map(
            found ->
                found.kind() == Trouble.Kind.QUOTA_NEAR
                    ? new Trouble(found.kind(), found.sentence() + guards.quotaAdvice())
                    : found);
  }

  /** A clause that suggests a higher limit; empty unless slow reads stopped the load. */
  public String limitAdvice() {
    return probe == null
            || trouble().filter(found -> found.kind() == Trouble.Kind.PROBE_LATENCY).isEmpty()
        ? ""
        : limitAdvice(probe);
  }

  /** A clause that suggests a limit above the slowest read of a probe. */
  public static String limitAdvice(LatencyProbe probe) {
    return StopLimits.advice((double) probe.latency(sentNs -> true).map(Latency::maxNs).orElse(0L));
  }

  /** The latency of the probes sent at these clock readings, as a sentence; empty if none was. */
  public Optional<String> probeSummary(LongPredicate underLoad) {
    return Optional.ofNullable(probe).flatMap(running -> running.waited(underLoad));
  }

  /** The latency of the probes sent at these clock readings; empty if none was. */
  public Optional<Latency> probeLatency(LongPredicate underLoad) {
    return Optional.ofNullable(probe).flatMap(running -> running.latency(underLoad));
  }

  /** Like {@link #probeLatency}, for each member. */
  public Map<String, MemberLatency> probeLatencyByMember(LongPredicate underLoad) {
    return probe == null ? Map.of() : probe.latencyByMember(underLoad);
  }

  /** The probe's reads so far, if members count them under one of these gRPC methods. */
  public int probeReads(Set<String> methods) {
    return probe == null || !methods.contains(Operation.RANGE.method()) ? 0 : probe.sent();
  }

  @Override
  public void close() {
    if (probe != null) {
      probe.close();
    }
    watch.close();
  }
}
