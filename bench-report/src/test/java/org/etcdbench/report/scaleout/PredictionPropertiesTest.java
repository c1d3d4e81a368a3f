package org.etcdbench.report.scaleout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.Arrival;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.OpenLoad;
import org.etcdbench.core.scenario.Rate;
import org.etcdbench.testing.tier.QuickSystemTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Properties of any cluster and plan. {@code -Doracle.seeds} sets the number of clusters. */
@QuickSystemTest
class PredictionPropertiesTest {
  private static final double NEAR_MS = 0.2;
  private static final double CLIENT_ROUND_TRIP_MS = 0.3;

  /** The runs' syncs are up to this much longer than those of a {@link Member}. */
  private static final double VARIATION = 0.04;

  private record Member(String name, double syncMs, double roundTripMs) {}

  /** A measured cluster, whose first member leads. */
  private record Cluster(List<Member> members, BenchResult result) {
    List<String> names() {
      return members.stream().map(Member::name).toList();
    }
  }

  private static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("oracle.seeds", 8));
  }

  /** Neighboring seeds would begin with nearly the same numbers. */
  private static Random random(int seed) {
    return new Random(seed * 0x9E3779B97F4A7C15L);
  }

  /** Five or seven members, of which the given number have a slow disk. Some may be distant. */
  private static Cluster cluster(Random random, int slow, boolean distances) {
    int size = slow > 2 || random.nextBoolean() ? 7 : 5;
    double fastMs = random.nextDouble(0.3, 5);
    List<Double> syncsMs = new ArrayList<>(Collections.nCopies(size - slow, fastMs));
    syncsMs.addAll(Collections.nCopies(slow, random.nextDouble(15, 45)));
    Collections.shuffle(syncsMs, random);
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      double roundTripMs = distances && random.nextInt(4) == 0 ? random.nextDouble(6, 30) : NEAR_MS;
      members.add(new Member("m" + (i + 1), syncsMs.get(i), i == 0 ? 0 : roundTripMs));
    }
    Load load =
        random.nextBoolean()
            ? new ClosedLoad(1, 1)
            : new OpenLoad(3, new Rate.Constant(50), Arrival.CONSTANT, 100);
    double modelMs =
        Forecaster.predict(
                result(members, load, 1), MembershipPlan.of(List.of(1), NewMembers.EQUAL))
            .tests()
            .get(0)
            .modelMs();
    // the model may err in either direction, but no cluster is faster than it can be
    double latencyMs =
        Math.max(
            (1 + VARIATION) * neededMs(members),
            modelMs * random.nextDouble(0.87, 1.15) + random.nextDouble(0.5));
    return new Cluster(members, result(members, load, latencyMs));
  }

  private static BenchResult result(List<Member> members, Load load, double latencyMs) {
    Map<String, Double> roundTripsMs = new HashMap<>();
    members.forEach(one -> roundTripsMs.put(one.name(), one.roundTripMs()));
    return new WriteSamples()
        .onOneMachine(10)
        .followerCpuMs(1)
        .varying(VARIATION)
        .row(load, latencyMs, roundTripsMs, members.stream().mapToDouble(Member::syncMs).toArray())
        .build();
  }

  /** A write to the first member needs its sync, the acknowledgements of a quorum, and a client. */
  private static double neededMs(List<Member> members) {
    double leaderTripMs = members.get(0).roundTripMs();
    double quorumMs =
        members.stream()
            .skip(1)
            .mapToDouble(one -> one.syncMs() + Math.max(leaderTripMs, one.roundTripMs()))
            .sorted()
            .limit(members.size() / 2)
            .max()
            .orElse(0);
    return Math.max(members.get(0).syncMs(), quorumMs) + CLIENT_ROUND_TRIP_MS;
  }

  private static MembershipPlan plan(
      List<Integer> sizes,
      List<String> removed,
      List<String> replaced,
      Optional<String> leader,
      List<Double> syncMs) {
    List<Double> roundTripMs = syncMs.isEmpty() ? List.of() : List.of(NEAR_MS);
    return new MembershipPlan(
        sizes,
        NewMembers.of(syncMs, roundTripMs, OptionalDouble.empty()),
        removed,
        replaced,
        leader,
        OptionalDouble.empty());
  }

  private static MembershipPlan removal(List<String> names, Optional<String> leader) {
    return plan(List.of(), names, List.of(), leader, List.of());
  }

  private static MembershipPlan replacement(List<String> names, double syncMs) {
    return plan(List.of(), List.of(), names, Optional.empty(), List.of(syncMs));
  }

  private static Forecast.Size predict(Cluster cluster, MembershipPlan plan) {
    Forecast.Size size = Forecaster.predict(cluster.result(), plan).tests().get(0).sizes().get(0);
    assertThat(size.latencyMs()).as("%s of %s", size.withheld(), cluster.members()).isPresent();
    return size;
  }

  private static Forecast.Size shrink(Cluster cluster, int size) {
    return predict(cluster, MembershipPlan.of(List.of(size), NewMembers.EQUAL));
  }

  private static List<String> some(List<String> names, int count, Random random) {
    List<String> shuffled = new ArrayList<>(names);
    Collections.shuffle(shuffled, random);
    return shuffled.subList(0, count);
  }

  private static double writesMs(Forecast.Size size) {
    return size.clients().orElseThrow().writes().predictedMs().value();
  }

  /** To the leader, over all members and through the slowest; then the same two for reads. */
  private static List<Forecast.Range> figures(Forecast.Size size) {
    Forecast.Clients all = size.clients().orElseThrow();
    return Stream.concat(
            Stream.of(size.latencyMs().orElseThrow()),
            Stream.of(all.writes(), all.slowestWrites(), all.reads(), all.slowestReads())
                .map(Forecast.Figure::predictedMs))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aSizeGetsThePredictionOfItsNamedMembersAndLeader(int seed) {
    Random random = random(seed);
    Cluster cluster = cluster(random, random.nextInt(5), true);

    Forecast.Size bySize = shrink(cluster, random.nextInt(3, cluster.members().size()));
    Forecast.Members assumed = bySize.assumed().orElseThrow();

    assertThat(List.of(Optional.<String>empty(), Optional.of(assumed.leader())))
        .allSatisfy(
            leader ->
                assertThat(figures(predict(cluster, removal(assumed.leaving(), leader))))
                    .isEqualTo(figures(bySize)));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aReplacementGetsThePredictionOfARemovalAndAGrowth(int seed) {
    Random random = random(seed);
    Cluster cluster = cluster(random, random.nextInt(5), true);
    List<String> leaving = some(cluster.names(), random.nextInt(1, 4), random);
    double syncMs = random.nextDouble(0.5, 30);
    List<Integer> sameSize = List.of(cluster.members().size());

    assertThat(figures(predict(cluster, replacement(leaving, syncMs))))
        .isEqualTo(
            figures(
                predict(
                    cluster,
                    plan(sameSize, leaving, List.of(), Optional.empty(), List.of(syncMs)))));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aRemedyGetsThePredictionOfItsPlan(int seed) {
    Random random = random(seed);
    Cluster cluster = cluster(random, random.nextInt(3, 5), false);
    double fastMs = cluster.members().stream().mapToDouble(Member::syncMs).min().orElseThrow();
    List<String> slow =
        cluster.members().stream().filter(one -> one.syncMs() > fastMs).map(Member::name).toList();

    Forecast.Size five = shrink(cluster, 5);
    List<String> leaving = five.assumed().orElseThrow().leaving();
    List<String> staying = slow.stream().filter(name -> !leaving.contains(name)).toList();
    List<Double> likeTheOthersMs = List.of((1 + VARIATION / 2) * fastMs);

    String remedy = five.clients().orElseThrow().causes().remedy();

    assertThat(remedyMs(remedy, "do without"))
        .isCloseTo(writesMs(predict(cluster, removal(slow, Optional.empty()))), within(0.0501));
    assertThat(remedyMs(remedy, "give"))
        .isCloseTo(
            writesMs(
                predict(
                    cluster, plan(List.of(), leaving, staying, Optional.empty(), likeTheOthersMs))),
            within(0.3));
  }

  private static double remedyMs(String remedy, String step) {
    Matcher figure = Pattern.compile("([\\d.]+) ms if you " + step).matcher(remedy);
    assertThat(figure.find()).as(remedy).isTrue();
    return Double.parseDouble(figure.group(1));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noFigureIsBelowWhatTheRemainingMembersNeed(int seed) {
    Random random = random(seed);
    Cluster cluster = cluster(random, random.nextInt(5), true);
    int size = cluster.members().size();
    List<String> named = some(cluster.names(), random.nextInt(1, size - 1), random);

    for (Forecast.Size predicted :
        List.of(shrink(cluster, 3), predict(cluster, removal(named, Optional.empty())))) {
      Forecast.Members assumed = predicted.assumed().orElseThrow();
      List<Member> remaining = new ArrayList<>(cluster.members());
      remaining.removeIf(one -> assumed.leaving().contains(one.name()));
      Collections.swap(
          remaining, 0, remaining.stream().map(Member::name).toList().indexOf(assumed.leader()));
      double neededMs = neededMs(remaining);
      double slowestSyncMs = remaining.stream().mapToDouble(Member::syncMs).max().orElseThrow();

      List<Forecast.Range> figures = figures(predicted);
      assertThat(figures.subList(0, 3))
          .allSatisfy(writes -> assertThat(writes.value()).isGreaterThan(0.999 * neededMs))
          .allSatisfy(writes -> assertThat(writes.low()).isGreaterThan(0.83 * neededMs));
      assertThat(figures.get(2).value()).isGreaterThan(slowestSyncMs);
      assertThat(figures.get(3).value()).isGreaterThan(CLIENT_ROUND_TRIP_MS + NEAR_MS);
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aFasterDiskIsNeverMateriallySlower(int seed) {
    Random random = random(seed);
    Cluster cluster = cluster(random, random.nextInt(5), true);
    List<String> replaced = some(cluster.names(), random.nextInt(1, 4), random);
    double syncMs = random.nextDouble(1, 45);

    List<Forecast.Range> slower = figures(predict(cluster, replacement(replaced, syncMs)));
    List<Forecast.Range> faster =
        figures(predict(cluster, replacement(replaced, syncMs * random.nextDouble(0.05, 0.9))));

    for (int i = 0; i < slower.size(); i++) {
      // the simulations draw other random numbers
      assertThat(faster.get(i).value())
          .as("figure %d", i)
          .isLessThan(1.1 * slower.get(i).value() + 0.5);
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anUnchangedClusterKeepsItsMeasuredLatency(int seed) {
    Random random = random(seed);
    Cluster cluster = cluster(random, random.nextInt(5), true);

    Forecast.Test test =
        Forecaster.predict(cluster.result(), removal(List.of(), Optional.of("m1"))).tests().get(0);

    assertThat(test.sizes().get(0).latencyMs().orElseThrow().value())
        .isCloseTo(test.measuredMs(), withinPercentage(0.01));
  }
}
