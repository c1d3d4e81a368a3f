package org.etcdbench.imports;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.etcdbench.report.util.Printable;

/**
 * The meanings that the user gives to headings and cells. A meaning is a heading or a cell that the
 * importer knows, so it can express whatever a table can. Immutable.
 */
final class Meanings {
  static final Meanings NONE = new Meanings(Map.of());

  private static final String IGNORE = "ignore";

  /** The roles that a heading does not have without the user, or without its cells. */
  private static final Map<String, Column> OWN_ROLES =
      Map.of(IGNORE, Column.Plain.IGNORED, "run", Column.Plain.RUN);

  private static final Pattern SPACES = Pattern.compile("\\s+");

  private record Entry(String word, String meaning) {}

  private final Map<String, Entry> byKey;

  private Meanings(Map<String, Entry> byKey) {
    this.byKey = byKey;
  }

  /**
   * Parses {@code word=meaning} assignments. A word may contain equals signs.
   *
   * @throws IllegalArgumentException if one is invalid, or contradicts another
   */
  static Meanings parse(List<String> assignments) {
    Map<String, Entry> byKey = new LinkedHashMap<>();
    for (String assignment : assignments) {
      Entry entry = entry(assignment);
      Entry earlier = byKey.putIfAbsent(key(entry.word()), entry);
      if (earlier != null && !earlier.meaning().equalsIgnoreCase(entry.meaning())) {
        throw new IllegalArgumentException(
            "'"
                + entry.word()
                + "' has two meanings, "
                + earlier.meaning()
                + " and "
                + entry.meaning()
                + "; remove one of them");
      }
    }
    return new Meanings(byKey);
  }

  private static Entry entry(String assignment) {
    int at = assignment.lastIndexOf('=');
    String word = assignment.substring(0, Math.max(0, at));
    String meaning = assignment.substring(at + 1).strip();
    if (key(word).isEmpty() || meaning.isEmpty()) {
      throw new IllegalArgumentException(
          "must be WORD=MEANING, as in Threads=clients, got: '" + assignment + "'");
    }
    if (asRole(meaning).isEmpty() && asLabeledFigure(meaning).isEmpty() && !isValue(meaning)) {
      throw new IllegalArgumentException(
          "unknown meaning '"
              + meaning
              + "' for '"
              + word
              + "'; use a role such as operation, clients, qps, latency_p99_ms, variant or ignore for a heading, and a value such as put or leader for a cell; --help lists all meanings");
    }
    return new Entry(word, meaning);
  }

  /** Words match regardless of their case, spaces and markup. */
  static String key(String word) {
    return SPACES.matcher(CellText.heading(typable(word))).replaceAll("");
  }

  /** The word on one line, without the characters that a terminal would not show. */
  static String typable(String word) {
    return SPACES.matcher(Printable.UNSAFE.matcher(word).replaceAll(" ")).replaceAll(" ").strip();
  }

  private static Optional<Column> asRole(String meaning) {
    return Optional.of(
            OWN_ROLES.getOrDefault(meaning.toLowerCase(Locale.ROOT), Headings.of(meaning)))
        .filter(column -> column != Column.Plain.UNREAD);
  }

  /** Parses a figure of one variant, as in {@code old:qps}. */
  private static Optional<LabeledFigure> asLabeledFigure(String meaning) {
    int at = meaning.lastIndexOf(':');
    return at < 1
        ? Optional.empty()
        : Optional.of(
                new LabeledFigure(meaning.substring(at + 1), meaning.substring(0, at).strip()))
            .filter(figure -> figure.column() instanceof Column.Figure);
  }

  private static boolean isValue(String meaning) {
    return CellText.isEmpty(meaning)
        || Numeral.of(meaning).isPresent()
        || Synonyms.targetOf(meaning).isPresent()
        || !Description.ofCell(meaning).keys().isEmpty();
  }

  private Optional<String> of(String word) {
    return byKey.isEmpty()
        ? Optional.empty()
        : Optional.ofNullable(byKey.get(key(word))).map(Entry::meaning);
  }

  /** Whether the user gave the word any meaning. */
  boolean has(String word) {
    return of(word).isPresent();
  }

  /** The role that the user gave a heading. */
  Optional<Column> role(String heading) {
    return labeledFigure(heading).isPresent()
        ? Optional.empty()
        : of(heading).flatMap(Meanings::asRole);
  }

  /** The role that the user gave a heading, or else the one that its words name. */
  Column column(String heading) {
    return role(heading).orElseGet(() -> Headings.of(heading));
  }

  /** The figure and the variant that the user gave a heading. */
  Optional<LabeledFigure> labeledFigure(String heading) {
    return of(heading).flatMap(Meanings::asLabeledFigure);
  }

  /** Whether the user said that a heading stands above measurements. */
  boolean namesFigure(String heading) {
    return labeledFigure(heading).isPresent()
        || role(heading).filter(Column.Figure.class::isInstance).isPresent();
  }

  /** The text that the user gave in place of a cell. */
  Optional<String> value(String cell) {
    return of(cell).filter(Meanings::isValue);
  }

  /** Whether the user excluded the rows that have this cell. */
  boolean ignores(String cell) {
    return of(cell).filter(IGNORE::equalsIgnoreCase).isPresent();
  }

  /** The word as the user wrote it, so that a new meaning can replace the earlier one. */
  UnknownWord spelled(UnknownWord word) {
    Entry entry = byKey.get(key(word.text()));
    return entry == null ? word : new UnknownWord(entry.word(), word.kind());
  }

  /**
   * Checks that every meaning took effect, since a mistyped word would leave rows misread.
   *
   * @param applied the headings and cells that were read with the user's meaning
   * @throws ImportException for the first meaning that did not
   */
  void requireApplied(Set<String> applied) throws ImportException {
    Set<String> keys = applied.stream().map(Meanings::key).collect(Collectors.toSet());
    for (Entry entry : byKey.values()) {
      if (!keys.contains(key(entry.word()))) {
        throw new ImportException(
            "--as " + entry.word() + "=" + entry.meaning(),
            "no Markdown or CSV table has the "
                + kind(entry.meaning())
                + " '"
                + entry.word()
                + "'; a heading takes a role such as clients, and a cell takes a value such as put");
      }
    }
  }

  private static String kind(String meaning) {
    if (meaning.equalsIgnoreCase(IGNORE)) {
      return "heading or cell";
    }
    return isValue(meaning) && asLabeledFigure(meaning).isEmpty() ? "cell" : "heading";
  }
}
