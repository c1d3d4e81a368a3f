package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.ProfileOverride;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.ClusterKind.Site;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.report.format.Resources;
import org.junit.jupiter.api.Test;

class KubernetesSetupTest {
  private static String sentence(ClusterKind kind, String... overrides) throws ProfileException {
    return KubernetesSetup.sentence(
                Profiles.parse(
                        "kubernetes",
                        BuiltInProfiles.text("kubernetes").orElseThrow(),
                        Stream.of(overrides).map(ProfileOverride::parse).toList(),
                        MemberNames.ours())
                    .scenarios(),
                CommandSamples.on(kind, CommandSamples.profile("kubernetes")).environment())
            .orElseThrow()
        + "\n";
  }

  @Test
  void statesTheApiServersAndTheTransportOfEachKindOfCluster() throws ProfileException {
    Resources.assertIsGolden(
        sentence(new ClusterKind(Site.LOCAL, false, false, null), "members=3,7")
            + sentence(
                new ClusterKind(Site.LOCAL, true, false, null),
                "members=3,7",
                "api-servers=members")
            + sentence(new ClusterKind(Site.EXISTING, true, false, null), "api-servers=1")
            + sentence(new ClusterKind(Site.EXISTING, true, false, true), "api-servers=members"),
        "kubernetes-setup.txt");
  }

  @Test
  void isEmptyWithoutApiServers() {
    BenchResult result = ResultSamples.twoSizes();

    assertThat(KubernetesSetup.sentence(List.of(ResultSamples.put(3)), result.environment()))
        .isEmpty();
  }
}
