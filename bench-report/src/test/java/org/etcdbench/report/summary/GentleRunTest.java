package org.etcdbench.report.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.etcdbench.report.summary.CommandSamples.existing;
import static org.etcdbench.report.summary.CommandSamples.run;

import java.io.IOException;
import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.BenchResult.ProfileSource;
import org.etcdbench.core.result.ResultParts;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.testing.RecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GentleRunTest {
  private static final List<Slo> TARGETS = List.of(Slo.parse("put.max<500ms"));
  private static final List<String> GENTLE = List.of("rate=50", "conns=3", "measurement.time=10s");

  @Test
  void aProfilesOwnTargetHasNoVerdictUnderTheGentleLoad() {
    Summary summary =
        Summary.of(checkPerf(GENTLE).withInvocation(run("check-perf", "--endpoints a:2379")));

    assertThat(summary.objectives().get(0).outcomes())
        .extracting(Objective.Outcome::verdict)
        .containsExactly(Objective.Verdict.UNKNOWN);
    assertThat(summary.standing().command())
        .isEqualTo("./etcd-bench run check-perf --endpoints a:2379 --saturate");
  }

  @ParameterizedTest
  @ValueSource(strings = {"summary", "md", "html", "junit"})
  void eachFormatSaysWhatToAdd(String format) throws IOException {
    StringBuilder text = new StringBuilder();
    ReportFormats.byName(format).write(checkPerf(GENTLE), text);

    assertThat(text.toString())
        .contains("check-perf --endpoints http://a:2379 --saturate")
        .doesNotContain("PASS", ">pass<");
  }

  @Test
  void aProfilesOwnTargetHasAVerdictUnderItsOwnLoadOrTheUsers() {
    assertThat(Summary.of(checkPerf(List.of())).objectives())
        .singleElement()
        .matches(Objective::met);
    assertThat(Summary.of(checkPerf(List.of("rate=8000", "conns=500"))).objectives())
        .singleElement()
        .matches(Objective::met);
  }

  @Test
  void theUsersTargetHasAVerdictUnderTheGentleLoad() {
    assertThat(Summary.of(checkPerf(GENTLE).withObjectives(TARGETS)).objectives())
        .singleElement()
        .matches(Objective::met);
  }

  private static BenchResult checkPerf(List<String> overrides) {
    return existing(
        RecordBuilder.copyOf(ResultParts.profile("check-perf", "", overrides))
            .with(ProfileSource::slo, TARGETS)
            .build());
  }
}
