package org.etcdbench.cluster.operate;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.EtcdForTests;
import org.etcdbench.cluster.EtcdProcesses;
import org.etcdbench.cluster.MemberAddress;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.cluster.local.LocalClusters;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.result.MemberStatus;
import org.etcdbench.core.result.member.DataHashes;
import org.etcdbench.core.result.member.DefragReport;
import org.etcdbench.core.result.member.DefragStep;
import org.etcdbench.core.result.member.MemberHash;
import org.etcdbench.core.result.member.MemberHealth;
import org.etcdbench.core.time.Time;
import org.etcdbench.testing.tier.SystemTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real members that all advertise one URL first, as etcd does by default, and then their own. */
@SystemTest
class SharedUrlIT {
  private static final DefragListener NO_LISTENER =
      new DefragListener() {
        @Override
        public void begins(String endpoint, boolean leader, long sizeBytes) {
          // the test checks only the final report
        }

        @Override
        public void ended(DefragStep step) {
          // the test checks only the final report
        }
      };

  @TempDir(factory = EtcdForTests.TempDirs.class)
  private Path workRoot;

  private Balancer shared;
  private LocalClusters clusters;
  private Cluster cluster;

  @BeforeEach
  void openCluster() throws Exception {
    shared = Balancer.start();
    Path etcd =
        Files.writeString(
            workRoot.resolve("etcd"),
            "#!/bin/sh\nfor arg; do case $arg in --listen-client-urls=*) own=${arg#*=};; esac; done\n"
                + "exec '"
                + EtcdForTests.any().path()
                + "' \"$@\" --advertise-client-urls="
                + shared.url()
                + ",$own\n");
    Files.setPosixFilePermissions(etcd, PosixFilePermissions.fromString("rwx------"));
    clusters =
        LocalClusters.prepare(
            EtcdForTests.plain(etcd, "of a test", List.of(), workRoot, workRoot.resolve("failed")),
            Time.SYSTEM);
    cluster = clusters.open(3, "shared");
    shared.leadTo(urls().subList(0, 1));
  }

  @AfterEach
  void closeCluster() throws Exception {
    cluster.close();
    clusters.close();
    shared.close();
  }

  private List<URI> urls() {
    return cluster.endpoints().stream().map(Endpoint::uri).toList();
  }

  private Operator open(URI... urls) throws Exception {
    return Operator.open(List.of(urls), Access.OPEN, Time.SYSTEM);
  }

  /** Connects to all members, discovered through the shared URL. */
  private Operator openAll() throws Exception {
    try (Operator one = open(shared.url())) {
      MemberAddresses all = one.allMembers();
      assertThat(all.leftOut()).isEmpty();
      assertThat(all.addresses())
          .extracting(address -> address.endpoint().member())
          .containsExactlyInAnyOrder("m1", "m2", "m3");
      return Operator.openAt(all.addresses(), Access.OPEN, Time.SYSTEM);
    }
  }

  @Test
  void reachesEachMemberWhereItAnswersItself() throws Exception {
    try (Operator all = openAll()) {
      assertThat(all.urls()).containsExactlyInAnyOrder(shared.url(), urls().get(1), urls().get(2));
      assertThat(all.statuses())
          .allMatch(status -> status.answered() && status.errors().isEmpty())
          .extracting(MemberStatus::id)
          .doesNotHaveDuplicates();
      assertThat(all.health()).hasSize(3).allMatch(MemberHealth::healthy);
      assertThat(all.hashes().verdict()).isEqualTo(DataHashes.Verdict.EQUAL);
      assertThat(all.defragment(Optional::empty, NO_LISTENER).complete()).isTrue();
    }
  }

  @Test
  void saysWhichMemberIsDownThoughAnotherAnswersAtItsUrl() throws Exception {
    // kill a follower, to avoid an election, but not the one behind the shared URL
    String victim = cluster.control().leadership().leader().equals("m3") ? "m2" : "m3";
    int at = victim.equals("m3") ? 2 : 1;
    EtcdProcesses.kill(List.of(EtcdProcesses.member(workRoot, victim)));

    try (Operator all = openAll()) {
      assertThat(all.health())
          .filteredOn(health -> !health.healthy())
          .singleElement()
          .satisfies(
              health -> {
                assertThat(health.endpoint()).isEqualTo(urls().get(at).toString());
                assertThat(health.error())
                    .startsWith("member " + victim + ": ")
                    .contains("refused");
              });
      assertThat(all.hashes().verdict()).isEqualTo(DataHashes.Verdict.UNKNOWN);
      assertThat(all.defragment(Optional::empty, NO_LISTENER).trouble())
          .contains("member " + victim + ": ");
    }
  }

  @Test
  void rejectsAResponseFromTheWrongMember() throws Exception {
    String id = cluster.control().statuses().get(1).id();
    List<MemberAddress> addresses =
        List.of(
            MemberAddress.of(urls().get(0)),
            new MemberAddress(new Endpoint("m2", shared.url()), id));

    try (Operator operator = Operator.openAt(addresses, Access.OPEN, Time.SYSTEM)) {
      String first = cluster.control().statuses().get(0).id();
      String error =
          "member m2: member "
              + first
              + " responded at this URL instead; add the member's own URL to the endpoints";
      assertThat(operator.statuses().get(1).errors()).containsExactly(error);
      assertThat(operator.health().get(1).error()).isEqualTo(error);
    }
  }

  /** Simulates a user who lists the same load balancer more than once. */
  @Test
  void countsAMemberOnceThatTwoUrlsLeadTo() throws Exception {
    String error =
        "it points to the same member as "
            + urls().get(0)
            + ", "
            + cluster.control().statuses().get(0).id();
    try (Operator operator = open(urls().get(0), shared.url(), urls().get(1))) {
      List<MemberStatus> statuses = operator.statuses();
      assertThat(statuses).allMatch(MemberStatus::answered);
      assertThat(statuses)
          .extracting(MemberStatus::errors)
          .containsExactly(List.of(), List.of(error), List.of());
      assertThat(operator.health()).extracting(MemberHealth::error).containsExactly("", error, "");
      DataHashes hashes = operator.hashes();
      assertThat(hashes.verdict()).isEqualTo(DataHashes.Verdict.UNKNOWN);
      assertThat(hashes.members())
          .extracting(MemberHash::error)
          .containsExactly("", error, "", "not checked: m3 is not among the endpoints");
      DefragReport report = operator.defragment(Optional::empty, NO_LISTENER);
      assertThat(report.trouble()).contains(shared.url() + " is not healthy (" + error);
      assertThat(report.steps()).allMatch(step -> step.outcome() == DefragStep.Outcome.NOT_DONE);
    }
  }
}
