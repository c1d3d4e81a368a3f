package org.etcdbench.imports;

import com.google.common.base.CharMatcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import org.etcdbench.core.scenario.Consistency;
import org.etcdbench.imports.benchmark.Flag;
import org.etcdbench.imports.benchmark.Subcommand;

/**
 * A command line of etcd's {@code benchmark}, found before its output.
 *
 * @param arguments positional arguments, such as the key and the range end
 * @param flags values by flag name, without dashes; {@code true} for a switch
 */
record BenchmarkCall(Subcommand subcommand, List<String> arguments, Map<String, String> flags) {
  /** One shell word, including quoted parts. */
  private static final Pattern WORD = Pattern.compile("(?:[^\\s\"']++|\"[^\"]*\"|'[^']*'|[\"'])++");

  /** The dash that word processors substitute for two hyphens. */
  private static final Pattern DASH = Pattern.compile("(?<=\\s)[—–](?=[a-z])");

  /** The limit on words before the program name, such as a prompt or kubectl exec. */
  private static final int MAX_WORDS_BEFORE = 60;

  private static final CharMatcher DOUBLE_QUOTES = CharMatcher.anyOf("“”„");
  private static final CharMatcher SINGLE_QUOTES = CharMatcher.anyOf("‘’");
  private static final CharMatcher QUOTES = CharMatcher.anyOf("\"'");
  private static final Pattern SEMICOLON = Pattern.compile(";(?=\\s|$)");
  private static final Pattern AROUND_NAME = Pattern.compile("^-+|=.*");
  private static final Pattern TOOL = Pattern.compile("(?:.*/)?benchmark");
  private static final Pattern NEXT_COMMAND = Pattern.compile("[|>&;#].*|[12]>.*");

  /** Flags that identify the tool even if its binary was renamed. */
  private static final Set<String> IDENTIFYING_FLAGS =
      Set.of(
          "conns", "clients", "total", "val-size", "key-size", "key-space-size", "target-leader");

  private static final Pattern FLAG = Pattern.compile("--?[A-Za-z][\\w-]*(?:=.*)?");
  private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  /** The markup and punctuation that prose puts before a flag, and after a number or a switch. */
  private static final Pattern AROUND_FLAGS =
      Pattern.compile(
          "</?(?:code|pre)>|(?<!\\S)[(\\[`*]++(?=--[a-z])"
              + "|(?=[)\\]`*.,:])(?<=[= ]\\d{1,9}|--[a-z-]{1,30}|=[ls])[)\\]`*.,:]++(?!\\S)");

  BenchmarkCall {
    arguments = List.copyOf(arguments);
    flags = Map.copyOf(flags);
  }

  /**
   * Parses the command on a line, if any. To exclude prose that mentions {@code benchmark put}, a
   * command must have a flag or end with its subcommand.
   */
  static Optional<BenchmarkCall> on(String line) {
    return CODE.matcher(line)
        .results()
        .flatMap(
            code ->
                among(code.group(1))
                    .filter(call -> !call.flags().isEmpty() || code.group().equals(line.strip()))
                    .stream())
        .reduce((earlier, later) -> later)
        .or(() -> among(AROUND_FLAGS.matcher(line).replaceAll("")));
  }

  private static Optional<BenchmarkCall> among(String line) {
    String typed = SINGLE_QUOTES.replaceFrom(DOUBLE_QUOTES.replaceFrom(line, '"'), '\'');
    List<String> words =
        WORD.matcher(SEMICOLON.matcher(DASH.matcher(typed).replaceAll("--")).replaceAll(" ;"))
            .results()
            .map(word -> QUOTES.removeFrom(word.group()))
            .toList();
    // notes often omit the program's name
    if (!words.isEmpty() && isKnownFlag(words.get(0))) {
      return of(words).filter(BenchmarkCall::identifiesTool);
    }
    for (int i = 0; i + 1 < words.size() && i <= MAX_WORDS_BEFORE; i++) {
      Optional<BenchmarkCall> call = of(words.subList(i + 1, words.size()));
      boolean named = TOOL.matcher(words.get(i)).matches();
      boolean alike = call.filter(BenchmarkCall::identifiesTool).isPresent();
      // an unknown first flag belongs to a wrapper, as in docker run --rm
      String next = words.get(i + 1);
      boolean wrapper = FLAG.matcher(next).matches() && !isKnownFlag(next);
      if (named || (alike && !wrapper && !FLAG.matcher(words.get(i)).matches())) {
        return call;
      }
    }
    return Optional.empty();
  }

  private static boolean isKnownFlag(String word) {
    return FLAG.matcher(word).matches()
        && BenchmarkFlags.isKnown(AROUND_NAME.matcher(word).replaceAll(""));
  }

  private boolean identifiesTool() {
    return flags.keySet().stream().anyMatch(IDENTIFYING_FLAGS::contains);
  }

  private static Optional<BenchmarkCall> of(List<String> words) {
    List<String> plain = new ArrayList<>();
    Map<String, String> flags = new HashMap<>();
    Optional<Subcommand> named =
        words.stream().flatMap(word -> Subcommand.labelled(word).stream()).findFirst();
    if (named.isEmpty()) {
      return Optional.empty();
    }
    for (int i = 0; i < words.size() && !NEXT_COMMAND.matcher(words.get(i)).matches(); i++) {
      if (!FLAG.matcher(words.get(i)).matches()) {
        plain.add(words.get(i));
        continue;
      }
      String[] parts = words.get(i).substring(words.get(i).startsWith("--") ? 2 : 1).split("=", 2);
      boolean next =
          parts.length == 1
              && BenchmarkFlags.takesValue(parts[0], named.get())
              && i + 1 < words.size();
      flags.put(parts[0], parts.length == 2 ? parts[1] : next ? words.get(++i) : "true");
    }
    boolean call = !flags.isEmpty() || plain.size() == 1;
    return plain.stream()
        .findFirst()
        .filter(first -> call)
        .flatMap(Subcommand::labelled)
        .map(subcommand -> new BenchmarkCall(subcommand, plain.subList(1, plain.size()), flags));
  }

  boolean has(Flag flag) {
    return flags.containsKey(flag.label());
  }

  /** The flag's value, or else the tool's default. */
  String flag(Flag flag) {
    return flags.getOrDefault(flag.label(), flag.defaultOf(subcommand));
  }

  /** Returns a numeric flag; empty if its value is not a number, such as a shell variable. */
  OptionalInt number(Flag flag) {
    String value = flag(flag);
    return NUMBER.matcher(value).matches()
        ? OptionalInt.of(Integer.parseInt(value))
        : OptionalInt.empty();
  }

  /** Whether a switch is set, in any spelling of Go's strconv.ParseBool. */
  boolean isSet(Flag flag) {
    return has(flag) && !Set.of("false", "f", "0").contains(flag(flag).toLowerCase(Locale.ROOT));
  }

  /** The read consistency; empty for an unknown value, such as a shell variable. */
  Optional<String> consistency() {
    return switch (flag(Flag.CONSISTENCY)) {
      case "l" -> Optional.of(Consistency.LINEARIZABLE.label());
      case "s" -> Optional.of(Consistency.SERIALIZABLE.label());
      default -> Optional.empty();
    };
  }
}
