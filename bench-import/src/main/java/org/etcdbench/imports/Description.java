package org.etcdbench.imports;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;

/**
 * The settings that a short text states, as in {@code put 64 B, 200 clients} or {@code
 * --key-size=16 --val-size=64}.
 *
 * @param keys validated values; none if the text gives a key several
 * @param rest what else the text says; may be empty
 */
record Description(Map<ScenarioKey, String> keys, String rest) {
  private static final String NUMBER = "\\d{1,3}(?:,\\d{3})++|\\d{1,12}+(?:\\.\\d{1,3})?+";
  private static final String COUNT = "(?<value>(?:" + NUMBER + ")k?)";
  private static final String UNIT = "[\\s-]?(?:b|bytes?|[km]ib|字节)";
  private static final String SIZE = "(?<value>(?:" + NUMBER + ")" + UNIT + ")";
  private static final String COUNT_OR_SIZE = "(?<value>(?:" + NUMBER + ")(?:" + UNIT + "|k)?)";

  /** Excludes a word's end, and the last number of a list or range such as {@code 1, 10 or 100}. */
  private static final String START =
      "(?<![a-z\\d_.=~-])(?:(?!\\d)|(?<!\\b(?:to|or|vs|per) )(?<!(?:^|\\s)\\d{1,9}(?:, ?|/| and )))";

  /** Excludes a word's start, and the first number of a list or range. */
  private static final String END = "(?![a-z\\d_]|[,./~-]\\d|\\s?[kmg]i?b\\b| (?:to|or|vs) \\d)";

  private static final List<Setting> SETTINGS =
      List.of(
          named(ScenarioKey.KEY_SPACE, "key[ _-]space(?:[ _-]size)?", COUNT),
          named(ScenarioKey.KEY_SIZE, "key[ _-]?size|keys(?= of)", COUNT_OR_SIZE),
          named(ScenarioKey.VALUE_SIZE, "val(?:ue)?[ _-]?size|values(?= of)", COUNT_OR_SIZE),
          flag(ScenarioKey.CONNS, "conns|connections", COUNT),
          flag(ScenarioKey.CLIENTS, "clients|concurrency", COUNT),
          flag(ScenarioKey.CONSISTENCY, "consistency", "(?<value>[a-z]+)"),
          new Setting(ScenarioKey.TARGET, "--target-(?<value>leader)(?:=true)?(?!=)"),
          new Setting(ScenarioKey.CONNS, COUNT + "\\s?(?:conns?|connections?|个?连接)"),
          new Setting(ScenarioKey.CLIENTS, COUNT + "\\s?(?:(?:concurrent )?clients?|个?客户端|并发)"),
          new Setting(ScenarioKey.KEY_SIZE, SIZE + " ?keys?"),
          new Setting(ScenarioKey.VALUE_SIZE, SIZE + " ?values?"),
          new Setting(ScenarioKey.MEMBERS, "(?<value>[1-9]\\d?)[\\s-]?个?" + Synonyms.MEMBER));

  /** A size directly after an operation is that of its values. */
  private static final Setting BARE_SIZE =
      new Setting(
          ScenarioKey.VALUE_SIZE,
          "(?<=\\b(?:put|write|range|read|get)s?(?:,? | ?\\(| of ))" + SIZE);

  private static final Pattern BETWEEN = Pattern.compile("[,;()\\[\\]|、]|: | [-/\u2013\u2014] ");
  private static final Pattern PREPOSITION = Pattern.compile("(?i)(?:^| )(?:to|from|via|over) ");
  private static final Pattern FILLER =
      Pattern.compile(
          "(?i)\\b(?:performance|benchmarks?|tests?|results?|latency|throughput|cluster|flags|settings|with|and|at|of|for)\\b|性能|测试|结果|集群|:");

  /** In a title, other operations are too often ordinary words, as in History or Keys. */
  private static final Set<String> OPERATIONS_IN_TITLES = Set.of("put", "range", "txn");

  /** Abbreviations such as the s for serializable, and the word all, mean nothing on their own. */
  private static final Pattern TOO_SHORT = Pattern.compile("(?i)[a-z]{1,2}|all|lin|ser");

  Description {
    keys = Map.copyOf(keys);
  }

