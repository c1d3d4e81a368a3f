package org.etcdbench.diagnose.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.etcdbench.diagnose.rules.Conclusions;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.diagnose.rules.SnapshotSamples;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotRulesTest {
  @ParameterizedTest
  @CsvSource({
    "300, 100, 100, false, ''",
    "1, 90, 0, false, ''",
    "100, 200, 0, false, uncompacted",
    "100, 0, 200, false, fragmented",
    "1900, 0, 0, false, near-quota",
    "100, 0, 200, true, resolved"
  })
  void judgesTheSpaceOfAFile(
      long liveMb, long historyMb, long freeMb, boolean outdated, String codes) {
    Conclusions found = new Conclusions();

    SnapshotRules.check(
        List.of(SnapshotSamples.of(liveMb, historyMb, 1_000_000, freeMb * 1_000_000)),
        file -> outdated,
        found);

    assertThat(found.problems().stream().map(Problem::code).collect(Collectors.joining()))
        .isEqualTo(codes);
  }
}
