package org.etcdbench.report.scaleout;

import static org.etcdbench.core.util.Units.MS_PER_S;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.EtcdMetric;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.util.Median;
import org.etcdbench.report.quorum.ClientFigure;
import org.etcdbench.report.quorum.MeasuredClients;
import org.etcdbench.report.quorum.MemberMeans;

/**
 * The model of one run's writes if they were spread over all members, and of linearizable reads
 * meanwhile. Each client is as near to its member as the load generator was to the leader.
 */
final class ClientModel {
  private static final String RANGES = EtcdMetric.GRPC_STARTED + "{grpc_method=Range}";

  /** At this rate, reads hardly wait for each other, and at the other they always do. */
  private static final double MIN_READS_PER_SEC = 0.5;

  private static final double MAX_READS_PER_SEC = 100;

  private final RunModel toLeader;
  private final Quorum.Traffic traffic;
  private final Optional<MeasuredClients> measured;
  private final Optional<MemberMeans> measuredWrites;
  private final Optional<MemberMeans> measuredReads;
  private final Slowness slowness;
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
    this.measuredWrites = measured.flatMap(MeasuredClients::writes);
    this.measuredReads = measured.flatMap(MeasuredClients::reads);
    this.slowness = Slowness.in(toLeader.timings());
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
    Quorum current = toLeader.timings();
    Minimum minimum = new Minimum(toLeader);
    return Math.max(
        correctedMs(figure, cluster),
        Minimum.floorMs(
            minimum.ms(figure, cluster),
            minimum.ms(figure, current),
            correctedMs(figure, current)));
  }

  /**
   * Slow members have their own residual, such as the time for a compaction, which leaves with
   * them.
   */
  private double correctedMs(ClientFigure figure, Quorum cluster) {
    MemberMeans after = modeled(figure, cluster);
    ToDoubleFunction<MemberTiming> fastness = one -> 1 - slowness.of(one);
    double ofFastMs =
        residual(figure, fastness)
            .flatMap(
                residual ->
                    meanMs(after, cluster, fastness)
                        .map(ms -> toLeader.remainingMs(residual, ms, cluster)))
            .orElse(0.0);
    double ofSlowMs =
        residual(figure, slowness::of)
            .flatMap(residual -> meanMs(after, cluster, slowness::of).map(residual::remainingMs))
            .orElse(0.0);
    DoubleStream eachMs =
        cluster.inOrder().stream()
            .mapToDouble(
                one -> ms(after, one) + ofFastMs + slowness.of(one) * (ofSlowMs - ofFastMs));
    return (figure.isOfSlowest() ? eachMs.max() : eachMs.average()).orElseThrow();
  }

  private MemberMeans modeled(ClientFigure figure, Quorum cluster) {
    return figure.isOfWrites() ? modeledWrites(cluster) : modeledReads(cluster);
  }

  /** The residual of the measured members that have a weight; empty if none has. */
  private Optional<Residual> residual(ClientFigure figure, ToDoubleFunction<MemberTiming> weight) {
    Quorum current = toLeader.timings();
    MemberMeans modeled = modeled(figure, current);
    Optional<Double> measuredMs =
        (figure.isOfWrites() ? measuredWrites : measuredReads)
            // with rotating hosts, the two tests can have other members
            .filter(each -> each.ms().keySet().equals(modeled.ms().keySet()))
            .flatMap(each -> meanMs(each, current, weight));
    return meanMs(modeled, current, weight)
        .map(
            modeledMs ->
                new Residual(
                    measuredMs
                        .map(ms -> ms - modeledMs)
                        .orElseGet(() -> residualOfAllMs(figure, modeled)),
                    modeledMs));
  }

  private double residualOfAllMs(ClientFigure figure, MemberMeans modeled) {
    return measured.stream()
        .flatMapToDouble(
            one -> one.ms(figure.isOfWrites() ? ClientFigure.WRITES : ClientFigure.READS).stream())
        .map(ms -> ms - modeled.overAllMs())
        .findFirst()
        // without a measurement, the leader's processing time stands for that of any request
        .orElseGet(() -> Math.max(0, toLeader.residual().ms()));
  }

  /** The weighted mean over a cluster's members; empty if none has a weight. */
  private static Optional<Double> meanMs(
      MemberMeans each, Quorum cluster, ToDoubleFunction<MemberTiming> weight) {
    List<MemberTiming> members = cluster.inOrder();
    double sumMs =
        members.stream().mapToDouble(one -> weight.applyAsDouble(one) * ms(each, one)).sum();
    return Optional.of(members.stream().mapToDouble(weight).sum())
        .filter(total -> total > 0)
        .map(total -> sumMs / total);
  }

  private static double ms(MemberMeans each, MemberTiming member) {
    return Objects.requireNonNull(each.ms().get(member.name()));
  }
}
