package org.etcdbench.imports;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the cluster sizes in a title or a file name, as in {@code 7个节点}, {@code put_3-node} or
 * {@code members=5}. {@code node-2} is the name of a host, and states no size.
 */
final class SizeWords {
  private static final List<List<String>> WORDS =
      List.of(
          List.of("one", "single", "一", "单"),
          List.of("three", "三"),
          List.of("five", "五"),
          List.of("seven", "七"),
          List.of("nine", "九"),
          List.of("eleven", "十一"));

  private static final String NUMBER =
      "(?:[1-9]\\d?|one|single|three|five|seven|nine|eleven|十一|[一三五七九单])";
  private static final String GAP = "[\\s_-]*+";

  /**
   * A number, or a list such as {@code 3 vs 7}. A bare hyphen also follows the number of a test, so
   * it joins only usual sizes.
   */
  private static final String NUMBERS =
      "(?:"
          + NUMBER
          + GAP
          + "(?:vs\\.?|versus|to|and|or|>|[→/和与到])"
          + GAP
          + "|[357](?:[_-]|, ?)(?=[579]|11)){0,9}"
          + NUMBER;

  private static final String NAME =
      "(?<![a-z]|(?:all|client|worker)[ _-])(?:(?:member|node|server|replica|peer|instance)(?:s|[ _-]?count)"
          + "|cluster[ _-]?size)|集群规模|(?:节点|成员|副本|实例|服务器)(?:数量?|(?=\\s?[:：=]))";

  /** The 8 in {@code clients-8-nodes-3} belongs to the word before it. */
  private static final String NO_OTHER_VALUE =
      "(?!(?<==|(?<!\\d[ _-]?)(?:clients|conns|threads)[ _:-]{1,2})\\d++[\\s_-]++[a-z]++[\\s_:=-]*+\\d)";

  /** The 8 in {@code members: 8 clients} belongs to the word after it. */
  private static final String NO_OTHER_COUNT =
      "(?!" + GAP + "(?:clients?|conn[a-z]*|threads?|ms|[kmg]?i?b)(?![a-z]|[\\s_:=-]*+\\d))";

  /** {@code Writes to one node} names the endpoints of a test, in a cluster of any size. */
  private static final String NO_TARGET =
      "(?!(?<=(?:write|read|put|get|request|connection)s? (?:to|from|via) (?:a |only )?)(?:1|one|single)\\b)";

  private static final Pattern SIZE =
      Pattern.compile(
          "(?i)(?<![a-z\\d]|\\d[.,])"
              + NO_OTHER_VALUE
              + NO_TARGET
              + "(?<before>"
              + NUMBERS
              + ")"
              + GAP
              + "(?:个|台)?\\s*(?:etcd"
              + GAP
              + ")?"
              + Synonyms.MEMBER
              + "(?![a-z])|(?:"
              + NAME
              + ")(?:\\s*+[:：=]\\s*+|\\s*+|[_-])(?<behind>"
              + NUMBERS
              + ")(?![a-z\\d]|\\.\\d)"
              + NO_OTHER_COUNT);

  private static final Pattern CAMEL_CASE = Pattern.compile("(?<=[a-z]{2})(?=[A-Z][a-z])");
  private static final Pattern ONE_NUMBER = Pattern.compile(NUMBER);

  /** Beside these words, dozens of nodes are not those of etcd. */
  private static final Pattern KUBERNETES = Pattern.compile("kube|k[38]s|openshift|worker");

  private static final int MAX_BESIDE_KUBERNETES = 9;

  private SizeWords() {}

  /** All sizes that the text states. */
  static Set<Integer> in(String text) {
    String plain = CellText.heading(text);
    Set<Integer> sizes = new TreeSet<>();
    for (Matcher size = SIZE.matcher(plain); size.find(); ) {
      String before = size.group("before");
      ONE_NUMBER
          .matcher(before == null ? size.group("behind") : before)
          .results()
          .map(MatchResult::group)
          .map(SizeWords::number)
          .filter(members -> members <= MAX_BESIDE_KUBERNETES || !KUBERNETES.matcher(plain).find())
          .forEach(sizes::add);
    }
    return sizes;
  }

  /** The text without its size, so that it names the same variant at every size. */
  static String without(String text) {
    return in(text).size() == 1
        ? SIZE.matcher(CAMEL_CASE.matcher(text).replaceAll(" "))
            .replaceAll("")
            .replaceAll("([ _,-])[ _,-]+|\\(\\)", "$1")
        : text;
  }

  private static int number(String text) {
    for (int i = 0; i < WORDS.size(); i++) {
      if (WORDS.get(i).contains(text)) {
        return 2 * i + 1;
      }
    }
    return Integer.parseInt(text);
  }
}