  private record Setting(ScenarioKey key, Pattern form) {
    Setting(ScenarioKey key, String form) {
      this(key, Pattern.compile("(?i)" + START + "(?:" + form + ")" + END));
    }
  }

  /** A name that is followed by its value in prose too, as in {@code value size 256}. */
  private static Setting named(ScenarioKey key, String name, String value) {
    return new Setting(key, "(?:--)?(?:" + name + ")(?:\\s?[=:]\\s?| of | )" + value);
  }

  private static Setting flag(ScenarioKey key, String name, String value) {
    return new Setting(key, "(?:--(?:" + name + ")[= ]|(?:" + name + ")\\s?[=:]\\s?)" + value);
  }

  static Description ofCell(String text) {
    Description description = of(text, operation -> true);
    Set<Operation> mentioned = OperationWords.mentioned(text);
    boolean onlyImpliesRange =
        Operation.RANGE.label().equals(description.keys().get(ScenarioKey.OPERATION))
            && !mentioned.isEmpty()
            && !mentioned.contains(Operation.RANGE);
    // the consistency in "List pods (serializable)" does not make it a read of one key
    return onlyImpliesRange
        ? new Description(
            Maps.filterKeys(description.keys(), key -> key != ScenarioKey.OPERATION),
            description.rest())
        : description;
  }

  static Description ofTitle(String text) {
    return of(text, Description::isOperationInTitles);
  }

  static boolean isOperationInTitles(String label) {
    return OPERATIONS_IN_TITLES.contains(label);
  }

  private static Description of(String text, Predicate<String> operations) {
    SetMultimap<ScenarioKey, String> found = LinkedHashMultimap.create();
    String rest = Normalizer.normalize(text.replaceAll("[`*]", ""), Normalizer.Form.NFKC);
    for (Setting setting : SETTINGS) {
      rest = take(setting, rest, found);
    }
    List<String> unknown = new ArrayList<>();
    for (String phrase : BETWEEN.split(take(BARE_SIZE, rest, found), -1)) {
      String words = FILLER.matcher(phrase).replaceAll("").strip();
      if (!words.isEmpty() && !takeWords(words, operations, found)) {
        unknown.add(phrase.strip());
      }
    }
    if (found.isEmpty() || found.size() > found.keySet().size()) {
      return new Description(Map.of(), text);
    }
    Map<ScenarioKey, String> keys = new EnumMap<>(ScenarioKey.class);
    found.forEach(keys::put);
    return new Description(keys, String.join(", ", unknown));
  }

  /** Replaces each valid occurrence of the setting with a separator. */
  private static String take(Setting setting, String text, SetMultimap<ScenarioKey, String> found) {
    Matcher matcher = setting.form().matcher(text);
    return matcher.replaceAll(
        match -> {
          ScenarioDraft draft = new ScenarioDraft();
          if (!parse(matcher.group("value").replace('-', ' '), setting.key(), draft)) {
            return Matcher.quoteReplacement(match.group());
          }
          draft.get(setting.key()).ifPresent(value -> found.put(setting.key(), value));
          return ";";
        });
  }

  /** Takes an operation, a target, or both, as in {@code writes to the leader}. */
  private static boolean takeWords(
      String words, Predicate<String> operations, SetMultimap<ScenarioKey, String> found) {
    ScenarioDraft draft = new ScenarioDraft();
    String[] parts = PREPOSITION.split(words, 2);
    boolean understood;
    if (parts.length == 2) {
      understood =
          (parts[0].isEmpty() || parse(parts[0], ScenarioKey.OPERATION, draft))
              && Synonyms.role(parts[1], draft);
    } else {
      understood =
          !TOO_SHORT.matcher(words).matches()
              && (parse(words, ScenarioKey.OPERATION, draft) || Synonyms.role(words, draft));
    }
    if (!understood || !draft.get(ScenarioKey.OPERATION).map(operations::test).orElse(true)) {
      return false;
    }
    draft.known().forEach(found::put);
    return true;
  }

  private static boolean parse(String value, ScenarioKey key, ScenarioDraft draft) {
    try {
      new RowCells(new Cells(new NumberSeparators(',')), new Notes()).take(value, key, draft);
      return true;
    } catch (IllegalArgumentException | ArithmeticException e) {
      return false;
    }
  }
}
