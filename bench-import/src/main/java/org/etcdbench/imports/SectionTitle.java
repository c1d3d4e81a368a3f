package org.etcdbench.imports;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;

/**
 * A title above a table or above the output of a tool.
 *
 * @param operations those that it names as measured, in any words
 */
record SectionTitle(int line, String text, Description description, Set<Operation> operations) {
  /** Reads a title for its operations and its settings. */
  static SectionTitle of(int line, String text) {
    Description read = Description.ofTitle(text);
    return new SectionTitle(
        line,
        text,
        new Description(read.keys(), OutputTitles.withoutRepetition(read.rest())),
        Optional.ofNullable(read.keys().get(ScenarioKey.OPERATION))
            .flatMap(Synonyms::operationOf)
            .map(Set::of)
            .orElseGet(() -> OperationWords.measured(text)));
  }

  /** Reads only the operations, because a long text may mention unrelated settings. */
  static SectionTitle ofProse(int line, String text) {
    return new SectionTitle(
        line, text, new Description(Map.of(), ""), OperationWords.measured(text));
  }

  /** A text that is too weak to name an operation, but may contradict the user's. */
  static SectionTitle ofRemark(int line, String text) {
    return new SectionTitle(line, text, new Description(Map.of(), ""), Set.of());
  }

  /** The first of these titles that names an operation. It overrules the others. */
  static Optional<SectionTitle> ofOperation(List<SectionTitle> nearestFirst) {
    return nearestFirst.stream().filter(title -> !title.operations().isEmpty()).findFirst();
  }
}
