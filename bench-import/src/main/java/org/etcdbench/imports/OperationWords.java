package org.etcdbench.imports;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;

/** Finds the operations that free text names, such as the name of a test. */
final class OperationWords {
  /**
   * The names of other operations are too often ordinary words, as in Count or History, or name a
   * background load, as Watch does.
   */
  private static final Set<Operation> COMMON =
      EnumSet.of(Operation.PUT, Operation.RANGE, Operation.TXN, Operation.LIST, Operation.DELETE);

  /** These are called requests and calls, which says nothing about a test. */
  private static final Set<Operation> UNSPECIFIC = EnumSet.of(Operation.MIX, Operation.CALL);

  private static final Pattern WORD = Pattern.compile("\\p{IsLatin}{3,}+|[写读]");

  /** Most cells are numbers with at most a unit, which need not be searched for a phrase. */
  private static final Pattern LETTERS = Pattern.compile("\\p{L}{3}|\\p{IsHan}");

  /**
   * The parts of a title in which such a word describes the circumstances, or no request at all.
   */
  private static final Pattern NOT_MEASURED =
      Pattern.compile(
          "(?i)\\b(?:(?:with|without|while|during|under|after|before|beside|background)\\b(?:(?! [-\u2013\u2014] )[^,:;()])*+"
              + "|(?:read|write)[ -](?:ahead|back|through|barrier|buffer|cache|index|replica|heavy|up\\b)"
              + "|(?:key|value|size|client|member|node)s? (?:range|list)|(?:list|range) of|(?:i|we|you|to|please) (?:get|put|read|list))");

  private OperationWords() {}

  /** The operation of a cell that is a known phrase, such as {@code put, 8 clients}. */
  static Optional<Operation> stated(String cell) {
    if (!LETTERS.matcher(cell).find()) {
      return Optional.empty();
    }
    return Optional.ofNullable(Description.ofCell(cell).keys().get(ScenarioKey.OPERATION))
        .flatMap(Synonyms::operationOf)
        .filter(operation -> !UNSPECIFIC.contains(operation));
  }

  /** The common operations among the words of any text, such as {@code RandomRead 4 KB}. */
  static Set<Operation> mentioned(String text) {
    return words(text)
        .flatMap(word -> Synonyms.operationOf(word).stream())
        .filter(COMMON::contains)
        .collect(Collectors.toCollection(() -> EnumSet.noneOf(Operation.class)));
  }

  /** The operations that a title names as measured: writes in {@code Writes during a list}. */
  static Set<Operation> measured(String title) {
    return mentioned(NOT_MEASURED.matcher(title).replaceAll(" "));
  }

  /** Whether none of these names fits the actual operation. */
  static boolean exclude(Set<Operation> names, Operation actual) {
    return names.stream().noneMatch(name -> mayCall(actual, name));
  }

  /** The stated operation of a cell, or else the mentioned ones. */
  static Set<Operation> named(String cell) {
    return stated(cell).map(Set::of).orElseGet(() -> mentioned(cell));
  }

  /** The consistency among the words of a text; empty unless there is exactly one. */
  static Optional<Consistency> consistency(String text) {
    List<Consistency> all =
        words(text).flatMap(word -> Synonyms.consistencyOf(word).stream()).distinct().toList();
    return all.size() == 1 ? Optional.of(all.get(0)) : Optional.empty();
  }

  private static Stream<String> words(String text) {
    return WORD.matcher(CellText.heading(text)).results().map(MatchResult::group);
  }

  static boolean isCommon(Operation operation) {
    return COMMON.contains(operation);
  }

  /** Whether a text may call the actual operation by that name, as it may call a list a read. */
  static boolean mayCall(Operation actual, Operation name) {
    return actual == name
        || actual == Operation.MIX
        || switch (name) {
          case PUT -> actual.writes();
          case RANGE -> actual.hasConsistency();
          case LIST -> actual.hasLimit();
          case TXN -> actual.method().equals(name.method());
          default -> false;
        };
  }
}
