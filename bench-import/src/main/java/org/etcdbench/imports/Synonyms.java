package org.etcdbench.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.core.scenario.Operation;
import org.etcdbench.core.scenario.ScenarioKey;
import org.etcdbench.core.scenario.Target;

/** English and Chinese synonyms for operations, targets and consistency levels. */
final class Synonyms {
  /** Synonyms for "member". */
  static final String MEMBER =
      "(?:members?|nodes?|servers?|replicas?|peers?|instances?|节点|成员|副本|实例|服务器)";

  /** A member count, as in {@code 3 nodes}, {@code 7-node} or {@code 5个节点}. */
  static final String NUMBER_OF_MEMBERS =
      "(?<number>[1-9]\\d?)[\\s-]*(?:个|台)?\\s*(?:etcd[\\s-]*)?" + MEMBER;

  /** The Chinese terms for a linearizable read, without the word for read. */
  static final String LINEARIZABLE_IN_CHINESE = "可?线性化?(?:一致性?)?|强一致性?";

  /** The Chinese terms for a serializable read, without the word for read. */
  static final String SERIALIZABLE_IN_CHINESE = "可?(?:串行化?|序列化)(?:一致性?)?";

  private static final String MEMBERS =
      "(?:etcd )?(?:cluster )?(?:members?|nodes?|servers?|endpoints?|peers?|instances?|replicas?)";
  private static final String NODES = " ?(?:的)?(?:节点|成员|服务器|实例|副本)?";

  private static final Pattern PER_SECOND = Pattern.compile("(?<=s)/s$");
  private static final Pattern BETWEEN_WORDS = Pattern.compile("[\\s_-]+");

  private static final List<Word<Operation>> OPERATIONS =
      Stream.concat(
              Stream.of(
                  new Word<>(Operation.PUT, "(?:txn )?puts?|writes?|writing|w|写入?(?:操作|请求)?"),
                  new Word<>(Operation.RANGE, "ranges?|reads?|reading|gets?|r|读取?(?:操作|请求)?"),
                  new Word<>(Operation.TXN, "txns?|transactions?"),
                  new Word<>(Operation.LIST, "lists?|listing"),
                  new Word<>(Operation.DELETE, "deletes?|删除")),
              // the names in etcd-bench's own files and tables
              Stream.of(Operation.values())
                  .map(one -> new Word<>(one, lower(one.label()) + "|" + lower(one.noun()))))
          .toList();
  private static final List<Word<Consistency>> CONSISTENCIES =
      List.of(
          new Word<>(
              Consistency.LINEARIZABLE,
              "l|lin|lineari[sz](?:able|ed)(?: (?:reads?|range))?|(?:"
                  + LINEARIZABLE_IN_CHINESE
                  + ")(?:读取?)?"),
          new Word<>(
              Consistency.SERIALIZABLE,
              "s|ser|seriali[sz](?:able|ed)(?: (?:reads?|range))?|(?:"
                  + SERIALIZABLE_IN_CHINESE
                  + ")(?:读取?)?"));
  private static final List<Word<Target>> TARGETS =
      List.of(
          new Word<>(
              Target.LEADER,
              "(?:the |only )?leader(?: only)?(?: "
                  + MEMBERS
                  + ")?|(?:仅|只有?)?(?:主|领导者?|leader)"
                  + NODES),
          new Word<>(
              Target.ALL,
              "all|everyone|(?:all|every|each|any)(?: of)?(?: the)? "
                  + MEMBERS
                  + "|(?:所有|全部|全体|任意)"
                  + NODES),
          new Word<>(
              Target.FOLLOWERS,
              "(?:all |the |only )*followers?(?: only)?(?: "
                  + MEMBERS
                  + ")?|(?:仅|只有?)?(?:从|跟随者?|follower)"
                  + NODES));

  private Synonyms() {}

  private record Word<T>(T meaning, Pattern form) {
    Word(T meaning, String form) {
      this(meaning, Pattern.compile(form));
    }
  }

  private static <T> Optional<T> meaning(List<Word<T>> words, String text) {
    return words.stream()
        .filter(word -> word.form().matcher(text).matches())
        .map(Word::meaning)
        .findFirst();
  }

