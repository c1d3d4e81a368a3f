package org.etcdbench.diagnose.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.etcdbench.cluster.MemberFacts;
import org.etcdbench.cluster.existing.Fitness;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.metrics.MemberPages;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.result.member.ActiveAlarm;
import org.etcdbench.core.result.member.Check;
import org.etcdbench.core.result.member.Check.Topic;
import org.etcdbench.core.result.member.Check.Verdict;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.core.result.member.MemberHealth;
import org.etcdbench.core.time.ManualTime;
import org.etcdbench.diagnose.report.PreflightReport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateChecksTest {
  private static final Endpoint M1 = new Endpoint("m1", URI.create("http://203.0.113.1:2379"));
  private static final Endpoint M2 = new Endpoint("m2", URI.create("http://203.0.113.2:2379"));

  private static final MetricsCheck NO_METRICS =
      new MetricsCheck(MemberPages.atClientUrls(Map.of()), null);

  private static MemberStatus member(Endpoint endpoint, String version) {
    return member(endpoint, "id-" + endpoint.member(), version, 50);
  }

  private static MemberStatus member(Endpoint at, String id, String version, long sizeBytes) {
    String url = at.uri().toString();
    return ResultParts.member(at.member(), url, id)
        .with(MemberStatus::version, version)
        .with(MemberStatus::dbSizeBytes, sizeBytes)
        .build();
  }

  private static MemberEntry entry(String name) {
    return new MemberEntry("id-" + name, name, List.of(), List.of("http://" + name), false);
  }

  private static List<MemberEntry> entries(String... names) {
    return List.of(names).stream().map(StateChecksTest::entry).toList();
  }

  private static StateChecks checks(ClusterSnapshot snapshot, MemberFacts facts)
      throws InterruptedException {
    List<Endpoint> endpoints = List.of(M1, M2).subList(0, snapshot.members().size());
    List<MemberHealth> health =
        snapshot.members().stream()
            .map(m -> new MemberHealth(m.endpoint(), m.answered(), 1_500_000, error(m)))
            .toList();
    return new StateChecks(
        new ClusterStatusSample(
            endpoints,
            health,
            snapshot,
            Fitness.of(snapshot, facts, Set.of(), new ManualTime()),
            NO_METRICS));
  }

  private static String error(MemberStatus member) {
    return member.answered() ? "" : String.join("; ", member.errors());
  }

  private static StateChecks checks(List<MemberStatus> members, List<MemberEntry> listed)
      throws InterruptedException {
    return checks(
        new ClusterSnapshot(null, members, List.of(), listed, List.of(), null, ""),
        MemberFacts.NONE);
  }

  private static StateChecks healthy() throws InterruptedException {
    return checks(List.of(member(M1, "3.5.16"), member(M2, "3.5.16")), entries("m1", "m2"));
  }

  @Test
  void passesAHealthyCluster() throws Exception {
    List<Check> checks = healthy().all();

    assertThat(checks)
        .extracting(Check::topic)
        .containsExactly(
            Topic.HEALTH,
            Topic.HEALTH,
            Topic.MEMBERS,
            Topic.ALARMS,
            Topic.VERSIONS,
            Topic.QUOTA,
            Topic.QUOTA,
            Topic.SHARED_HOST);
    assertThat(checks)
        .filteredOn(check -> check.topic() != Topic.QUOTA)
        .allMatch(check -> check.verdict() == Verdict.PASS);
    assertThat(checks.get(0).found()).isEqualTo("responded in 1.50 ms");
  }

  @Test
  void reportsAMemberWithoutAStatusAsSkipped() throws Exception {
    StateChecks checks = checks(List.of(member(M1, "3.5.16")), entries("m1", "m2"));

    assertThat(checks.health())
        .extracting(Check::verdict)
        .containsExactly(Verdict.PASS, Verdict.UNKNOWN);
    assertThat(new PreflightReport(checks.all()).skippedMember()).isTrue();
    assertThat(new PreflightReport(healthy().all()).skippedMember()).isFalse();
  }

  @Test
  void warnsOfADatabaseThatIsMuchLargerThanTheOthers() throws Exception {
    List<MemberStatus> members =
        List.of(member(M1, "id-m1", "3.5.16", 20 << 20), member(M2, "id-m2", "3.5.16", 900 << 20));

    assertThat(checks(members, entries("m1", "m2")).all())
        .filteredOn(check -> check.topic() == Topic.DB_SIZE)
        .isNotEmpty()
        .allMatch(check -> check.verdict() == Verdict.WARN && check.subject().contains("m2"));
  }

  @Test
  void failsTheHealthOfAMemberThatDoesNotAnswerAndOfNoOther() throws Exception {
    MemberStatus silent = MemberStatus.silent("m2", "http://203.0.113.2:2379", "refused");
    StateChecks checks = checks(List.of(member(M1, "3.5.16"), silent), entries("m1", "m2"));

    assertThat(checks.health())
        .extracting(Check::verdict)
        .containsExactly(Verdict.PASS, Verdict.FAIL);
    assertThat(checks.health().get(1).found())
        .isEqualTo("refused; remaining checks of this member skipped");
    assertThat(checks.members().verdict()).isEqualTo(Verdict.PASS);
    assertThat(checks.quotas()).extracting(Check::subject).containsExactly("m1");
  }

  @Test
  void saysWhyAMemberThatServesReadsRefusedItsStatus() throws Exception {
    MemberStatus refused =
        MemberStatus.silent("m1", M1.uri().toString(), "user reader is not permitted");
    ClusterSnapshot snapshot =
        new ClusterSnapshot(null, List.of(refused), List.of(), entries("m1"), List.of(), null, "");
    List<MemberHealth> health = List.of(new MemberHealth(refused.endpoint(), true, 1_500_000, ""));
    Fitness fitness = Fitness.of(snapshot, MemberFacts.NONE, Set.of(), new ManualTime());

    Check check =
        new StateChecks(new ClusterStatusSample(List.of(M1), health, snapshot, fitness, NO_METRICS))
            .health()
            .get(0);

    assertThat(check.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(check.found()).startsWith("user reader is not permitted");
  }

  @Test
  void warnsOfAMemberThatNoEndpointNamesAndFailsOneThatIsNotThere() throws Exception {
    ClusterSnapshot there =
        new ClusterSnapshot(
            null,
            List.of(member(M1, "3.5.16")),
            List.of(member(M2, "3.5.16")),
            entries("m1", "m2"),
            List.of(),
            null,
            "");
    ClusterSnapshot gone =
        new ClusterSnapshot(
            null,
            List.of(member(M1, "3.5.16")),
            List.of(MemberStatus.silent("m2", "http://203.0.113.2:2379", "refused")),
            entries("m1", "m2"),
            List.of(),
            null,
            "");
    MemberFacts apart =
        asked ->
            Optional.of(
                new MemberFacts.Facts(
                    OptionalLong.empty(), Map.of("id-m2", new MemberFacts.Peer(false, 0))));

    Check unnamed = checks(there, MemberFacts.NONE).members();
    assertThat(unnamed.verdict()).isEqualTo(Verdict.WARN);
    assertThat(unnamed.found()).contains("m2", "--cluster-members");
    Check missing = checks(gone, apart).members();
    assertThat(missing.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(missing.found())
        .isEqualTo(
            "member m2 (id-m2) is not healthy: m1 lost the connection to it"
                + " (http://203.0.113.2:2379: refused)");
  }

  @Test
  void failsMembersOfTwoClustersAndOneNamedTwice() throws Exception {
    MemberStatus same = member(M2, "id-m1", "3.5.16", 50);
    assertThat(checks(List.of(member(M1, "3.5.16"), same), entries("m1")).members().found())
        .isEqualTo("http://203.0.113.1:2379 and http://203.0.113.2:2379 are the same member");
    Check foreign =
        checks(List.of(member(M1, "3.5.16"), member(M2, "3.5.16")), entries("m1")).members();
    assertThat(foreign.verdict()).isEqualTo(Verdict.FAIL);
    assertThat(foreign.found()).isEqualTo("http://203.0.113.2:2379 belongs to another cluster");
  }

  @Test
  void failsAnAlarmAndMixedVersions() throws Exception {
    ClusterSnapshot snapshot =
        new ClusterSnapshot(
            null,
            List.of(member(M1, "3.5.16"), member(M2, "3.4.30")),
            List.of(),
            entries("m1", "m2"),
            List.of(new ActiveAlarm("id-m1", "NOSPACE")),
            null,
            "");
    StateChecks checks = checks(snapshot, MemberFacts.NONE);

    assertThat(checks.alarms().verdict()).isEqualTo(Verdict.FAIL);
    assertThat(checks.alarms().found())
        .isEqualTo("the cluster has an active alarm: NOSPACE on member id-m1");
    assertThat(checks.versions().verdict()).isEqualTo(Verdict.FAIL);
    assertThat(checks.versions().found()).contains("m1 runs 3.5.16, m2 runs 3.4.30");
  }

  @Test
  void reportsUnknownWithoutPermission() throws Exception {
    StateChecks checks =
        checks(
            new ClusterSnapshot(
                null, List.of(member(M1, "3.5.16")), List.of(), null, null, null, ""),
            MemberFacts.NONE);

    assertThat(checks.alarms().verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(checks.members().verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(checks.quotas().get(0).verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(checks.quotas().get(0).found())
        .contains("50 B; quota unknown", "--metrics-urls", "--quota");
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1, PASS",
    "800, 800, PASS",
    "801, 801, FAIL",
    "820, 13, WARN",
    "820, 0, FAIL",
    "951, 13, FAIL"
  })
  void holdsADatabaseToTheShareOfItsQuotaAtWhichARunRefuses(
      long size, long inUse, Verdict expected) {
    Check check =
        StateChecks.quota(
            ResultParts.member("m1", "", "id-m1")
                .with(MemberStatus::dbSizeBytes, size)
                .with(MemberStatus::dbSizeInUseBytes, inUse)
                .build()
                .withQuota(1000));

    assertThat(check.verdict()).isEqualTo(expected);
    assertThat(check.limit()).isEqualTo("database <= 80% of quota");
  }

  @Test
  void warnsOfAMachineThatIsShared() throws Exception {
    Endpoint here = new Endpoint("m1", URI.create("http://127.0.0.1:2379"));
    ClusterStatusSample away = healthy().sample();
    Check check =
        new StateChecks(
                new ClusterStatusSample(
                    List.of(here), away.health(), away.snapshot(), away.fitness(), NO_METRICS))
            .sharedHost();

    assertThat(check.verdict()).isEqualTo(Verdict.WARN);
    assertThat(check.found()).isEqualTo("m1 and the generator run on the same machine");
  }

  @Test
  void identifiesAnUnresponsiveMemberByItsUrl() {
    List<MemberEntry> listed =
        List.of(
            new MemberEntry("id-m1", "one", List.of(), List.of("http://elsewhere:1"), false),
            new MemberEntry("x", "two", List.of(), List.of("http://203.0.113.2:2379"), false));

    assertThat(
            ClusterStatusSample.named(
                List.of(M1.uri(), M2.uri(), URI.create("http://203.0.113.3:2379")),
                List.of(
                    member(M1, "3.5.16"),
                    MemberStatus.silent("", "", "refused"),
                    MemberStatus.silent("", "", "refused")),
                listed))
        .extracting(Endpoint::member)
        .containsExactly("one", "two", "203.0.113.3:2379");
  }

  @Test
  void versionsAreUnknownIfAListedMemberGaveNoStatus() throws Exception {
    assertThat(checks(List.of(member(M1, "3.5.16")), entries("m1", "m2")).all())
        .filteredOn(check -> check.topic() == Topic.VERSIONS || check.topic() == Topic.SHARED_HOST)
        .hasSize(2)
        .allMatch(check -> check.verdict() == Verdict.UNKNOWN && check.found().endsWith("m2"));
  }

  @Test
  void membersFailIfEveryEndpointIsALearner() throws Exception {
    MemberStatus learner =
        ResultParts.member("m1", M1.uri().toString(), "id-m1")
            .with(MemberStatus::learner, true)
            .with(MemberStatus::dbSizeBytes, 50)
            .build();
    ClusterSnapshot withoutList = ClusterSnapshot.of(List.of(learner));

    assertThat(checks(withoutList, MemberFacts.NONE).members().verdict()).isEqualTo(Verdict.FAIL);
  }
}
