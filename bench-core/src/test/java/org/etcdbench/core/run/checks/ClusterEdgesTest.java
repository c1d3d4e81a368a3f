package org.etcdbench.core.run.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.cluster.FakeCluster;
import org.etcdbench.core.result.ClusterSnapshot;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.Finding.Code;
import org.etcdbench.core.time.SimulatedTime;
import org.junit.jupiter.api.Test;

class ClusterEdgesTest {
  private final SimulatedTime time = new SimulatedTime();
  private final FakeCluster cluster = new FakeCluster(3);
  private final List<Finding> findings = new ArrayList<>();

  @Test
  void comparesMembersDataBeforeAndAfterARunThatIsAlone() throws Exception {
    ClusterEdges edges = new ClusterEdges(cluster, time, null, false);

    edges.before(findings);
    edges.after(List.of(), findings);

    assertThat(cluster.comparisons()).isEqualTo(2);
    assertThat(findings).isEmpty();
  }

  @Test
  void comparesNothingBetweenRunsThatShareACluster() throws Exception {
    ClusterSnapshot left = cluster.snapshot(false);
    ClusterEdges edges = new ClusterEdges(cluster, time, left, true);

    assertThat(edges.before(findings)).isSameAs(left);
    edges.after(List.of(), findings);

    assertThat(cluster.comparisons()).isZero();
  }

  @Test
  void comparesAfterTheLastRunOnACluster() throws Exception {
    ClusterEdges edges = new ClusterEdges(cluster, time, cluster.snapshot(false), false);

    edges.before(findings);
    edges.after(List.of(), findings);

    assertThat(cluster.comparisons()).isEqualTo(1);
  }

  @Test
  void comparesAfterARunThatNoOtherWillFollowAsItWentWrong() throws Exception {
    Finding changed = new Finding(Code.LEADER_CHANGED, "m1 to m2");
    findings.add(changed);
    ClusterEdges edges = new ClusterEdges(cluster, time, cluster.snapshot(false), true);

    edges.before(findings);
    edges.after(List.of(), findings);

    assertThat(cluster.comparisons()).isEqualTo(1);
    assertThat(findings).containsExactly(changed);
  }
}
