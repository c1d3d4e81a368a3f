package org.etcdbench.report.scaleout;

import static org.etcdbench.core.internal.Units.MS_PER_S;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Stream;
import org.etcdbench.core.internal.Median;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.report.scaleout.internal.ClientFigure;
import org.etcdbench.report.scaleout.internal.MeasuredClients;
import org.etcdbench.report.scaleout.internal.MemberMeans;

/**
 * The model of one run's writes if they were spread over all members, and of linearizable reads
 * meanwhile. Each client is as near to its member as the load generator was to the leader.
 */
final class ClientModel {
  private static final String RANGES = "grpc_server_started_total{grpc_method=Range}";

  /** At this rate, reads hardly wait for each other, and at the other they always do. */
  private static final double MIN_READS_PER_SEC = 0.5;

  private static final double MAX_READS_PER_SEC = 100;

  private final RunModel toLeader;
  private final Quorum.Traffic traffic;
  private final Optional<MeasuredClients> measured;
  private final boolean syncsBeforeApply;
  private final Function<Quorum, CommitSimulation> simulations;
  private final Map<Quorum, MemberMeans> writes = new HashMap<>();
  private final Map<Quorum, MemberMeans> reads = new HashMap<>();

  /**
   * Creates the model.
   *
   * @param measured the current cluster under this traffic, as far as it was measured
   */
  ClientModel(
      RunModel toLeader,
      Quorum.Traffic traffic,
      Optional<MeasuredClients> measured,
      String etcdVersion) {
    this.toLeader = toLeader;
    this.traffic = traffic;
    this.measured = measured;
    this.syncsBeforeApply = ClientSimulation.syncsBeforeApply(etcdVersion);
    this.simulations = CommitSimulation.like(toLeader.run());
  }

  /** The latency of writes that the model gives without looking at the measured one. */
  MemberMeans modeledWrites(Quorum cluster) {
    return writes.computeIfAbsent(
        cluster, any -> means(cluster, simulate(cluster).writeWaitsMs(), toLeader.workMs(cluster)));
  }

  private MemberMeans modeledReads(Quorum cluster) {
    return reads.computeIfAbsent(
        cluster,
        any ->
            means(
                cluster,
                simulate(cluster).readWaitsMs(readsPerSec()),
                toLeader.run().clientRoundTripMs()));
  }

  private ClientSimulation simulate(Quorum cluster) {
    return new ClientSimulation(simulations.apply(cluster.under(traffic)), syncsBeforeApply);
  }

  private static MemberMeans means(Quorum cluster, double[] waitsMs, double workMs) {
    List<MemberTiming> members = cluster.inOrder();
    Map<String, Double> ms = new HashMap<>();
    for (int i = 0; i < waitsMs.length; i++) {
      ms.put(members.get(i).name(), Math.max(ClientSimulation.MIN_MS, waitsMs[i] + workMs));
    }
    return new MemberMeans(ms);
  }

  /** The reads that a typical member serves for other clients. */
  private double readsPerSec() {
    QuorumRun run = toLeader.run();
    List<MemberMetrics> members =
        Stream.concat(Stream.of(run.leader()), run.followers().stream()).toList();
    double allPerSec =
        Median.of(members.stream().mapToDouble(one -> one.perSec(RANGES).orElse(0)).toArray());
    double probePerSec =
        run.run().observations().map(Observations::probeReads).stream()
            .mapToDouble(probe -> MS_PER_S * probe.count() / run.leader().elapsed().toMillis())
            .sum();
    return Math.min(
        MAX_READS_PER_SEC, Math.max(MIN_READS_PER_SEC, allPerSec - probePerSec / members.size()));
  }

  /** The modeled latency, corrected by the model's error for the measured cluster. */
  double predictedMs(ClientFigure figure, Quorum cluster) {
    Function<Quorum, MemberMeans> model =
        figure.isOfWrites() ? this::modeledWrites : this::modeledReads;
    double beforeMs = model.apply(toLeader.timings()).overAllMs();
    MemberMeans after = model.apply(cluster);
    double afterMs = figure.isOfSlowest() ? after.slowestMs() : after.overAllMs();
    double omittedMs = omittedMs(figure.isOfWrites(), beforeMs);
    // subtracting a modeled delay that is longer than the measured one would leave too little
    return omittedMs < 0
        ? afterMs + omittedMs * Math.min(1, afterMs / beforeMs)
        : afterMs + omittedMs * RunModel.omittedShare(afterMs / beforeMs);
  }

  /** How much longer the measured cluster took than the model says. */
  private double omittedMs(boolean ofWrites, double modeledMs) {
    OptionalDouble measuredMs =
        measured.stream()
            .flatMapToDouble(
                one -> one.ms(ofWrites ? ClientFigure.WRITES : ClientFigure.READS).stream())
            .findFirst();
    if (measuredMs.isPresent()) {
      return measuredMs.getAsDouble() - modeledMs;
    }
    // without a measurement, the leader's processing time stands for that of any request
    return Math.max(0, toLeader.run().latencyMs() - toLeader.modelMs(toLeader.timings()));
  }
}
