package org.etcdbench.imports;

import com.google.common.base.Ascii;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.etcdbench.core.access.Secrets;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;

/**
 * Fills in the keys that rows lack from the text above them, and reports each assumption. Every
 * format passes through {@link #complete}. Not thread-safe.
 */
final class ContextKeys {
  private final String file;
  private final GivenKeys given;
  private final Notes notes;

  /** The settings that each line has given to rows since the last report. */
  private final SetMultimap<Integer, String> taken = LinkedHashMultimap.create();

  /** All rows of a table have the same titles. */
  private final Map<String, Set<Operation>> mentionsByText = new HashMap<>();

  ContextKeys(String file, GivenKeys given, Notes notes) {
    this.file = file;
    this.given = given;
    this.notes = notes;
  }

  /**
   * Applies the titles of the rows, before the user's defaults.
   *
   * @throws ImportException if a title contradicts the user's operation
   */
  void complete(List<RowDraft> rows) throws ImportException {
    for (RowDraft row : rows) {
      fromTitles(row);
      if (row.known(ScenarioKey.OPERATION).isPresent()) {
        continue;
      }
      Optional<SectionTitle> title = SectionTitle.ofOperation(row.titles());
      if (title.isPresent()) {
        fromWords(row, title.get());
        // only a read takes a consistency
        fromTitles(row);
      } else {
        given.operation().ifPresent(operation -> warnOfMentions(row, operation));
      }
    }
    report(rows.stream().anyMatch(row -> row.origin().isPresent()) ? "output" : "table");
  }

  /** Applies the settings that the row's titles state in known phrases. */
  void fromTitles(RowDraft row) {
    Optional<SectionTitle> naming = SectionTitle.ofOperation(row.titles());
    for (SectionTitle title : row.titles()) {
      Map<ScenarioKey, String> keys = new HashMap<>(title.description().keys());
      if (keys.containsKey(ScenarioKey.OPERATION)
          && (!naming.equals(Optional.of(title)) || takesGiven(row, title))) {
        keys.remove(ScenarioKey.OPERATION);
      }
      fill(row, title.line(), keys);
    }
  }

  /** Sets the user's operation if the title agrees with it. A title says Reads for lists too. */
  private boolean takesGiven(RowDraft row, SectionTitle title) {
    Optional<Operation> agreeing =
        given
            .operation()
            .filter(operation -> !OperationWords.exclude(title.operations(), operation));
    if (row.known(ScenarioKey.OPERATION).isEmpty()) {
      agreeing.ifPresent(
          operation -> row.scenario().fill(ScenarioKey.OPERATION, operation.label()));
    }
    return agreeing.isPresent();
  }

  /** Takes the operation from a title such as {@code Read 1M keys}, which may have been misread. */
  private void fromWords(RowDraft row, SectionTitle title) throws ImportException {
    Operation first = title.operations().iterator().next();
    boolean readable =
        title.operations().size() == 1 && Description.isOperationInTitles(first.label());
    Optional<Operation> operation = given.operation();
    if (operation.isPresent() && OperationWords.exclude(title.operations(), operation.get())) {
      throw new ImportException(
          place(title.line()),
          "%s names another operation than -p operation=%s; %s, or reword the title if it describes something else"
              .formatted(
                  notes.mayQuote(title.line()) ? "the title " + quoted(title.text()) : "this line",
                  operation.get().label(),
                  readable
                      ? "omit that option to take the operations from the titles"
                      : "import that section separately with -p operation=" + first.label()));
    }
    if (row.hasUnreadOperation()) {
      return;
    }
    if (!takesGiven(row, title) && readable) {
      fill(row, title.line(), Map.of(ScenarioKey.OPERATION, first.label()));
    }
    OperationWords.consistency(title.text())
        .ifPresent(read -> fill(row, title.line(), Map.of(ScenarioKey.CONSISTENCY, read.label())));
  }

  /**
   * A file's name, a sentence, or a title such as {@code With background reads} is too weak for a
   * refusal.
   */
  private void warnOfMentions(RowDraft row, Operation operation) {
    Stream.concat(
            row.titles().stream(),
            Stream.of(SectionTitle.ofRemark(0, file.substring(file.lastIndexOf('/') + 1))))
        .filter(title -> !mentions(title.text()).isEmpty())
        .findFirst()
        .filter(title -> OperationWords.exclude(mentions(title.text()), operation))
        .map(title -> notes.mayQuote(title.line()) ? quoted(title.text()) : "line " + title.line())
        .ifPresent(
            text ->
                notes.warn(
                    "%s: -p operation=%s applies, although %s names another operation"
                        .formatted(file, operation.label(), text)));
  }

  private static String quoted(String text) {
    return "'"
        + Ascii.truncate(
            Meanings.typable(Secrets.hiddenInLabel(text)), SectionTitles.MAX_CHARS, "...")
        + "'";
  }

  private Set<Operation> mentions(String text) {
    return mentionsByText.computeIfAbsent(text, OperationWords::mentioned);
  }

  /** Sets those keys of a line that the row lacks. */
  void fill(RowDraft row, int line, Map<ScenarioKey, String> keys) {
    ScenarioDraft scenario = row.scenario();
    new TreeMap<>(keys)
        .forEach(
            (key, value) -> {
              // Titles reads the size, and a blank cell may be merged with the one above it
              boolean open = key != ScenarioKey.MEMBERS && row.known(key).isEmpty();
              boolean rated =
                  key == ScenarioKey.CLIENTS && scenario.get(ScenarioKey.RATE).isPresent();
              if (open && !rated && scenario.fill(key, value) && scenario.get(key).isPresent()) {
                taken.put(line, key.label() + " " + value);
              }
            });
  }

  /** Warns of the settings that were filled in; {@code noun} names what received them. */
  void report(String noun) {
    taken
        .asMap()
        .forEach(
            (line, settings) ->
                notes.warn(
                    place(line)
                        + ": assuming that the "
                        + noun
                        + " below has "
                        + String.join(", ", settings)));
    taken.clear();
  }

  private String place(int line) {
    return file + ", line " + line;
  }
}
