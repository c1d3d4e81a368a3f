package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import org.etcdbench.core.scenario.MemberDelays;
import org.etcdbench.core.scenario.WhatIf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WhatIfReaderTest {
  private static WhatIf read(String keys) throws ProfileException {
    return Profiles.parse(
            "mine.yaml",
            "members: [3, 7]\n" + keys + "\nscenarios:\n  - operation: put\n",
            List.of(),
            MemberNames.ours())
        .machine()
        .whatIf();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"[2ms, m4-m7=28ms]", "[m4-7 = 28ms, 2000us]", "[2ms, M4=28ms, m5-m7=28ms]"})
  void delaysAllMembersAndTheNamedOnesInAnyOrder(String list) throws Exception {
    MemberDelays delays = read("sync-delay: " + list).syncDelay();

    assertThat(IntStream.of(1, 3, 4, 7, 8).mapToObj(number -> delays.of(number).toMillis()))
        .containsExactly(2L, 2L, 28L, 28L, 2L);
  }

  @Test
  void recordsOnlyKeysThatHaveAnEffect() throws Exception {
    assertThat(read("sync-delay: 0ms\ndistance: 0ms\nleader: any").label()).isEmpty();
    assertThat(read("sync-delay: [2ms, m4-m7=28ms]\ndistance: m2=0.5ms\nleader: m3").label())
        .isEqualTo("sync-delay=2ms,m4-m7=28ms distance=m2=0.5ms leader=m3");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sync-delay: 28          | a delay must be a number and a unit
          sync-delay: node4=28ms  | as in 2ms, m4=28ms or m4-m7=28ms
          sync-delay: m7-m4=28ms  | a range of members must ascend
          sync-delay: 2s          | a delay must be <= 500ms
          distance: 20ms          | to separate all members, use peer-delay
          distance: m4=150ms      | one tenth of the election timeout
          leader: m4              | the smallest has 3
          leader: first           | a member such as m1, or any
          """)
  void saysWhatIsWrongAndWhere(String keys, String message) {
    assertThatThrownBy(() -> read(keys))
        .isInstanceOf(ProfileException.class)
        .hasMessageContaining("mine.yaml:2")
        .hasMessageContaining(message);
  }
}
