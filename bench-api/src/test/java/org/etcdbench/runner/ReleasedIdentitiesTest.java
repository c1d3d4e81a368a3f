package org.etcdbench.runner;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.etcdbench.api.KeySample;
import org.etcdbench.core.capacity.Effort;
import org.etcdbench.core.disturb.DisturbPlan;
import org.etcdbench.core.plan.Plan;
import org.etcdbench.core.plan.Script;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.result.Fingerprint;
import org.etcdbench.core.result.ResultSamples;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.core.scenario.setting.Settings;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.report.compare.RowLabels;
import org.etcdbench.testing.contract.ApiList;
import org.junit.jupiter.api.Test;

/** Baselines and trends match rows by their IDs, labels and fingerprints. */
class ReleasedIdentitiesTest {
  private static final String WHY =
      "Stored baselines would no longer match. Keep the old text in IDs, labels and fingerprints.";

  private final Map<String, Set<String>> identities = new LinkedHashMap<>();

  @Test
  void builtInProfilesAndEveryKeyKeepTheirIdsLabelsAndFingerprints() throws IOException {
    for (String name : BuiltInProfiles.names()) {
      RunProfile profile = profile(BuiltInProfiles.text(name).orElseThrow());
      add("run " + name, () -> plan(profile).scenarios());
      add("capacity " + name, () -> searches(profile));
      add("disturb " + name, () -> disturbedLoads(profile));
    }
    for (KeySample sample : KeySample.all()) {
      add(sample);
    }

    ApiList.named("identities").requireMatch(identities, identities, WHY);
  }

  private void add(KeySample sample) {
    String one = sample.key() + ": " + sample.one();
    String other = sample.key() + ": " + sample.other();
    add(one, () -> plan(profile(sample.profile(sample.one()))).scenarios());
    add(other, () -> plan(profile(sample.profile(sample.other()))).scenarios());
    // a key that identifies no row needs only one entry
    if (Objects.equals(identities.get(one), identities.get(other))) {
      identities.remove(other);
    }
  }

  private static RunProfile profile(String text) {
    return new RunProfile("sample.yaml", text, List.of(), Set.of());
  }

  private static Plan plan(RunProfile profile) {
    return profile.plan(MemberNames.ours());
  }

  private static List<Scenario> searches(RunProfile profile) {
    RunProfile targeted = profile.with(Settings.SLO, Slo.parse("p50<1s"));
    return new CapacityPlanner(new Experiment.Capacity(Effort.QUICK, null, 500.0))
        .searches(plan(targeted), InFlightLimits.of(targeted), warning -> {})
        .plan()
        .scenarios();
  }

  private static List<Scenario> disturbedLoads(RunProfile profile) {
    Script script = Script.parse(List.of("kill-leader@5s"));
    return DisturbPlan.loads(new DisturbPlan(plan(profile), script, Map.of(), false).plan());
  }

  /** Adds nothing if the profile is refused. The list notices if it was accepted before. */
  private void add(String heading, Supplier<List<Scenario>> tests) {
    try {
      identities.put(heading, lines(tests.get()));
    } catch (IllegalArgumentException refused) {
      identities.remove(heading);
    }
  }

  private static Set<String> lines(List<Scenario> tests) {
    List<Scenario> rows =
        tests.stream()
            .flatMap(test -> Stream.concat(Stream.of(test), test.parts().stream()))
            .toList();
    RowLabels labels = RowLabels.ofAllKeys();
    ResultSamples result = new ResultSamples();
    List<String> lines = new ArrayList<>();
    for (Scenario row : rows) {
      result.row(row, List.of());
      lines.add(row.id() + " | " + labels.of(row));
    }
    // the hash covers the fingerprint of each row
    lines.add("fingerprint " + Fingerprint.of(result.build()).items().get("workload"));
    return new LinkedHashSet<>(lines);
  }
}