  static Optional<Operation> operationOf(String text) {
    return meaning(OPERATIONS, lower(text));
  }

  static Optional<Consistency> consistencyOf(String text) {
    return meaning(CONSISTENCIES, lower(text));
  }

  static Optional<Target> targetOf(String text) {
    return meaning(TARGETS, lower(text));
  }

  /** Parses an operation cell, which may also give the consistency. */
  static void operation(String text, ScenarioDraft scenario) {
    List<Operation> operations = new ArrayList<>();
    List<Consistency> consistencies = new ArrayList<>();
    for (String part : parts(text)) {
      Optional<Operation> operation = meaning(OPERATIONS, part);
      Optional<Consistency> consistency = meaning(CONSISTENCIES, part);
      operation.ifPresent(operations::add);
      consistency.ifPresent(consistencies::add);
      if (operation.isEmpty() && consistency.isEmpty()) {
        throw notOperation(text);
      }
    }
    if (operations.isEmpty()) {
      operations.add(Operation.RANGE);
    }
    boolean one = operations.stream().distinct().count() == 1 && consistencies.size() < 2;
    if (!one || (!operations.get(0).hasConsistency() && !consistencies.isEmpty())) {
      throw notOperation(text);
    }
    scenario.put(ScenarioKey.OPERATION, operations.get(0).label());
    consistencies.forEach(read -> scenario.put(ScenarioKey.CONSISTENCY, read.label()));
  }

  private static IllegalArgumentException notOperation(String text) {
    return new IllegalArgumentException(
        "must be put (write, 写), range (read, 读), txn, list or another operation of a profile, got: '"
            + text
            + "'");
  }

  /** Splits text such as {@code 写 (put)} into terms, unless it is a single known term. */
  private static List<String> parts(String text) {
    // the s of a rate such as reads/s does not stand for serializable
    String lower = PER_SECOND.matcher(lower(text)).replaceFirst("");
    if (meaning(OPERATIONS, lower).isPresent() || meaning(CONSISTENCIES, lower).isPresent()) {
      return List.of(lower);
    }
    String[] first = lower.split(" ", 2);
    if (first.length == 2
        && meaning(CONSISTENCIES, first[0]).isPresent()
        && meaning(OPERATIONS, first[1]).isPresent()) {
      return List.of(first);
    }
    return Pattern.compile("[\\s()\\[\\]/,:]+")
        .splitAsStream(lower)
        .filter(part -> !part.isEmpty())
        .toList();
  }

  /** Parses a target cell. Hand-made tables may have a consistency here instead. */
  static void target(String text, ScenarioDraft scenario) {
    Optional<Consistency> consistency = consistencyOf(text);
    if (consistency.isPresent()) {
      read(consistency.get(), scenario);
      return;
    }
    scenario.put(ScenarioKey.TARGET, targetOf(text).map(Target::label).orElse(text));
  }

  /** Sets the target if the text names a role, and returns whether it does. */
  static boolean role(String text, ScenarioDraft scenario) {
    Optional<Target> target = targetOf(text);
    target.ifPresent(role -> scenario.put(ScenarioKey.TARGET, role.label()));
    return target.isPresent();
  }

  /** Parses a consistency cell. Hand-made tables may have a target here instead. */
  static void consistency(String text, ScenarioDraft scenario) {
    if (role(text, scenario)) {
      return;
    }
    read(
        consistencyOf(text)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "must be linearizable (线性读) or serializable (串行读), got: '" + text + "'")),
        scenario);
  }

  private static void read(Consistency consistency, ScenarioDraft scenario) {
    if (scenario.get(ScenarioKey.OPERATION).isEmpty()) {
      scenario.presumeRange();
    }
    scenario.put(ScenarioKey.CONSISTENCY, consistency.label());
  }

  private static String lower(String text) {
    String words = BETWEEN_WORDS.matcher(text.toLowerCase(Locale.ROOT)).replaceAll(" ").strip();
    return words.endsWith(".") ? words.substring(0, words.length() - 1) : words;
  }
}
