package org.etcdbench.report.view.detail;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.Omission;
import org.etcdbench.report.compare.ParameterKeys;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.compare.SideNames;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.Texts;

/** Names the tests that a comparison leaves out, by reason. */
public final class OmissionView {
  /** A summary names this many tests for each reason. */
  private static final int MAX_NAMED = 4;

  private final Comparison comparison;
  private final List<BenchResult> results;
  private final List<Omission> omissions;
  private final List<String> resultNames;
  private final List<RowWords> words;

  public OmissionView(Comparison comparison, List<BenchResult> results) {
    this.comparison = comparison;
    this.results = List.copyOf(results);
    this.omissions = Omission.of(comparison, results);
    this.resultNames = SideNames.of(results);
    this.words = results.stream().map(result -> RowWords.of(result.scenarios(), Set.of())).toList();
  }

  /** Whether unknown keys keep any test from being compared. */
  public boolean ambiguous() {
    return omissions.stream().anyMatch(one -> one.reason() == Omission.Reason.AMBIGUOUS);
  }

  /** One paragraph for each reason, with all of its tests. */
  public List<String> paragraphs() {
    return paragraphs(Integer.MAX_VALUE);
  }

  /** One paragraph for each reason, with the first of its tests. */
  public Document summary() {
    return Document.of("", paragraphs(MAX_NAMED).stream().<Block>map(Block.Prose::new).toList());
  }

  private List<String> paragraphs(int maxNamed) {
    List<String> paragraphs =
        new ArrayList<>(
            Groups.map(
                omissions,
                this::heading,
                (heading, some) -> heading + " " + Texts.firstOf(names(some), maxNamed)));
    otherKeys().ifPresent(paragraphs::add);
    return paragraphs;
  }

  /** A list of all tests for each reason. */
  public List<Block> full() {
    List<Block> blocks =
        new ArrayList<>(
            Groups.map(
                omissions,
                this::heading,
                (heading, some) ->
                    new Block.Group(heading, List.of(new Block.Items(names(some))))));
    otherKeys().map(Block.Prose::new).ifPresent(blocks::add);
    return blocks;
  }

  private List<String> names(List<Omission> some) {
    return some.stream().map(one -> words.get(one.source()).of(one.row())).toList();
  }

  private String heading(Omission omission) {
    String key = comparison.key().label();
    String result = resultNames.get(omission.source());
    boolean several = results.size() > 1;
    if (several
        && comparison.key() instanceof ComparedKey.OfResult
        && omission.reason() == Omission.Reason.NO_COUNTERPART) {
      return "Not compared (only " + SideNames.within(result) + "):";
    }
    String reason =
        switch (omission.reason()) {
          case NO_VALUE -> "no value for " + key;
          case UNKNOWN_VALUE -> key + " is unknown; set it with import -p";
          case AMBIGUOUS ->
              "several tests could match; set "
                  + omission.keys().stream()
                      .map(ScenarioKey::label)
                      .collect(Collectors.joining(" and "))
                  + " with import -p";
          case NO_COUNTERPART -> "no other test differs only in " + key;
        };
    return "Not compared" + (several ? " from " + result : "") + " (" + reason + "):";
  }

  /** If nothing in a single result is compared, names the keys that would compare something. */
  private Optional<String> otherKeys() {
    if (results.size() > 1 || !comparison.shared().groups().isEmpty()) {
      return Optional.empty();
    }
    List<ComparedKey> parameters = ParameterKeys.of(results);
    String options =
        Stream.concat(
                parameters.stream(),
                Stream.of(ScenarioKey.values())
                    .filter(key -> key != ScenarioKey.VARIANT || parameters.isEmpty())
                    .map(ComparedKey.OfScenario::new))
            .filter(key -> !comparison.key().equals(key))
            .filter(key -> !Comparison.by(key, results).shared().groups().isEmpty())
            .map(key -> "--by " + key.label())
            .collect(Collectors.joining(" or "));
    return options.isEmpty()
        ? Optional.empty()
        : Optional.of("To compare tests of this result, use " + options + ".");
  }

  /** Whether any two tests of the result differ only in the key. */
  public static boolean compares(ScenarioKey key, BenchResult result) {
    return Groups.differ(result.scenarios(), row -> row.key(key))
        && !Comparison.by(key, result).shared().groups().isEmpty();
  }
}
