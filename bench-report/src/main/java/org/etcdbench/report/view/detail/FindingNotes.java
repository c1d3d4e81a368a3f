package org.etcdbench.report.view.detail;

import com.google.common.base.Suppliers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.ScenarioResult;
import org.etcdbench.core.scenario.Scenario;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.util.Groups;

/** Lists each finding of a result once, with the tests that it applies to. */
public final class FindingNotes {
  /**
   * Notes that recur in many tests and differ only in their figures. One example represents them.
   */
  private static final Set<Finding.Code> RECURRING =
      Set.of(
          Finding.Code.MEMBERS_SHARED_CPU,
          Finding.Code.CPU_THROTTLED,
          Finding.Code.CLUSTERS_INTERFERED,
          Finding.Code.GENERATOR_PAUSED,
          Finding.Code.GENERATOR_COMPILING,
          Finding.Code.GENERATOR_OVERHEAD,
          Finding.Code.SENT_LATE,
          Finding.Code.WAITED_FOR_SLOTS,
          Finding.Code.SLOW_APPLY,
          Finding.Code.MEMBER_STALLED,
          Finding.Code.CLIENTS_IDLE);

  private final BenchResult result;
  private final RowWords words;
  private final Supplier<ScopeNames> scopeNames;
  private final Map<Finding, List<ScenarioResult>> rowsByFinding = new LinkedHashMap<>();

  public FindingNotes(BenchResult result) {
    this.result = result;
    this.words = RowWords.of(result.scenarios(), Set.of());
    this.scopeNames = Suppliers.memoize(() -> new ScopeNames(result.scenarios(), words));
    for (ScenarioResult row : result.scenarios()) {
      Stream.concat(row.verdict().findings().stream(), ofRuns(row).stream())
          .distinct()
          .forEach(
              finding -> rowsByFinding.computeIfAbsent(finding, key -> new ArrayList<>()).add(row));
    }
  }

  /** The findings, preceded by a warning if the result is incomplete. */
  List<Block> blocks() {
    List<Block> blocks = new ArrayList<>(findings());
    partial(result, "").ifPresent(note -> blocks.add(0, new Block.Notes(List.of(note))));
    return blocks;
  }

  /** The merged findings, invalidating ones first. The page also lists them unmerged. */
  public List<Block> findings() {
    List<Finding> all =
        rowsByFinding.keySet().stream()
            .sorted(Comparator.comparing((Finding finding) -> !finding.invalidates()))
            .toList();
    Map<Object, List<Finding>> merged =
        Groups.by(all, finding -> RECURRING.contains(finding.code()) ? finding.code() : finding);
    Block notes = list(merged.values().stream().map(this::note).toList());
    if (merged.size() == all.size()) {
      return List.of(notes);
    }
    Block unmerged = list(all.stream().map(finding -> note(List.of(finding))).toList());
    return List.of(
        notes,
        new Block.Graphic(
            () -> List.of(new Block.Folded("Findings of each test", List.of(unmerged))),
            List.of(new Block.Prose("The HTML report has the figures of each similar finding."))));
  }

  /** Lists the notes, or states that there are none. */
  public static Block list(List<Block.Note> notes) {
    return notes.isEmpty() ? new Block.Prose("No findings.") : new Block.Notes(notes);
  }

  /** Creates the note for a finding. An empty scope means all tests. */
  public static Block.Note note(boolean invalidates, String code, String text, String scope) {
    return invalidates
        ? new Block.Note(Tone.BAD, "INVALID", code, text, scope)
        : new Block.Note(Tone.WARN, "NOTE", code, text, scope);
  }

  private Block.Note note(List<Finding> similar) {
    Finding first = similar.get(0);
    return note(first.invalidates(), first.code().name(), message(first), scope(similar));
  }

  private String scope(List<Finding> similar) {
    Finding first = similar.get(0);
    if (first.invalidates()) {
      return rows(first).map(row -> nameWithRuns(row, first)).collect(Collectors.joining("; "));
    }
    Set<Scenario> affected =
        similar.stream()
            .flatMap(this::rows)
            .map(ScenarioResult::scenario)
            .collect(Collectors.toSet());
    boolean all = affected.size() == result.scenarios().size();
    if (similar.size() == 1) {
      return all ? "" : tests(affected);
    }
    String example = words.of(rows(first).findFirst().orElseThrow());
    if (affected.size() == 1) {
      return example + "; " + Units.count(similar.size() - 1L, "similar finding");
    }
    return "example from " + example + "; applies to " + (all ? "all tests" : tests(affected));
  }

  /** Names the affected tests, or the exceptions if there are fewer of those. */
  private String tests(Set<Scenario> affected) {
    ScopeNames all = scopeNames.get();
    List<String> named = all.of(affected);
    // there are at least as many exceptions as tests without an affected row
    if (all.tests() >= 2 * named.size()) {
      return String.join("; ", named);
    }
    List<String> exceptions = all.except(affected);
    return exceptions.size() < named.size()
        ? "all tests except " + String.join("; ", exceptions)
        : String.join("; ", named);
  }

  private Stream<ScenarioResult> rows(Finding finding) {
    return rowsByFinding.getOrDefault(finding, List.of()).stream();
  }

  private String nameWithRuns(ScenarioResult row, Finding finding) {
    return row.runs().stream()
        .filter(run -> run.findings().contains(finding))
        .map(run -> ", run " + run.run())
        .collect(Collectors.joining("", words.of(row), ""));
  }

  /** The distinct findings of a row's individual runs. */
  public static Set<Finding> ofRuns(ScenarioResult row) {
    Set<Finding> findings = new LinkedHashSet<>();
    row.runs().forEach(run -> findings.addAll(run.findings()));
    return findings;
  }

  /** A finding's message on one line. */
  public static String message(Finding finding) {
    return finding.message().replaceAll("\\s+", " ").strip();
  }

  public static Optional<Block.Note> partial(BenchResult result, String scope) {
    return whyIncomplete(result).map(why -> new Block.Note(Tone.WARN, "PARTIAL", "", why, scope));
  }

  /** States how much was measured and why the benchmark stopped; empty for a complete result. */
  public static Optional<String> whyIncomplete(BenchResult result) {
    String reason =
        switch (result.status()) {
          case COMPLETE -> "";
          case PARTIAL -> "the benchmark was still running or was killed";
          case INTERRUPTED -> "the benchmark was interrupted";
          case FAILED -> "the benchmark failed";
        };
    if (reason.isEmpty()) {
      return Optional.empty();
    }
    List<ScenarioResult> measured =
        result.scenarios().stream().filter(ScenarioResult::measuredAnything).toList();
    int runs = measured.stream().mapToInt(ScenarioResult::runCount).sum();
    return Optional.of(
        Units.count(runs, "run")
            + " of "
            + Units.count(measured.size(), "scenario")
            + " measured, fewer than requested: "
            + reason
            + ".");
  }
}
