package org.etcdbench.report.scaleout;

import static org.etcdbench.core.util.Units.MS_PER_S;
import static org.etcdbench.core.util.Units.NS_PER_MS;
import static org.etcdbench.core.util.Units.PERCENT;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.HostUse;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.report.quorum.MeasuredWrites;
import org.etcdbench.report.util.LeaderLink;

/**
 * The model of one run of writes to the leader, in its own cluster and in changed ones.
 *
 * @param timings the members' disks and distances; under a CPU quota, those of another test
 * @param cpus that the leader can use; empty if unknown
 * @param givenLinkBytesPerSec the nominal speed of the leader's link, if the user gave it
 * @param commitMs the mean time until the leader of a cluster can apply a write
 */
record RunModel(
    ScenarioResult row,
    QuorumRun run,
    Quorum timings,
    OptionalDouble cpus,
    OptionalDouble givenLinkBytesPerSec,
    ToDoubleFunction<Quorum> commitMs) {
  /**
   * Under concurrent load, the leader's CPU time per write grows by this multiple of a follower's,
   * times the logarithm of the growth in size. It was fitted to seven results in which both sizes
   * ran at the same time under a CPU quota, with 64 to 400 clients and etcd 3.4 and 3.5; see
   * bench-jmh/RESULTS.md.
   */
  private static final double BATCHED_FOLLOWER_COST = 0.6;

  /** The model without the variation of syncs, which is fast enough to try many clusters. */
  RunModel steady() {
    return new RunModel(row, run, timings, cpus, givenLinkBytesPerSec, Quorum::commitMs);
  }

  private int current() {
    return timings.voters();
  }

  /** The mean latency that the model gives without looking at the measured one. */
  double modelMs(Quorum cluster) {
    if (!concurrent()) {
      return commitMs.applyAsDouble(cluster) + workMs(cluster);
    }
    int members = cluster.voters();
    return ClosedQueue.responseMs(
        row.clients().orElseThrow(),
        commitMs.applyAsDouble(cluster) + servingMs(),
        cpus.isPresent() ? leaderCpuMs(members) / cpus.getAsDouble() : 0,
        linkMs(members),
        machineMs(members));
  }

  /** The time that a single write needs, apart from waiting for disks and other members. */
  double workMs(Quorum cluster) {
    return servingMs() + linkMs(current()) + addedWorkMs(cluster.voters());
  }

  /** The time to reach the leader, and for it to apply a write. */
  double servingMs() {
    // etcd's apply time includes waiting for the database, which the commit time has already
    return run.clientRoundTripMs() + Math.max(0, run.applyMs() - timings.blockedMs());
  }

  /**
   * The round trip to the leader is timed with a client that has not warmed up. It is too long by
   * at least as much as it exceeds the probe's fastest read.
   */
  double excessRoundTripMs() {
    return run.run()
        .observations()
        .map(Observations::probeReads)
        .map(reads -> Math.max(0, run.clientRoundTripMs() - (double) reads.minNs() / NS_PER_MS))
        .orElse(0.0);
  }

  /**
   * The time that a single write needs for further members, apart from waiting for them. The model
   * omits the CPU time of the current members, so it has none to subtract for those that leave.
   */
  double addedWorkMs(int members) {
    return linkMs(members)
        - linkMs(current())
        + Math.max(0, members - current()) * MeasuredWrites.cpuDelayPerMemberMs(run);
  }

  /** The model's change applied to the measured latency. */
  double predictedMs(Quorum cluster) {
    double ms = concurrent() ? scaledMs(cluster) : modelMs(cluster) + remainingMs(cluster);
    Minimum minimum = new Minimum(this);
    return Math.max(
        ms,
        Minimum.floorMs(minimum.toLeaderMs(cluster), minimum.toLeaderMs(timings), run.latencyMs()));
  }

  /** The time of writes to the leader that the model does not explain. */
  Residual residual() {
    return new Residual(run.latencyMs() - modelMs(timings), modelMs(timings));
  }

  /** The part of {@link #residual} that remains in this cluster. */
  double remainingMs(Quorum cluster) {
    return remainingMs(residual(), modelMs(cluster), cluster);
  }

  /**
   * The part of a residual that remains in a cluster for which the model gives this latency.
   * Shorter waits and the work of departed members can account for the same time, so only the
   * larger saving counts.
   */
  double remainingMs(Residual residual, double afterMs, Quorum cluster) {
    if (residual.ms() <= 0) {
      return residual.remainingMs(afterMs);
    }
    Residual outOfStep =
        new Residual(residual.ms() - endedInStepMs(residual, cluster), residual.modeledMs());
    double perMemberMs =
        Math.min(MeasuredWrites.cpuDelayPerMemberMs(run), residual.ms() / current());
    return Math.min(
        outOfStep.remainingMs(afterMs),
        residual.ms() - Math.max(0, current() - cluster.voters()) * perMemberMs);
  }

  /**
   * The measured time that followers spent syncing in step, and no longer do in this cluster.
   *
   * <p>Of several followers that sync without a pause, one is usually about to start again. Those
   * with equal disks can stay in step for longer than simulated, and are then no faster than one.
   * No metric shows that, so the time that the model omits is put down to it, as far as it can be.
   */
  double endedInStepMs(Residual residual, Quorum cluster) {
    double possibleMs = inStepCostMs(timings);
    double actualMs = Math.min(possibleMs, residual.ms());
    return actualMs <= 0 ? 0 : actualMs * Math.max(0, 1 - inStepCostMs(cluster) / possibleMs);
  }

  /**
   * How much longer a write takes if all followers sync in step with the one that completes the
   * quorum.
   */
  private static double inStepCostMs(Quorum cluster) {
    if (cluster.size() == 1) {
      return 0;
    }
    Quorum pair =
        new Quorum(
            cluster.leader(),
            List.of(cluster.inOrder().get(cluster.size() - 1)),
            cluster.traffic());
    return Math.max(0, pair.commitMs() - cluster.commitMs());
  }

  /** The measured latency, if the part that the model omits changed in proportion to the rest. */
  double scaledMs(Quorum cluster) {
    return run.latencyMs() * modelMs(cluster) / modelMs(timings);
  }

  boolean concurrent() {
    return row.clients().orElse(1) > 1;
  }

  /** The resource that is nearly always busy in this cluster; empty if none is. */
  Optional<Resource> limit(Quorum cluster) {
    int members = cluster.voters();
    double perMs =
        row.clients().isPresent()
            ? row.clients().getAsInt() / predictedMs(cluster)
            : run.run().okPerSec() / MS_PER_S;
    return Stream.of(
            Map.entry(
                Resource.LEADER_CPU,
                cpus.isPresent() ? leaderCpuMs(members) / cpus.getAsDouble() : 0),
            Map.entry(Resource.LEADER_LINK, linkMs(members)),
            Map.entry(Resource.SHARED_MACHINE, machineMs(members)))
        .filter(demand -> demand.getValue() * perMs >= Resource.BUSY_SHARE)
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey);
  }

  /** The busy share of a shared machine's CPUs at the measured rate; 0 if none is shared. */
  double machineShare(int members) {
    return machineMs(members) * run.run().okPerSec() / MS_PER_S;
  }

  /** A resource that writes can queue for. */
  enum Resource {
    LEADER_CPU,
    LEADER_LINK,
    SHARED_MACHINE;

    static final double BUSY_SHARE = 0.8;
  }

  private double leaderCpuMs(int members) {
    double followers =
        concurrent()
            ? BATCHED_FOLLOWER_COST * Math.log((double) members / current())
            : MeasuredWrites.LEADER_SHARE_PER_FOLLOWER * (members - current());
    double measuredMs = run.cpuMsPerWrite(run.leader()).orElse(0);
    // fewer followers do not spare the leader its work for the clients
    return Math.max(measuredMs / 2, measuredMs + followers * MeasuredWrites.followerCpuMs(run));
  }

  /** The time per write on the CPUs of a shared machine; 0 if the members do not share one. */
  private double machineMs(int members) {
    Optional<MachineUse> machine =
        run.run()
            .observations()
            .flatMap(Observations::machineUse)
            .filter(any -> MeasuredWrites.sharesMachine(run) && !run.throttled());
    return machine
        .map(
            use ->
                (use.busyPct() + use.stolenPct()) / PERCENT * MS_PER_S / run.run().okPerSec()
                    + (members - current())
                        * (1 + MeasuredWrites.LEADER_SHARE_PER_FOLLOWER)
                        * MeasuredWrites.followerCpuMs(run)
                        / use.cpus())
        .orElse(0.0);
  }

  /** The time to send a write to all followers; 0 if the link's speed is unknown. */
  private double linkMs(int members) {
    return linkBytesPerSec().stream()
        .map(speed -> MS_PER_S * LeaderLink.bytesPerWrite(members, keyAndValueBytes()) / speed)
        .findFirst()
        .orElse(0);
  }

  double keyAndValueBytes() {
    Data data = row.scenario().data();
    return data.keySizeBytes() + data.meanValueBytes();
  }

  /** The usable part of the given speed, else a saturated link's throughput, else of the host's. */
  private OptionalDouble linkBytesPerSec() {
    if (givenLinkBytesPerSec.isPresent()) {
      return OptionalDouble.of(LeaderLink.USABLE_SHARE * givenLinkBytesPerSec.getAsDouble());
    }
    boolean full =
        row.foundCause().filter(cause -> cause.kind() == Cause.Kind.LEADER_LINK).isPresent();
    return run.run().placement().stream()
        .filter(placed -> placed.member().equals(run.leader().member()))
        .flatMap(placed -> placed.observedUse().map(HostUse::network).stream())
        .flatMap(
            link ->
                full
                    ? Stream.of(link.sentBytesPerSec())
                    : Stream.ofNullable(link.speedBytesPerSec())
                        .map(speed -> speed * LeaderLink.USABLE_SHARE))
        .mapToDouble(Double::doubleValue)
        .findFirst();
  }

  /** The number of CPUs available to the leader; empty if the result does not record it. */
  static OptionalDouble cpusOf(BenchResult result, QuorumRun run) {
    Stream<Double> ofHost =
        result
            .environment()
            .hostSetup()
            .flatMap(hosts -> hosts.host(run.quorum().leader().name()))
            .map(host -> (double) host.cpus())
            .stream();
    Stream<Double> ofMetrics =
        Stream.of(MemberMetrics.CPU_LIMIT, EtcdMetric.GO_MAX_PROCS.id())
            .flatMap(key -> run.leader().gauge(key).stream())
            .map(MetricReading.Gauge::max);
    Stream<Double> ofMachine =
        run
            .run()
            .observations()
            .flatMap(Observations::machineUse)
            .filter(any -> run.run().sharedGeneratorsHost())
            .map(use -> (double) use.cpus())
            .stream();
    return Stream.of(ofHost, ofMetrics, ofMachine)
        .flatMap(Function.identity())
        .mapToDouble(Double::doubleValue)
        .min();
  }
}
