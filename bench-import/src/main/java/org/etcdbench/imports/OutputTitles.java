package org.etcdbench.imports;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Tracks the titles that users put above the outputs of a tool, such as {@code ## Old build} or
 * {@code after defrag:}, and {@link EchoedSettings}. The parts of the file's path are the outermost
 * titles, with negative levels. Numbers of repetitions and timestamps are dropped, because they
 * name no difference between tests, and so are cluster sizes, which become a key. Not thread-safe.
 */
final class OutputTitles {
  private static final CharMatcher DECORATION = CharMatcher.anyOf("#=-*_>:：,/()[] \t");

  /** A heading, a comment, a decorated line, or a few words that name a state or a version. */
  private static final Pattern TITLE =
      Pattern.compile(
          "(?i)(?:#(?!!)|//|==|--\\s|---|\\*\\*).*|[\\p{L}\\p{N} .,'()-]+[:：]"
              + "|(?:before|after|old|new|with|without|baseline|etcd v?\\d|v\\d)[\\p{L}\\p{N} .,'()-]*");

  /** Unlike a log line or a command, prose has at most one colon, and no prompt or quotes. */
  private static final Pattern PROSE = Pattern.compile("[^:@$\"{|]*+[:：]?+[^:@$\"{|/]*+");

  private static final String DATE =
      "\\d{4}-?\\d\\d-?\\d\\d(?:[T _-]?\\d\\d[:-]?\\d\\d(?:[:-]?\\d\\d)?Z?)?";

  private static final Pattern TIMESTAMP =
      Pattern.compile(
          "(?:"
              + DATE
              + "|(?:\\d{1,4}[/.]\\d\\d?[/.]\\d{1,4} )?\\d\\d?:\\d\\d|\\d{1,4}/\\d\\d?/\\d{1,4})[\\d:.+Z]*");

  private static final Pattern REPETITION =
      Pattern.compile(
          "(?i)(?<![a-z])(?:run|repetition|repeat|rep|round|iteration|iter|attempt|trial|try|pass|test)"
              + "[ _#=-]{0,2}\\d+(?: ?(?:/|of) ?\\d+)?(?![.\\w])"
              + "|\\b(?:\\d+(?:st|nd|rd|th)|first|second|third|fourth|fifth) (?:run|round|attempt|try)"
              + "|第.{1,3}[次轮]|^\\d+[.)]?$"
              + "|"
              + DATE);

  /** The number in {@code put-2}, but not the one in {@code 3.5} or {@code v2}. */
  private static final Pattern FILE_NUMBER = Pattern.compile("(?<!\\d|\\d\\.|\\bv)\\d+$");

  private static final Pattern EXTENSION = Pattern.compile("\\.[A-Za-z]{1,8}$");

  /** A line such as {@code 3 nodes, SSD} does not replace a title such as {@code Before:}. */
  private static final int SIZE_LABEL_LEVEL = Titles.NO_HEADING + 1;

  private final Map<Integer, String> byLevel = new HashMap<>();
  private final Map<String, Integer> settingLevels = new HashMap<>();
  private final Set<Integer> unquotableLevels = new HashSet<>();
  private final Notes notes;
  private final Titles sizes = new Titles();
  private final SectionTitles sections = new SectionTitles();
  private int nextLine;

  /** The titles before this line belong to earlier outputs. */
  private int firstNewLine;

  OutputTitles(String file, Notes notes) {
    this.notes = notes;
    byLevel.putAll(ofPath(file));
  }

  /** The parts of a file's path as titles, by level. */
  static Map<Integer, String> ofPath(String file) {
    Map<Integer, String> byLevel = ofNumberedPath(file);
    byLevel.replaceAll((level, part) -> withoutNumber(withoutRepetition(part)));
    return byLevel;
  }

  /** Like {@link #ofPath}, but with the numbers and timestamps in the names. */
  static Map<Integer, String> ofNumberedPath(String file) {
    Map<Integer, String> byLevel = new HashMap<>();
    List<String> parts =
        Lists.reverse(Splitter.on('/').splitToList(EXTENSION.matcher(file).replaceFirst("")));
    for (int i = 0; i < parts.size(); i++) {
      byLevel.put(-1 - i, withoutSize(parts.get(i)));
    }
    return byLevel;
  }

  private static String withoutNumber(String name) {
    return DECORATION.trimFrom(FILE_NUMBER.matcher(name).replaceFirst(""));
  }

  private static String withoutSize(String title) {
    String rest = SizeWords.without(title);
    return rest.equals(title) ? title : CharMatcher.anyOf(" _,:.-").trimFrom(rest);
  }

  static boolean isTimestamp(String text) {
    return TIMESTAMP.matcher(text).matches();
  }

  static boolean isTitle(String line) {
    String text = line.strip();
    return !EchoedSettings.in(text).isEmpty()
        || (line.length() <= SectionTitles.MAX_CHARS
            && (TITLE.matcher(text).matches()
                || (PROSE.matcher(text).matches() && Titles.isSizeLabel(text))));
  }

  /** Takes a line that is neither a command nor a known part of the tool's output. */
  void take(String line, int number) {
    String text = line.strip();
    if (isSectionTitle(text)) {
      // each plain title replaces one, so that a series of subtitles keeps the title above it
      sections.endPlainTitleBefore(firstNewLine);
      sections.take(new TextTable.Line(number, text));
      nextLine = number + 1;
    } else if (!text.contains("etcdctl ")
        && PROSE.matcher(TIMESTAMP.matcher(text).replaceAll("")).matches()) {
      sections.takeRemark(new TextTable.Line(number, text));
    }
    if (!isTitle(text)) {
      if (PROSE.matcher(TIMESTAMP.matcher(text).replaceAll("")).matches()) {
        sizes.mention(text);
      }
      return;
    }
    Map<String, String> settings = EchoedSettings.in(text);
    String title = withoutRepetition(text);
    if (!settings.isEmpty()) {
      settings.forEach((name, value) -> takeSetting(name + "=" + value, name, number));
    } else if (!title.isEmpty()) {
      int level = TITLE.matcher(text).matches() ? Titles.level(text) : SIZE_LABEL_LEVEL;
      put(level, withoutSize(title), number);
      sizes.take(text);
    }
  }

  /** Each name has a level of its own, so a variant has only the settings that differ. */
  private void takeSetting(String setting, String name, int line) {
    if (SizeWords.in(setting).isEmpty()) {
      int next = SIZE_LABEL_LEVEL + 1 + settingLevels.size();
      put(settingLevels.computeIfAbsent(name, any -> next), setting, line);
    } else {
      sizes.take(setting);
    }
  }

  private void put(int level, String title, int line) {
    byLevel.put(level, title);
    if (notes.mayQuote(line)) {
      unquotableLevels.remove(level);
    } else {
      unquotableLevels.add(level);
    }
  }

  private static boolean isSectionTitle(String text) {
    if (text.contains("etcdctl ")) {
      return false;
    }
    return (isTitle(text) || text.startsWith("#"))
        ? !withoutRepetition(text).isEmpty()
        : PROSE.matcher(text).matches()
            && (SectionTitles.hasFlag(text) || !OperationWords.measured(text).isEmpty());
  }

  /** See {@link SectionTitles#contradicting}. */
  Optional<SectionTitle> contradicting(BenchmarkCall call, int line) {
    return sections.contradicting(call, line);
  }

  /** A title without its decoration, and without a number of a repetition or a timestamp. */
  static String withoutRepetition(String text) {
    String plain = CharMatcher.javaIsoControl().replaceFrom(text, ' ');
    String title = REPETITION.matcher(DECORATION.trimFrom(plain)).replaceAll("");
    String trimmed = DECORATION.trimFrom(title);
    return trimmed.lastIndexOf('(') > trimmed.lastIndexOf(')') ? trimmed + ")" : trimmed;
  }

  /** Records the origin of a row, with the current titles. */
  void describe(RowDraft row, Map<String, String> settings, boolean repeatable) {
    row.origin(new Origin(settings, byLevel, repeatable));
    row.unquotable(unquotableLevels);
    sizes.ofResults().ifPresent(row::titledSize);
    sizes.mentioned().ifPresent(row::mentionedSize);
    endOutput();
  }

  /** Records that the titles so far have had their output. */
  void endOutput() {
    firstNewLine = nextLine;
  }

  /** Describes an output whose settings are unknown, so that its titles supply them. */
  void describeWithoutSettings(RowDraft row) {
    describe(row, Map.of(), false);
    row.titles(sections.nearestFirst());
  }
}
