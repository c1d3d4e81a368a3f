package org.etcdbench.core.scenario.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.common.collect.Range;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SettingsTest {
  private static final List<Setting<?>> ALL =
      Settings.ALL.stream()
          .flatMap(setting -> Stream.concat(Stream.of(setting), setting.entries().stream()))
          .toList();

  /** Their bounds depend on other keys, so the record that stores them checks both ends. */
  private static final Set<Setting<?>> CHECKED_LATER =
      Set.of(Settings.TXN_PUTS, NestedSettings.SIZE_RUNS_HEADLINE, NestedSettings.SIZE_RUNS_OTHERS);

  @Test
  void exclusionsNameOtherDeclaredKeys() {
    List<String> keys = ALL.stream().map(Setting::key).toList();

    assertThat(keys).doesNotHaveDuplicates();
    assertThat(ALL)
        .allSatisfy(
            setting ->
                assertThat(setting.displaced()).isSubsetOf(keys).doesNotContain(setting.key()));
  }

  @Test
  void parsersEnforceTheRangesThatEditorsShow() {
    for (Setting<?> setting : ALL) {
      Range<Long> range = setting.type().range();
      if (range.hasLowerBound() && !CHECKED_LATER.contains(setting)) {
        assertBound(setting, range.lowerEndpoint(), -1);
        if (range.hasUpperBound()) {
          assertBound(setting, range.upperEndpoint(), 1);
        }
      }
    }
  }

  private static void assertBound(Setting<?> setting, long bound, int outwards) {
    assertThat(setting.parse(Long.toString(bound))).isNotNull();
    assertThatIllegalArgumentException()
        .as(setting.key())
        .isThrownBy(() -> setting.parse(Long.toString(bound + outwards)));
  }
}
