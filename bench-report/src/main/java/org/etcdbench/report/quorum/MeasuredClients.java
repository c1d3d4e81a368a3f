package org.etcdbench.report.quorum;

import static org.etcdbench.core.util.Units.NS_PER_MS;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Latency;
import org.etcdbench.core.result.MemberLatency;
import org.etcdbench.core.result.Observations;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.RoundTrips;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.scenario.Target;
import org.etcdbench.report.util.Results;

/**
 * What the clients of every member saw during a test of writes at a fixed rate. Real clients are
 * near their member, so each member counts as being as far from the load generator as the leader.
 *
 * @param runs the runs of the test that count
 */
public record MeasuredClients(ScenarioResult row, List<RunResult> runs) {
  /** The times of reads from equally distant members differ by less than this. */
  private static final double MIN_DISTANCE_MS = 2;

  /**
   * Empty unless the test sent puts at a fixed rate, and has a usable mean. It may be overloaded.
   */
  public static Optional<MeasuredClients> of(ScenarioResult row) {
    return Optional.of(new MeasuredClients(row, row.measuredRuns()))
        .filter(
            any ->
                row.scenario().operation() == Operation.PUT
                    && !row.scenario().partOfAnother()
                    && row.scenario().load() instanceof OpenLoad
                    && !row.measuredRuns().isEmpty()
                    && Results.hasUsableLatency(row)
                    && !row.verdict().withholds(Slo.Figure.MEAN));
  }

  /** The test of a result that has this size, and spreads the load of another over all members. */
  public static Optional<MeasuredClients> spreading(
      ScenarioResult toLeader, int members, BenchResult result) {
    return SameTests.withAnyTarget(toLeader, members, result)
        .flatMap(row -> of(row).stream())
        .filter(MeasuredClients::writesThroughAll)
        .findFirst();
  }

  /** Whether every voter served writes. */
  public boolean writesThroughAll() {
    return row.scenario().target().equals(Target.ALL)
        && runs.stream().allMatch(run -> run.pinned().size() == row.voters());
  }

  /** Only the run with this number, or all runs if there is none. */
  public MeasuredClients inRun(int number) {
    List<RunResult> same = runs.stream().filter(run -> run.run() == number).toList();
    return same.isEmpty() ? this : new MeasuredClients(row, same);
  }

  /** Empty if the test did not measure it. */
  public OptionalDouble ms(ClientFigure figure) {
    Optional<MemberMeans> members = figure.isOfWrites() ? writes() : reads();
    if (members.isPresent()) {
      return OptionalDouble.of(
          figure.isOfSlowest() ? members.get().slowestMs() : members.get().overAllMs());
    }
    // older results have no latency for each member
    Stream<Latency> all =
        figure.isOfWrites()
            ? runs.stream().map(RunResult::ok).filter(any -> writesThroughAll())
            : runs.stream()
                .flatMap(run -> run.observations().map(Observations::probeReads).stream());
    double meanNs = Latency.merge(all.toList()).meanNs();
    return meanNs > 0 && !figure.isOfSlowest()
        ? OptionalDouble.of(meanNs / NS_PER_MS)
        : OptionalDouble.empty();
  }

  /** Empty unless it is known for every voter. */
  public Optional<MemberMeans> writes() {
    return means(
        runs.stream()
            .flatMap(
                run ->
                    run.measured().stream()
                        .flatMap(one -> Stream.ofNullable(one.okByMember()))
                        .map(members -> named(run, members))));
  }

  /** The probe's reads; empty unless they are known for every voter. */
  public Optional<MemberMeans> reads() {
    return means(
        runs.stream()
            .flatMap(
                run ->
                    run.observations().map(Observations::probeReadsByMember).stream()
                        .map(members -> named(run, members))));
  }

  /** The members whose writes were much slower than the best one's, in all and in most runs. */
  public List<String> slowMembers() {
    SlowMembers slow = slowTimings();
    List<String> votes =
        runs.stream()
            .flatMap(run -> inRun(run.run()).writes().stream())
            .flatMap(means -> means.muchWorse(slow).stream())
            .toList();
    return writes().stream()
        .flatMap(means -> means.muchWorse(slow).stream())
        .filter(name -> 2 * votes.stream().filter(name::equals).count() > runs.size())
        .toList();
  }

  /** The members that their metrics show to be slow; none without metrics. */
  public SlowMembers slowTimings() {
    return SlowMembers.in(
        QuorumRun.of(row).stream().filter(run -> !run.throttled()).map(QuorumRun::quorum).toList());
  }

  /** Whether any figure was corrected for its member's distance from the load generator. */
  public boolean correctsDistance() {
    return !extraDistancesMs().isEmpty();
  }

  private Optional<MemberMeans> means(Stream<Map<String, MemberLatency>> parts) {
    Map<String, Double> extraMs = extraDistancesMs();
    Map<String, Double> ms = new HashMap<>();
    MemberLatency.merge(parts.toList())
        .forEach(
            (name, latency) ->
                ms.put(name, latency.meanNs() / NS_PER_MS - extraMs.getOrDefault(name, 0.0)));
    return ms.size() < row.voters() || ms.values().stream().anyMatch(one -> one <= 0)
        ? Optional.empty()
        : Optional.of(new MemberMeans(ms));
  }

  /** How much further than the leader each member is. A busy member only lengthens a reading. */
  private Map<String, Double> extraDistancesMs() {
    Map<String, Double> extraMs = new HashMap<>();
    for (RunResult run : row.measuredRuns()) {
      Optional<RoundTrips> trips = run.observations().map(Observations::roundTrips);
      named(run, trips.map(RoundTrips::clientMsByMember).orElse(Map.of()))
          .forEach(
              (name, ms) ->
                  extraMs.merge(
                      name,
                      ms - trips.orElseThrow().clientMs(),
                      (one, other) -> Math.abs(one) < Math.abs(other) ? one : other));
    }
    extraMs.values().removeIf(ms -> Math.abs(ms) < MIN_DISTANCE_MS);
    return extraMs;
  }

  private static <T> Map<String, T> named(RunResult run, Map<String, T> byMember) {
    Map<String, T> byName = new HashMap<>();
    byMember.forEach((member, value) -> byName.put(QuorumRun.nameOf(run, member), value));
    return byName;
  }
}
