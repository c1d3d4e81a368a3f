package org.etcdbench.report.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.summary.CommandSamples;
import org.junit.jupiter.api.Test;

class SideNamesTest {
  private static BenchResult side(String suffix, String... overrides) {
    BenchResult result = CommandSamples.local(CommandSamples.profile("writes", overrides));
    return CommandSamples.as(result.id() + "-" + suffix, result.status(), result);
  }

  @Test
  void namesEachSideByTheSettingsThatTheOtherLacks() {
    assertThat(
            SideNames.of(List.of(side("a", "members=5"), side("b", "members=5", "distance=2ms"))))
        .containsExactly("the default", "distance=2ms");
    assertThat(SideNames.of(List.of(side("a", "distance=1ms"), side("b", "distance=2ms"))))
        .containsExactly("distance=1ms", "distance=2ms");
  }

  @Test
  void namesBinariesByTheirCommitOrElseByTheirPath() {
    List<BenchResult> sides =
        List.of(side("a"), side("b")).stream()
            .map(
                one -> one.withInvocation(CommandSamples.run("writes", "--etcd old/etcd,new/etcd")))
            .toList();

    assertThat(SideNames.of(sides)).containsExactly("old/etcd", "new/etcd");
    assertThat(SideNames.of(List.of(sides.get(1), sides.get(0))))
        .containsExactly("new/etcd", "old/etcd");
    assertThat(
            SideNames.of(
                List.of(
                    sides.get(0).withEtcdGitSha("1111111"),
                    sides.get(1).withEtcdGitSha("2222222"))))
        .containsExactly("commit 1111111", "commit 2222222");
  }

  @Test
  void keepsTheLettersIfNothingTellsTheSidesApart() {
    assertThat(SideNames.of(List.of(side("a"), side("b")))).containsExactly("a", "b");
  }

  @Test
  void aRenamedComparisonKeepsItsBaseline() {
    List<BenchResult> sides = List.of(side("a"), side("b", "distance=2ms"));
    Comparison plain = Comparison.by(new ComparedKey.OfResult(), sides).withBase("b");
    Comparison named = SideNames.in(plain, sides);

    assertThat(ResultNames.of(sides)).containsExactly("a", "b");
    assertThat(named.values()).containsExactly("distance=2ms", "the default");
    assertThat(ComparedRows.of(named).map(Comparison.Row::value))
        .containsExactlyElementsOf(named.values());
  }
}
