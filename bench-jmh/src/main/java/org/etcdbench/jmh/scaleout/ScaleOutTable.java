package org.etcdbench.jmh.scaleout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Cause;
import org.etcdbench.core.result.MemberMetrics;
import org.etcdbench.core.result.QuorumRun;
import org.etcdbench.core.result.RunResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.Verdict;
import org.etcdbench.core.result.member.SlowMembers;
import org.etcdbench.core.result.store.ResultStore;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.verdict.cause.Causes;
import org.etcdbench.report.scaleout.Forecast;
import org.etcdbench.report.scaleout.Forecaster;
import org.etcdbench.report.scaleout.MembershipPlan;
import org.etcdbench.report.scaleout.NewMembers;

/** Prints how well the results of {@code bench-jmh/scale-out} are explained and predicted. */
public final class ScaleOutTable {
  private static final Set<Cause.Kind> BLAMING =
      Set.of(
          Cause.Kind.SLOW_DISKS,
          Cause.Kind.DISTANT_MEMBERS,
          Cause.Kind.LEADER_LINK,
          Cause.Kind.LEADER_CPU);

  /**
   * A result with a known bottleneck.
   *
   * @param joining the prediction input: the injected delay plus a normal sync time
   * @param causes the expected cause by cluster size; absent if no member or link is at fault
   * @param slow the slowed members, some of which exist only at larger sizes
   */
  private record Case(
      String name, NewMembers joining, Map<Integer, Cause.Kind> causes, SlowMembers slow) {}

  private static final Set<String> NEW = Set.of("m4", "m5", "m6", "m7");
  private static final SlowMembers NONE_SLOW = new SlowMembers(Set.of(), Set.of());

  private static final List<Case> CASES =
      List.of(
          new Case("equal", NewMembers.EQUAL, Map.of(), NONE_SLOW),
          new Case(
              "slow-disks",
              NewMembers.of(List.of(29.0), List.of(), OptionalDouble.empty()),
              Map.of(7, Cause.Kind.SLOW_DISKS),
              new SlowMembers(NEW, Set.of())),
          new Case(
              "slow-leader",
              NewMembers.EQUAL,
              always(Cause.Kind.SLOW_DISKS),
              new SlowMembers(Set.of("m1"), Set.of())),
          new Case(
              "distant",
              NewMembers.of(List.of(), List.of(20.0), OptionalDouble.empty()),
              Map.of(7, Cause.Kind.DISTANT_MEMBERS),
              new SlowMembers(Set.of(), NEW)),
          new Case("link", NewMembers.EQUAL, always(Cause.Kind.LEADER_LINK), NONE_SLOW),
          new Case("cpu", NewMembers.EQUAL, always(Cause.Kind.LEADER_CPU), NONE_SLOW),
          new Case("cpu-1KiB", NewMembers.EQUAL, always(Cause.Kind.LEADER_CPU), NONE_SLOW),
          new Case("cpu-3.4", NewMembers.EQUAL, always(Cause.Kind.LEADER_CPU), NONE_SLOW));

  private ScaleOutTable() {}

  private static Map<Integer, Cause.Kind> always(Cause.Kind kind) {
    return Map.of(3, kind, 5, kind, 7, kind);
  }

  /** Reads the results in the directory that is given. */
  public static void main(String[] args) throws IOException {
    System.out.println(
        "case\tclients\tmembers\tright\tmeasured_ms\tpredicted_ms\terror_pct\tmeasured_per_sec\tpredicted_per_sec\terror_pct\tfollower_cost");
    for (Case known : CASES) {
      Path directory = Path.of(args[0], known.name(), "latest");
      if (Files.exists(directory)) {
        BenchResult result = ResultStore.load(directory);
        Forecast forecast =
            Forecaster.predict(result, MembershipPlan.of(List.of(5, 7), known.joining()));
        result.scenarios().forEach(row -> System.out.println(line(known, row, forecast)));
      }
    }
  }

