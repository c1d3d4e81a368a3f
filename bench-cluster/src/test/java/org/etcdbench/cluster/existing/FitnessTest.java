package org.etcdbench.cluster.existing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.etcdbench.cluster.Allowance;
import org.etcdbench.cluster.GrowthAdvice;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.MemberFacts.Peer;
import org.etcdbench.cluster.binary.VersionPrefix;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.core.time.ManualTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FitnessTest {
  private static final long MIB = 1 << 20;
  private static final Peer ACTIVE = new Peer(true, 1_000);
  private static final Peer LOST = new Peer(false, 1_000);

  private final PeerConnectivity views = new PeerConnectivity();

  private static final PageReuse NO_REUSE = new PageReuse(OptionalLong.empty(), Map.of());

  private static MemberStatus member(String name, String version, long mib, long quotaMib) {
    MemberStatus status =
        ResultParts.member(name, "http://" + name + ":2379", "id-" + name)
            .with(MemberStatus::version, version)
            .with(MemberStatus::dbSizeBytes, mib * MIB)
            .with(MemberStatus::dbSizeInUseBytes, mib * MIB)
            .build();
    return quotaMib == 0 ? status : status.withQuota(quotaMib * MIB);
  }

  private static MemberEntry entry(String name) {
    return new MemberEntry(
        "id-" + name,
        name,
        List.of("http://" + name + ":2380"),
        List.of("http://" + name + ":2379"),
        false);
  }

  private static ClusterSnapshot cluster(
      List<MemberStatus> members, List<MemberStatus> others, List<MemberEntry> listed) {
    return new ClusterSnapshot(null, members, others, listed, List.of(), null, "");
  }

  private List<String> refusals(ClusterSnapshot cluster, Allowance... allowed) {
    Set<Allowance> all = EnumSet.noneOf(Allowance.class);
    all.addAll(List.of(allowed));
    return new Fitness(cluster, views, all)
        .refusals(10 * MIB, VersionPrefix.ANY, GrowthAdvice.GENERAL, NO_REUSE);
  }

  private static ClusterSnapshot withoutM2() {
    return cluster(
        List.of(member("m1", "3.5.16", 1, 100)),
        List.of(MemberStatus.silent("m2", "http://m2:2379", "refused")),
        List.of(entry("m1"), entry("m2")));
  }

  @Test
  void acceptsAHealthyCluster() {
    ClusterSnapshot cluster =
        cluster(
            List.of(member("m1", "3.5.16", 70, 100)),
            List.of(member("m2", "3.5.16", 1, 100)),
            List.of(entry("m1"), entry("m2")));

    assertThat(refusals(cluster)).isEmpty();
  }

  @Test
  void refusesAMemberOfUnknownStateUnlessAllowed() {
    assertThat(refusals(withoutM2()))
        .containsExactly(
            "member m2 (id-m2) is unreachable, and no other member shows that it is running"
                + " (http://m2:2379: refused); specify its endpoint or the leader's, or use --allow-unreachable");
    assertThat(refusals(withoutM2(), Allowance.UNREACHABLE)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"3.4.23, true", "3.5.30, false", "3.5.37, true"})
  void trustsAnActiveLinkOnlyInAVersionThatClosesASilentOne(String version, boolean accepted) {
    views.add("m1", version, Map.of("id-m2", ACTIVE));
    views.add("m1", version, Map.of("id-m2", ACTIVE));

    assertThat(refusals(withoutM2()).isEmpty()).isEqualTo(accepted);
    assertThat(refusals(withoutM2(), Allowance.UNREACHABLE)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, false", "40, true"})
  void acceptsASilentMemberOnlyIfAPeerStillReceivesFromIt(int bytesPerScrape, boolean accepted)
      throws InterruptedException {
    AtomicInteger received = new AtomicInteger(1_000);
    MemberFacts facts =
        member ->
            Optional.of(
                new MemberFacts.Facts(
                    OptionalLong.empty(),
                    Map.of("id-m2", new Peer(true, received.addAndGet(bytesPerScrape)))));

    Fitness fitness = Fitness.of(withoutM2(), facts, Set.of(), new ManualTime());

    assertThat(fitness.missing(entry("m2")).isEmpty()).isEqualTo(accepted);
  }

  @Test
  void refusesAMemberWithoutAnEndpointThatRespondsButHasNoLeader() {
    ClusterSnapshot cluster =
        cluster(
            List.of(member("m1", "3.5.16", 1, 100)),
            List.of(member("m2", "3.5.16", 1, 100).withError("etcdserver: no leader")),
            List.of(entry("m1"), entry("m2")));

    assertThat(refusals(cluster, Allowance.UNREACHABLE)).singleElement().asString().contains("m2");
  }

  @Test
  void refusesAMemberThatAnotherLostEvenIfUnreachableOnesAreAllowed() {
    views.add("m1", "3.4.23", Map.of("id-m2", LOST));
    views.add("m3", "3.4.23", Map.of("id-m2", ACTIVE));

    assertThat(refusals(withoutM2(), Allowance.UNREACHABLE))
        .containsExactly(
            "member m2 (id-m2) is not healthy: m1 lost the connection to it (http://m2:2379:"
                + " refused)");
  }

  @Test
  void refusesAnEndpointThatLeadsToAnotherMemberThanBefore() {
    MemberStatus loadBalanced = member("m2", "3.5.16", 1, 100).named("m1");

    assertThat(
            refusals(
                cluster(List.of(loadBalanced), List.of(), List.of(entry("m1"), entry("m2"))),
                Allowance.UNREACHABLE))
        .containsExactly(
            "http://m2:2379 was served first by member m1 and then by m2, which suggests a load"
                + " balancer; specify each member's own URL");
  }

  @Test
  void refusesAMemberThatWasAddedAndNeverStarted() {
    MemberEntry added = new MemberEntry("9", "", List.of("http://new:2380"), List.of(), false);
    ClusterSnapshot cluster =
        cluster(List.of(member("m1", "3.5.16", 1, 100)), List.of(), List.of(entry("m1"), added));

    assertThat(refusals(cluster, Allowance.UNREACHABLE))
        .containsExactly(
            "member 9 at http://new:2380 was added to the cluster and has not started yet");
  }

  @Test
  void refusesMembersOfAnotherVersionThanTheProfileAsksFor() {
    ClusterSnapshot cluster =
        cluster(
            List.of(member("m1", "3.5.16", 1, 100), member("m2", "3.4.30", 1, 100)),
            List.of(member("m3", "3.5.9", 1, 100)),
            List.of(entry("m1"), entry("m2"), entry("m3")));
    Fitness fitness = new Fitness(cluster, views, EnumSet.of(Allowance.MIXED_VERSIONS));

    assertThat(fitness.refusals(0, VersionPrefix.parse("3.5"), GrowthAdvice.GENERAL, NO_REUSE))
        .containsExactly(
            "the profile requires etcd 3.5, but m2 runs 3.4.30; change or remove etcd.version");
    assertThat(fitness.refusals(0, VersionPrefix.parse("3.5.9"), GrowthAdvice.GENERAL, NO_REUSE))
        .containsExactly(
            "the profile requires etcd 3.5.9, but m1 runs 3.5.16, m2 runs 3.4.30; change or remove etcd.version");
    assertThat(fitness.refusals(0, VersionPrefix.parse("3"), GrowthAdvice.GENERAL, NO_REUSE))
        .isEmpty();
  }

  @Test
  void refusesMixedVersionsUnlessTheyAreAllowed() {
    ClusterSnapshot cluster =
        cluster(
            List.of(member("m1", "3.5.16", 1, 100)),
            List.of(member("m2", "3.4.30", 1, 100)),
            List.of(entry("m1"), entry("m2")));

    assertThat(refusals(cluster))
        .containsExactly(
            "the members run different versions of etcd: m1 runs 3.5.16, m2 runs 3.4.30; use"
                + " --allow-mixed-versions to measure a mixed-version cluster");
    assertThat(refusals(cluster, Allowance.MIXED_VERSIONS)).isEmpty();
  }

  @Test
  void refusesAnyAlarm() {
    ClusterSnapshot cluster =
        new ClusterSnapshot(
            null,
            List.of(member("m1", "3.5.16", 1, 100)),
            List.of(),
            List.of(entry("m1")),
            List.of(new ActiveAlarm("id-m1", "NOSPACE"), new ActiveAlarm("id-m1", "CORRUPT")),
            null,
            "");

    assertThat(refusals(cluster, Allowance.values()))
        .containsExactly(
            "the cluster has an active alarm: NOSPACE on member id-m1, CORRUPT on member id-m1");
  }

  @ParameterizedTest
  @CsvSource({"80,false", "81,true"})
  void refusesADatabaseAboveFourFifthsOfItsQuotaWhateverIsAllowed(int mib, boolean refused) {
    ClusterSnapshot cluster =
        cluster(List.of(member("m1", "3.5.16", mib, 100)), List.of(), List.of(entry("m1")));

    assertThat(refusals(cluster, Allowance.values()))
        .isEqualTo(
            refused
                ? List.of(
                    "the database of m1 is 81.0 MiB, more than 80% of its quota of 100.0 MiB;"
                        + " compact and defragment it, or raise its quota")
                : List.of());
  }

  @Test
  void refusesToWriteBeyondFourFifthsOfTheQuotaUnlessThatIsAllowed() {
    ClusterSnapshot cluster =
        cluster(List.of(member("m1", "3.5.16", 7, 17)), List.of(), List.of(entry("m1")));

    assertThat(refusals(cluster))
        .containsExactly(
            "this run will add about 10.0 MiB, but m1 can grow by only 6.6 MiB, to 80% of its quota"
                + " of 17.0 MiB; write less, or add --allow-growth to let a run continue to 95%");
    assertThat(refusals(cluster, Allowance.GROWTH)).isEmpty();
  }

  @Test
  void limitsGrowthWhereTheQuotaIsUnknown() {
    ClusterSnapshot cluster =
        cluster(List.of(member("m1", "3.5.16", 1, 0)), List.of(), List.of(entry("m1")));

    assertThat(refusals(cluster))
        .singleElement()
        .asString()
        .contains("limited to 8.0 MiB", "--metrics-urls", "--quota");
    assertThat(refusals(cluster, Allowance.GROWTH)).isEmpty();
  }

  private static ClusterSnapshot ofSizes(long quotaMib, long first, long second, long third) {
    return ClusterSnapshot.of(
        List.of(
            member("m1", "3.5.16", first, quotaMib),
            member("m2", "3.5.16", second, quotaMib),
            member("m3", "3.5.16", third, quotaMib)));
  }

  @Test
  void givesOneRefusalAndTheLeastRoomIfSeveralMembersLackRoom() {
    Fitness fitness = new Fitness(ofSizes(100, 70, 1, 75), views, Set.of());

    assertThat(fitness.refusals(30 * MIB, VersionPrefix.ANY, room -> room / MIB + " MiB", NO_REUSE))
        .singleElement()
        .asString()
        .contains("m1 and m3 can grow by only 5.0 MiB to 10.0 MiB", "; 5 MiB, ");
  }

  @Test
  void suggestsNoSmallerRunIfSomeDatabasesAreTooFull() {
    assertThat(refusals(ofSizes(20, 17, 15, 17)))
        .singleElement()
        .asString()
        .startsWith("the databases of m1 and m3 are 17.0 MiB, more than 80%");
  }

  @Test
  void namesAllMembersWhoseQuotaIsUnknown() {
    assertThat(refusals(ofSizes(0, 1, 1, 1))).singleElement().asString().contains("m1, m2 and m3");
  }

  @Test
  void groupsMissingMembersByCause() {
    List<String> silent = List.of("m5", "m4", "m3", "m2");
    ClusterSnapshot cluster =
        cluster(
            List.of(member("m1", "3.5.16", 1, 100)),
            silent.stream().map(name -> MemberStatus.silent(name, name + ":1", "refused")).toList(),
            silent.stream().map(FitnessTest::entry).toList());
    views.add("m1", "3.5.16", Map.of("id-m2", LOST, "id-m4", LOST));

    assertThat(refusals(cluster))
        .satisfiesExactly(
            lost ->
                assertThat(lost)
                    .contains("m2 (id-m2) and m4 (id-m4) are not healthy")
                    .containsOnlyOnce("refused"),
            unknown -> assertThat(unknown).contains("m3 (id-m3) and m5 (id-m5) are unreachable"));
    assertThat(new Fitness(cluster, views, Set.of()).down()).containsExactly("id-m2", "id-m4");
  }

  @Test
  void namesEachAlarmAndVersionOnce() {
    List<ActiveAlarm> alarms =
        List.of(new ActiveAlarm("a", "NOSPACE"), new ActiveAlarm("b", "NOSPACE"));
    ClusterSnapshot cluster =
        new ClusterSnapshot(
            null,
            ofSizes(100, 1, 1, 1).members(),
            List.of(member("m4", "3.4.30", 1, 100)),
            List.of(),
            alarms,
            null,
            "");

    assertThat(String.join("; ", refusals(cluster)))
        .contains("NOSPACE on members a and b", "m1, m2 and m3 run 3.5.16, m4 runs 3.4.30");
  }
}
