package org.etcdbench.imports;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.etcdbench.core.scenario.ScenarioKey;

/** Collects warnings and metadata while parsing one file. Not thread-safe. */
final class Notes {
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Set<String> unread = new LinkedHashSet<>();
  private final Set<String> treated = new HashSet<>();
  private final Set<UnknownWord> unknownWords = new LinkedHashSet<>();
  private final Set<UnknownWord> unreadColumns = new LinkedHashSet<>();
  private final Set<StatedSize> sizes = new LinkedHashSet<>();
  private final Set<String> applied = new HashSet<>();
  private final BitSet readLines = new BitSet();
  private final BitSet unquotableLines = new BitSet();
  private final List<TableReading> readings = new ArrayList<>();
  private final Set<String> etcdVersions = new LinkedHashSet<>();
  private final Map<ScenarioKey, Integer> contradicted = new EnumMap<>(ScenarioKey.class);

  void warn(String sentence) {
    warnings.add(sentence);
  }

  void warnOfRowWithoutHeader(String file, int line) {
    read(line);
    warn(file + ", line " + line + ": row skipped because there is no header row above it");
  }

  /** Records that a reader knows what a line says; see {@link UnreadThroughputs}. */
  void read(int line) {
    readLines.set(line);
  }

  boolean wasRead(int line) {
    return readLines.get(line);
  }

  /** Records the lines that no label or message may repeat; see {@link ShellSession}. */
  void unquotable(BitSet lines) {
    unquotableLines.or(lines);
  }

  boolean mayQuote(int line) {
    return !unquotableLines.get(line);
  }

  static UnknownWord heading(String text) {
    return new UnknownWord(Meanings.typable(text), UnknownWord.Kind.HEADING);
  }

  static UnknownWord cell(String text) {
    return new UnknownWord(Meanings.typable(text), UnknownWord.Kind.CELL);
  }

  /** Warns about what was done with unrecognized columns, once for all tables that have them. */
  void unread(String place, String treatment, List<String> headings) {
    unread.addAll(headings);
    String sentence = treatment + ": " + String.join(", ", headings);
    if (!headings.isEmpty() && treated.add(sentence)) {
      warn(place + ": " + sentence);
    }
  }

  /** Records a word whose meaning the user may want to give. */
  void unknown(UnknownWord word) {
    unknownWords.add(word);
  }

  /** Records an unknown heading in a table of results. Its column may hold what the rows lack. */
  void unreadColumn(UnknownWord heading) {
    unreadColumns.add(heading);
    unknown(heading);
  }

  List<UnknownWord> unreadColumns() {
    return List.copyOf(unreadColumns);
  }

  /** Records that rows took their cluster size from a title or a name. */
  void size(StatedSize size) {
    sizes.add(size);
  }

  List<StatedSize> sizes() {
    return List.copyOf(sizes);
  }

  List<UnknownWord> unknownWords() {
    return List.copyOf(unknownWords);
  }

  /** Records that a heading or a cell was read with the user's meaning. */
  void applied(String word) {
    applied.add(word);
  }

  Set<String> applied() {
    return Set.copyOf(applied);
  }

  void reading(TableReading reading) {
    readings.add(reading);
  }

  List<TableReading> readings() {
    return List.copyOf(readings);
  }

  /** Returns a message suffix that lists the unrecognized columns, if any. */
  String unread() {
    return unread.isEmpty() ? "" : "; unrecognized columns: " + String.join(", ", unread);
  }

  void etcdVersion(String version) {
    etcdVersions.add(version);
  }

  /** Records that a row's value differs from the user's default. */
  void contradicts(ScenarioKey key) {
    contradicted.merge(key, 1, Integer::sum);
  }

  List<String> etcdVersions() {
    return List.copyOf(etcdVersions);
  }

  List<String> warnings() {
    List<String> all = new ArrayList<>(warnings);
    contradicted.forEach(
        (key, rows) ->
            all.add(
                "-p "
                    + key.label()
                    + " does not override "
                    + rows
                    + (rows == 1 ? " row that has" : " rows that have")
                    + " a different value"));
    return all;
  }
}
