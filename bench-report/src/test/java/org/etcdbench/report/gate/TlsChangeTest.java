package org.etcdbench.report.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ClusterKind;
import org.etcdbench.core.result.Environment;
import org.etcdbench.core.result.Fingerprint;
import org.etcdbench.core.result.ResultSamples;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TlsChangeTest {
  private static final GateRules RULES =
      new GateRules(GateRules.DEFAULT_METRICS, Tolerances.parse(List.of()), 0.001);

  /** An empty provider stands for a result that was stored without one. */
  @ParameterizedTest
  @CsvSource({
    "true, , boringssl, 1",
    "true, boringssl, jdk, 1",
    "true, , jdk, 0",
    "true, boringssl, boringssl, 0",
    "false, , , 0"
  })
  void anotherProviderIsComparableWithANote(boolean tls, String before, String now, int notes) {
    BenchResult older = result(tls, before);
    BenchResult newer = result(tls, now);
    ResultGate gate =
        new ResultGate(
            GateBaseline.of(older, newer), newer, RULES, StartSpreads.parse(List.of()), List.of());

    assertThat(Fingerprint.of(older)).isEqualTo(Fingerprint.of(newer));
    assertThat(gate.mismatches()).isEmpty();
    assertThat(gate.notes()).hasSize(notes).allMatch(note -> note.startsWith("tls_provider"));
    assertThat(new Gate(older, newer, RULES, List.of()).comparability().notes())
        .isEqualTo(gate.notes());
  }

  private static BenchResult result(boolean tls, String provider) {
    ClusterKind kind = new ClusterKind(ClusterKind.Site.LOCAL, tls, false, null);
    Environment environment =
        new Environment(
            "1", "lean", "", "", "", "", "", "", "", "", 2, 0, "", List.of(), "", null, null, null,
            kind, null, null, null, provider, null, null, null, null, null);
    return new ResultSamples().environment(environment).row(ResultSamples.put(3), 5, 2).build();
  }
}
