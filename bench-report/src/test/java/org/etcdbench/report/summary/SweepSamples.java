package org.etcdbench.report.summary;

import java.util.List;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.MemberCpus;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Data;
import org.etcdbench.core.scenario.Load;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioBuilder;
import org.etcdbench.testing.RecordBuilder;

/** Writes with 1, 16, 64 and 128 clients, on 3 and on 7 members. */
final class SweepSamples {
  private SweepSamples() {}

  static BenchResult of(MemberCpus cpus) {
    ResultSamples samples = new ResultSamples().environment(ResultSamples.withMemberCpus(cpus));
    for (int members : List.of(3, 7)) {
      for (int clients : List.of(1, 16, 64, 128)) {
        samples.row(writes(members, new ClosedLoad(1, clients), 256), 3, 2.0 * clients);
      }
    }
    return samples.build();
  }

  static Scenario writes(int members, Load load, int valueBytes) {
    Scenario put = ResultSamples.put(members);
    Data data =
        RecordBuilder.copyOf(put.data())
            .with(Data::keySizeBytes, 8)
            .with(Data::valueSizeBytes, valueBytes)
            .build();
    return ScenarioBuilder.copyOf(put).members(members).load(load).data(data).build();
  }
}