  private static String line(Case known, ScenarioResult row, Forecast forecast) {
    Optional<Forecast.Test> test =
        forecast.tests().stream()
            .filter(one -> one.row().clients().equals(row.clients()))
            .findFirst();
    Optional<Forecast.Size> size =
        test.stream()
            .flatMap(one -> one.sizes().stream())
            .filter(one -> one.members() == row.scenario().members())
            .findFirst();
    double measuredMs = row.ok().meanNs() / 1e6;
    return String.join(
        "\t",
        known.name() + (row.verdict().valid() ? "" : " (invalid)"),
        Integer.toString(row.clients().orElseThrow()),
        Integer.toString(row.scenario().members()),
        row.measuredRuns().stream().filter(run -> isRight(known, row.scenario(), run)).count()
            + "/"
            + row.measuredRuns().size(),
        // at the measured size, the model's own figure stands in for a prediction
        size.isPresent()
            ? figures(measuredMs, size.flatMap(Forecast.Size::latencyMs).map(Forecast.Range::value))
            : figures(measuredMs, test.map(Forecast.Test::modelMs)),
        figures(row.okPerSec(), size.flatMap(Forecast.Size::perSec).map(Forecast.Range::value)),
        test.filter(any -> size.isPresent())
            .map(small -> followerCost(small.row(), row))
            .orElse("-"));
  }

  /**
   * The growth of the leader's CPU time per write, in multiples of a follower's. It is per further
   * member with one client, and per logarithm of the growth in size with several.
   */
  private static String followerCost(ScenarioResult small, ScenarioResult large) {
    double from = small.scenario().members();
    double to = large.scenario().members();
    double growth = small.clients().orElseThrow() == 1 ? to - from : Math.log(to / from);
    double addedMs =
        cpuMs(large, run -> List.of(run.leader())) - cpuMs(small, run -> List.of(run.leader()));
    return String.format(
        Locale.ROOT, "%.2f", addedMs / growth / cpuMs(small, QuorumRun::followers));
  }

  private static double cpuMs(
      ScenarioResult row, Function<QuorumRun, List<MemberMetrics>> members) {
    return QuorumRun.of(row).stream()
        .flatMapToDouble(
            run ->
                members.apply(run).stream().flatMapToDouble(one -> run.cpuMsPerWrite(one).stream()))
        .average()
        .orElseThrow();
  }

  private static String figures(double measured, Optional<Double> predicted) {
    return String.format(Locale.ROOT, "%.1f\t", measured)
        + predicted
            .map(
                value ->
                    String.format(Locale.ROOT, "%.1f\t%+.0f", value, 100 * (value / measured - 1)))
            .orElse("-\t-");
  }

  /** Whether this run alone yields the right cause and, with one client, the right slow members. */
  private static boolean isRight(Case known, Scenario test, RunResult run) {
    ScenarioResult alone = ScenarioResult.judged(test, List.of(run), new Verdict(run.findings()));
    Cause.Kind found = Causes.of(alone).orElseThrow().kind();
    Cause.Kind expected = known.causes().get(test.members());
    if (expected == null ? BLAMING.contains(found) : found != expected) {
      return false;
    }
    boolean namesMembers =
        test.clients().orElseThrow() == 1
            || found == Cause.Kind.SLOW_DISKS
            || found == Cause.Kind.DISTANT_MEMBERS;
    SlowMembers named =
        SlowMembers.in(QuorumRun.of(alone).stream().map(QuorumRun::quorum).toList());
    return !namesMembers
        || named.equals(
            new SlowMembers(
                within(known.slow().disks(), test), within(known.slow().distant(), test)));
  }

  private static Set<String> within(Set<String> members, Scenario test) {
    return members.stream()
        .filter(name -> Integer.parseInt(name.substring(1)) <= test.members())
        .collect(Collectors.toSet());
  }
}
