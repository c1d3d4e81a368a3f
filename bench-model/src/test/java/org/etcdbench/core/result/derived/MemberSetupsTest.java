package org.etcdbench.core.result.derived;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.etcdbench.core.result.MemberSetup;
import org.etcdbench.core.result.SetupSamples;
import org.junit.jupiter.api.Test;

class MemberSetupsTest {
  @Test
  void equivalentSpellingsGiveEqualSettings() {
    assertThat(SetupSamples.flags("--z", "-a", "1", "--n", "-1", "--b=2", "--b=3").settings())
        .containsExactly("--a=1", "--b=3", "--n=-1", "--z=true");
  }

  @Test
  void secretsAreNotRecorded() {
    MemberSetup setup =
        MemberSetups.of(
            List.of("--discovery-password", "hunter 2", "--discovery=https://me:hunter3@host/x"),
            Map.of("MY_TOKEN", "hunter4"),
            Optional.empty());

    assertThat(setup.settings()).hasSize(3).noneMatch(text -> text.contains("hunter"));
  }
}
