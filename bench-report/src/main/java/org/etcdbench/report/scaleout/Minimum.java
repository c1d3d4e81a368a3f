package org.etcdbench.report.scaleout;

import java.util.List;
import java.util.stream.DoubleStream;
import org.etcdbench.core.result.member.MemberTiming;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.report.quorum.ClientFigure;

/**
 * The time that requests need for syncs, round trips and their own work, if none waits for another.
 * No prediction is below it.
 */
record Minimum(RunModel model) {
  /** The minimum of writes to the leader. */
  double toLeaderMs(Quorum cluster) {
    // the first of several uneven disks is faster than the mean of any of them
    double commitMs =
        Math.min(
            cluster.under(Quorum.Traffic.NONE).commitMs(), model.commitMs().applyAsDouble(cluster));
    return commitMs + model.servingMs() - model.excessRoundTripMs();
  }

  /** The minimum for the clients of all members, or of the slowest. */
  double ms(ClientFigure figure, Quorum cluster) {
    double atLeaderMs = figure.isOfWrites() ? toLeaderMs(cluster) : readAtLeaderMs(cluster);
    DoubleStream eachMs =
        cluster.inOrder().stream()
            .mapToDouble(
                one ->
                    one.roundTripMs()
                        + Math.max(atLeaderMs, figure.isOfWrites() ? one.syncMs() : 0));
    return (figure.isOfSlowest() ? eachMs.max() : eachMs.average()).orElseThrow();
  }

  /** The leader confirms with a quorum that it still leads. */
  private double readAtLeaderMs(Quorum cluster) {
    List<Double> roundTripsMs =
        cluster.inOrder().stream().map(MemberTiming::roundTripMs).sorted().toList();
    return roundTripsMs.get(cluster.size() - 1)
        + model.run().clientRoundTripMs()
        - model.excessRoundTripMs();
  }

  /**
   * The least prediction for a cluster with this minimum. If the measured cluster was faster than
   * its own minimum, some of its timings are too long by the difference.
   */
  static double floorMs(double minimumMs, double currentMinimumMs, double currentMs) {
    double excessMs = Math.max(0, currentMinimumMs - currentMs);
    return Math.max(minimumMs - excessMs, Math.min(minimumMs, currentMs));
  }

  /** Raises the lower end of an interval to the minimum, less the error of the members' timings. */
  static Forecast.Range limit(Forecast.Range predictedMs, double minimumMs) {
    double lowMs = Math.min(predictedMs.value(), minimumMs) / (1 + WriteModel.MODEL_ERROR);
    return new Forecast.Range(
        predictedMs.value(), Math.max(predictedMs.low(), lowMs), predictedMs.high());
  }
}
