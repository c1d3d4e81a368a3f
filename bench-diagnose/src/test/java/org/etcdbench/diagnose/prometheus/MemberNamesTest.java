package org.etcdbench.diagnose.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.etcdbench.diagnose.rules.EvidenceException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberNamesTest {
  private static final int POINTS = 90;

  /** A series whose process started at this time, and that lasts from one point to another. */
  private static MemberNames.Target target(String labels, double startSec, int from, int to) {
    return new MemberNames.Target(
        labels(labels),
        IntStream.range(0, POINTS)
            .mapToDouble(i -> i >= from && i <= to ? startSec : Double.NaN)
            .toArray());
  }

  private static MemberNames.Target target(String labels, double startSec) {
    return target(labels, startSec, 0, POINTS);
  }

  private static Map<String, String> labels(String text) {
    return Splitter.on(' ').withKeyValueSeparator('=').split(text);
  }

  private static MemberNames names(MemberNames.Target... targets) throws EvidenceException {
    return new MemberNames(List.of(targets), 1);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "static pods, 3, 3, pod",
    "a StatefulSet whose pods restarted, 9, 3, pod",
    "proxies that restarted, 3, 9, instance",
    "one proxy for all members, 3, 1, instance",
    "no Kubernetes, 3, 0, instance"
  })
  void namesThreeMembersByTheLabelThatMatchesThemBest(
      String setup, int instances, int pods, String label) throws Exception {
    List<MemberNames.Target> targets = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      String labels =
          "server_id=a"
              + i % 3
              + " instance=i"
              + i % instances
              + (pods == 0 ? "" : " pod=p" + i % pods);
      targets.add(target(labels, 100 + i, i / 3 * 30, i / 3 * 30 + 30));
    }

    assertThat(new MemberNames(targets, 1).labels()).as(setup).isEqualTo(label);
  }

  @Test
  void membersAtOneAddressAreNamedByTheLabelThatSeparatesThem() throws Exception {
    assertThat(
            names(
                    target("server_id=a instance=x node=n1", 1),
                    target("server_id=b instance=x node=n2", 1))
                .labels())
        .isEqualTo("node");
  }

  @Test
  void membersThatNoLabelSeparatesAreRefused() {
    assertThatThrownBy(
            () -> names(target("server_id=a instance=x", 1), target("server_id=b instance=x", 1)))
        .isInstanceOf(EvidenceException.class)
        .hasMessageContaining("instance=\"x\"");
  }

  @Test
  void aReplacedMemberAndASecondServerKeepTheName() throws Exception {
    assertThat(
            names(
                    target("server_id=a instance=x replica=1", 100, 0, 40),
                    target("server_id=b instance=x replica=1", 500, 40, POINTS),
                    target("server_id=b instance=x replica=2", 501, 40, POINTS))
                .labels())
        .isEqualTo("instance");
  }

  @Test
  void aMemberThatMovedHasItsLatestAddress() throws Exception {
    MemberNames names =
        names(
            target("server_id=a instance=old", 100, 0, 40),
            target("server_id=a instance=new", 500, 41, POINTS));

    assertThat(names.of(labels("instance=old"))).isEqualTo("new");
    assertThat(names.of(labels("To=a"))).isEqualTo("new");
  }

  @Test
  void clustersWithEqualNamesAndIdsDifferInTheirStartTimes() throws Exception {
    MemberNames names =
        names(
            target("server_id=a instance=x env=prod", 100),
            target("server_id=b instance=y env=prod", 100),
            target("server_id=a instance=x env=test", 900),
            target("server_id=b instance=y env=test", 900));

    assertThat(names.of(labels("instance=x env=test"))).isEqualTo("x (test)");
    assertThat(names.clusterSelectors(LabelSelector.ALL, 2))
        .contains(List.of(LabelSelector.parse("env=prod"), LabelSelector.parse("env=test")));
  }
}
