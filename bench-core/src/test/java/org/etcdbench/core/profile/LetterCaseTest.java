package org.etcdbench.core.profile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.regex.Pattern;
import org.etcdbench.core.plan.Plan;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LetterCaseTest {
  /** Marks the fixed choices in a profile. */
  private static final Pattern CHOICE = Pattern.compile("<<([^>]+)>>");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "fresh-members: <<repetition>>",
        "pairing: <<side-by-side>>",
        "member-cpus: <<shared>>",
        "generator-warmup: <<steady>>",
        "warmup: { gate: <<steady>> }\nmeasurement: { time: 10s }",
        "warmup: { gate: <<time>>, time: 1s }",
        "warmup: { gate: <<requests>>, requests: 10 }",
        "leader: <<any>>",
        "leader: <<m2>>",
        "sync-delay: <<m2>>=5ms",
        "etcd: { version: <<latest>> }",
        "etcd: { version: <<v>>3.5 }",
        "etcd: { tls: <<true>> }",
        "observe: { metrics: <<off>> }",
        "stop-if: <<never>>",
        "stop-if: [<<p99>>>100ms, <<max>>>1s]",
        "slo: [<<put.p99>><50ms]",
        "target: <<followers>>",
        "driver: <<jetcd>>",
        "key-order: <<zipfian>>",
        "rate: 10\narrival: <<poisson>>",
        "scenarios: [{ operation: <<range>>, consistency: <<serializable>> }]",
        "scenarios: [{ nodes: 10, mix: [{ operation: <<put>>, rate: 1/<<node>> }, { operation: range, rate: 1 }] }]"
      })
  void readsFixedChoicesInAnyCase(String keys) throws ProfileException {
    String text =
        keys.startsWith("scenarios") ? keys : keys + "\nscenarios: [{ operation: <<put>> }]";
    Plan lower = TestProfiles.plan(CHOICE.matcher(text).replaceAll("$1"));
    Plan upper =
        TestProfiles.plan(
            CHOICE.matcher(text).replaceAll(choice -> choice.group(1).toUpperCase(Locale.ROOT)));

    assertThat(upper).usingRecursiveComparison().ignoringFields("source.text").isEqualTo(lower);
  }
}
