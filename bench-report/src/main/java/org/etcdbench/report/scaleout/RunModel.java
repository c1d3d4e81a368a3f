package org.etcdbench.report.scaleout;

import static org.etcdbench.core.internal.Units.MS_PER_S;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.HostUse;
import org.etcdbench.core.result.MachineUse;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.MetricReading;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.scenario.Data;

/**
 * The model of one run of writes to the leader, at its own size and at larger ones.
 *
 * @param timings the members' disks and distances; under a CPU quota, those of another test
 * @param cpus that the leader can use; empty if unknown
 */
record RunModel(
    ScenarioResult row, QuorumRun run, Quorum timings, OptionalDouble cpus, NewMembers joining) {
  /** Framing takes 6% of an Ethernet link. */
  private static final double USABLE_LINK_SHARE = 0.94;

  /** The size of a raft entry and its message, excluding the key and value. */
  private static final int ENTRY_OVERHEAD_BYTES = 60;

  private static final double PERCENT = 100;

  private int current() {
    return timings.voters();
  }

  /** The mean latency that the model gives without looking at the measured one. */
  double modelMs(int members) {
    // etcd's apply time includes waiting for the database, which the commit time has already
    double applyMs = Math.max(0, run.applyMs() - timings.blockedMs());
    double waitMs = run.clientRoundTripMs() + joining.join(timings, members).commitMs() + applyMs;
    OptionalInt clients = row.clients();
    if (clients.orElse(1) == 1) {
      return waitMs
          + linkMs(members)
          + (members - current()) * MeasuredWrites.cpuDelayPerMemberMs(run);
    }
    return ClosedQueue.responseMs(
        clients.getAsInt(),
        waitMs,
        cpus.isPresent() ? leaderCpuMs(members) / cpus.getAsDouble() : 0,
        linkMs(members),
        machineMs(members));
  }

  /** The model's change applied to the measured latency. */
  double predictedMs(int members) {
    return row.clients().orElse(1) == 1
        ? run.latencyMs() + modelMs(members) - modelMs(current())
        : run.latencyMs() * modelMs(members) / modelMs(current());
  }

  /** The resource that is nearly always busy at this size; empty if none is. */
  Optional<Resource> limit(int members) {
    double perMs =
        row.clients().isPresent()
            ? row.clients().getAsInt() / predictedMs(members)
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

  /** A resource that writes can queue for. */
  enum Resource {
    LEADER_CPU,
    LEADER_LINK,
    SHARED_MACHINE;

    static final double BUSY_SHARE = 0.8;
  }

  private double leaderCpuMs(int members) {
    return run.cpuMsPerWrite(run.leader()).orElse(0)
        + (members - current())
            * MeasuredWrites.LEADER_SHARE_PER_FOLLOWER
            * MeasuredWrites.followerCpuMs(run);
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
        .map(speed -> MS_PER_S * bytesPerWrite(members) / speed)
        .findFirst()
        .orElse(0);
  }

  double bytesPerWrite(int members) {
    Data data = row.scenario().data();
    return (members - 1.0) * (data.keySizeBytes() + data.meanValueBytes() + ENTRY_OVERHEAD_BYTES);
  }

  /** The measured throughput of a saturated link, or else the usable interface speed. */
  OptionalDouble linkBytesPerSec() {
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
                        .map(speed -> speed * USABLE_LINK_SHARE))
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
        Stream.of(MemberMetrics.CPU_LIMIT, "go_sched_gomaxprocs_threads")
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
