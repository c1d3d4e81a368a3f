package org.etcdbench.cli.results;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.cli.options.ResultFolder;
import org.etcdbench.core.profile.MemberNames;
import org.etcdbench.core.profile.ProfileException;
import org.etcdbench.core.profile.Profiles;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.result.store.LatestLink;
import org.etcdbench.core.scenario.ClosedLoad;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.util.BuiltInProfiles;
import org.etcdbench.core.util.ShellWords;
import org.etcdbench.report.summary.HeadlineChange;
import org.etcdbench.report.summary.Summary;

/** Suggests the commands that show whether the cluster size explains an imported change. */
public final class SizeAdvice {
  private final ScenarioResult writes;
  private final List<Integer> sizes;

  private SizeAdvice(ScenarioResult writes, List<Integer> sizes) {
    this.writes = writes;
    this.sizes = sizes;
  }

  /**
   * Returns the advice; empty unless the summary compares sizes by writes under a closed load.
   *
   * @param directory where the imported result is
   */
  public static List<String> lines(
      BenchResult imported, Summary summary, Path directory, String program) {
    if (summary.key().ofScenario().filter(ScenarioKey.MEMBERS::equals).isEmpty()) {
      return List.of();
    }
    return summary.headline().changes().stream()
        .filter(change -> change.scenario().operation() == Operation.PUT)
        .filter(change -> change.scenario().load() instanceof ClosedLoad)
        .flatMap(change -> of(change, imported).stream())
        .findFirst()
        .map(advice -> advice.lines(directory, ShellWords.quoted(program)))
        .orElse(List.of());
  }

  private static Optional<SizeAdvice> of(HeadlineChange change, BenchResult imported) {
    List<Integer> sizes =
        List.of(Integer.valueOf(change.base().value()), change.scenario().members());
    return imported.scenarios().stream()
        .filter(row -> row.scenario().equals(change.scenario()) && row.verdict().valid())
        .findFirst()
        .map(row -> new SizeAdvice(row, sizes));
  }

  private List<String> lines(Path directory, String program) {
    String compare =
        program
            + " compare "
            + ShellWords.quoted(directory.toString())
            + " "
            + Path.of(ResultFolder.DEFAULT, LatestLink.NAME);
    return List.of(
        "",
        "To see whether the member count explains this, measure equal members here:",
        "  " + program + " run " + arguments("quick"),
        "  " + compare,
        "To see what slow disks on the added members do, run this and compare again:",
        "  " + program + " run " + arguments("slow-members") + syncDelay());
  }

  /** The profile, with the settings that give it a counterpart of the imported test. */
  private String arguments(String profile) {
    List<Scenario> puts =
        tests(profile).stream().filter(test -> test.operation() == Operation.PUT).toList();
    List<String> words = new ArrayList<>(List.of(profile));
    if (!puts.stream().map(Scenario::members).distinct().sorted().toList().equals(sizes)) {
      words.add("--members " + sizes.get(0) + "," + sizes.get(1));
    }
    if (lacks(puts, ScenarioKey.TARGET) || writes.key(ScenarioKey.TARGET).isEmpty()) {
      words.add("-p target=" + writes.key(ScenarioKey.TARGET).orElse("all"));
    }
    if (lacks(puts, ScenarioKey.CONNS, ScenarioKey.CLIENTS) || writes.clients().isEmpty()) {
      int clients = writes.clients().orElse(writes.scenario().load().conns());
      words.add("-p load=" + writes.key(ScenarioKey.CONNS).orElse("" + clients) + "/" + clients);
    }
    for (ScenarioKey key : List.of(ScenarioKey.KEY_SIZE, ScenarioKey.VALUE_SIZE)) {
      if (lacks(puts, key)) {
        words.add("-p " + key.label().replace('_', '-') + "=" + writes.key(key).orElseThrow());
      }
    }
    return String.join(" ", words);
  }

  /** Whether no test has the imported test's known values of these keys. */
  private boolean lacks(List<Scenario> tests, ScenarioKey... keys) {
    return tests.stream()
        .noneMatch(
            test ->
                Stream.of(keys)
                    .allMatch(
                        key -> writes.key(key).isEmpty() || writes.key(key).equals(key.of(test))));
  }

  /** The delays of {@code slow-members}, moved to the added members. */
  private String syncDelay() {
    return sizes.equals(List.of(3, 7))
        ? ""
        : " -p sync-delay=2ms,m" + (sizes.get(0) + 1) + "-m" + sizes.get(1) + "=28ms";
  }

  private static List<Scenario> tests(String profile) {
    try {
      String text = BuiltInProfiles.text(profile).orElseThrow();
      return Profiles.parse(profile, text, List.of(), MemberNames.ours()).scenarios();
    } catch (ProfileException e) {
      throw new IllegalStateException("the built-in profile " + profile + " is not valid", e);
    }
  }
}
