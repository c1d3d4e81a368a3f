package org.etcdbench.core.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.Profiles;
import org.junit.jupiter.api.Test;

class ScenarioBuilderTest {
  private static final String EVERY_COMPONENT =
      """
      { members: 5, driver: jetcd, target: all, load: 2/4, timeout: 3s, db-size: 8MiB, compact-interval: 1s,
        scenarios: [{ operation: [grant, list] }, { watchers: 2, mix: [{ operation: put, share: 100, keys: a }] }] }
      """;

  @Test
  void aCopyKeepsEveryComponent() throws Exception {
    Set<RecordComponent> unset = new HashSet<>(List.of(Scenario.class.getRecordComponents()));
    for (Scenario test :
        Profiles.parse("p.yaml", EVERY_COMPONENT, List.of(), MemberNames.ours()).scenarios()) {
      for (Scenario row : Stream.concat(Stream.of(test), test.parts().stream()).toList()) {
        assertThat(ScenarioBuilder.copyOf(row).build()).isEqualTo(row);
        for (RecordComponent component : List.copyOf(unset)) {
          if (component.getAccessor().invoke(row) != null) {
            unset.remove(component);
          }
        }
      }
    }

    assertThat(unset).as("components that the profile must also set").isEmpty();
  }
}
