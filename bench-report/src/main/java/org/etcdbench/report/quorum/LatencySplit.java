package org.etcdbench.report.quorum;

import java.util.Collections;
import java.util.OptionalDouble;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.member.Quorum;
import org.etcdbench.core.util.Units;

/**
 * Why mean write latency changed between two cluster sizes. The model gives the first three parts
 * by changing one thing at a time, in this order, from the smaller size to the larger.
 *
 * @param memberCountMs a larger quorum and more CPU work, if all new members were like the old ones
 * @param disksMs the members' actual disks
 * @param networkMs their actual distances; empty if they were not measured
 * @param unexplainedMs the rest of the measured change
 */
public record LatencySplit(
    double fromMs,
    double toMs,
    double memberCountMs,
    double disksMs,
    OptionalDouble networkMs,
    double unexplainedMs) {
  /** The change from one cluster to another under the same load. */
  static LatencySplit between(MeasuredWrites base, MeasuredWrites other) {
    return base.members() < other.members() ? of(base, other) : of(other, base).reversed();
  }

  private LatencySplit reversed() {
    return new LatencySplit(
        toMs,
        fromMs,
        -memberCountMs,
        -disksMs,
        networkMs.stream().map(ms -> -ms).findFirst(),
        -unexplainedMs);
  }

  private static LatencySplit of(MeasuredWrites smaller, MeasuredWrites larger) {
    int added = Math.max(0, larger.row().voters() - smaller.row().voters());
    boolean network =
        Stream.concat(smaller.runs().stream(), larger.runs().stream())
            .allMatch(QuorumRun::roundTripsKnown);
    double nearMs = smaller.mean(run -> run.quorum().typical().roundTripMs());
    UnaryOperator<Quorum> near =
        quorum -> quorum.map(member -> member.withRoundTrip(network ? nearMs : 0));
    UnaryOperator<Quorum> actual = network ? UnaryOperator.identity() : near;
    double beforeMs = smaller.mean(run -> actual.apply(run.quorum()).commitMs());
    double grownMs = smaller.mean(run -> actual.apply(grown(run.quorum(), added)).commitMs());
    double disksMs =
        larger.mean(run -> near.apply(run.quorum()).commitMs())
            - smaller.mean(run -> near.apply(grown(run.quorum(), added)).commitMs());
    double networkMs =
        larger.mean(run -> actual.apply(run.quorum()).commitMs()) - grownMs - disksMs;
    double countMs = grownMs - beforeMs + added * smaller.mean(MeasuredWrites::cpuDelayPerMemberMs);
    double fromMs = smaller.mean(QuorumRun::latencyMs);
    double toMs = larger.mean(QuorumRun::latencyMs);
    return new LatencySplit(
        fromMs,
        toMs,
        countMs,
        disksMs,
        network ? OptionalDouble.of(networkMs) : OptionalDouble.empty(),
        toMs - fromMs - countMs - disksMs - networkMs);
  }

  private static Quorum grown(Quorum quorum, int added) {
    return quorum.plus(Collections.nCopies(added, quorum.typical()));
  }

  /** The parts as a list, such as {@code member count +1.5, disks +27.0, ... ms}. */
  String parts() {
    return "member count "
        + Units.signed(memberCountMs, 1)
        + ", disks "
        + Units.signed(disksMs, 1)
        + ", network "
        + (networkMs.isPresent() ? Units.signed(networkMs.getAsDouble(), 1) : "not measured")
        + ", unexplained "
        + Units.signed(unexplainedMs, 1)
        + " ms";
  }
}
