package org.etcdbench.cli.benchmark;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.etcdbench.core.scenario.setting.Setting;
import org.etcdbench.report.write.JsonText;

/** Writes the profile that runs a command's tests. */
final class ProfileWriter {
  private ProfileWriter() {}

  /**
   * Returns the YAML text.
   *
   * @param tests the scenario keys of each test, with their values in YAML
   */
  static String write(String name, Setup setup, List<Map<Setting<?>, Object>> tests) {
    StringBuilder text = new StringBuilder("name: " + name + "\nruns: " + setup.runs() + "\n");
    if (setup.existing()) {
      text.append("stop-if: ")
          .append(setup.stopIf().stream().map(JsonText::quoted).toList())
          .append('\n');
    } else {
      text.append("members: ").append(setup.members()).append('\n');
    }
    text.append("generator-warmup: steady\n");
    // a comparison uses the method of profiles/quick.yaml, where --runs also replaces size-runs
    if (setup.compares() && setup.askedRuns().isEmpty()) {
      text.append("size-runs: { headline: " + setup.runs() + ", others: " + setup.runs() + " }\n");
    }
    text.append(
        setup.compares()
            ? "fresh-members: repetition\nwarmup: { iterations: 1, time: 400ms }\n"
            : "warmup: { iterations: 0 }\n");
    text.append("iteration-limit: 7h\nscenarios:\n");
    for (Map<Setting<?>, Object> test : tests) {
      text.append(
          test.entrySet().stream()
              .map(
                  entry ->
                      entry.getKey().key()
                          + (entry.getValue().toString().startsWith("\n") ? ":" : ": ")
                          + entry.getValue())
              .collect(Collectors.joining("\n    ", "  - ", "\n")));
    }
    return text.toString();
  }
}
