package org.etcdbench.report.imported;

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

/**
 * A call of etcd's {@code benchmark} that somebody kept before its output, as a shell echoes it.
 *
 * @param subcommand such as {@code put}
 * @param arguments what follows the subcommand, such as the key and the end of a range
 * @param flags by name, without dashes; of one without a value {@code true}
 */
record BenchmarkCall(String subcommand, List<String> arguments, Map<String, String> flags) {
  /** What a shell takes for one word. */
  private static final Pattern WORD = Pattern.compile("(?:[^\\s\"']++|\"[^\"]*\"|'[^']*'|[\"'])++");

  /** What editors make of two hyphens. */
  private static final Pattern DASH = Pattern.compile("(?<=\\s)[—–](?=[a-z])");

  /** How many words may precede the program, as those of a prompt or of kubectl exec do. */
  private static final int MAX_WORDS_BEFORE = 60;

  private static final Pattern TOOL = Pattern.compile("(?:.*/)?benchmark");
  private static final Pattern NEXT_COMMAND = Pattern.compile("[|>&;#].*|[12]>.*");

  /** Flags that tell the tool under any other name. */
  private static final Set<String> ITS_OWN =
      Set.of(
          "conns", "clients", "total", "val-size", "key-size", "key-space-size", "target-leader");

  private static final Pattern FLAG = Pattern.compile("--?[A-Za-z][\\w-]*(?:=.*)?");
  private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  BenchmarkCall {
    arguments = List.copyOf(arguments);
    flags = Map.copyOf(flags);
  }

  /**
   * The call on a line; empty if there is none. A sentence about {@code benchmark put} is none: a
   * call has a flag, or ends with what it is to do.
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
        .or(() -> among(line));
  }

  private static Optional<BenchmarkCall> among(String line) {
    String typed = line.replaceAll("[“”„]", "\"").replaceAll("[‘’]", "'");
    List<String> words =
        WORD.matcher(DASH.matcher(typed).replaceAll("--"))
            .results()
            .map(word -> word.group().replaceAll("[\"']", ""))
            .toList();
    for (int i = 0; i + 1 < words.size() && i <= MAX_WORDS_BEFORE; i++) {
      Optional<BenchmarkCall> call = of(words.subList(i + 1, words.size()));
      boolean named = TOOL.matcher(words.get(i)).matches();
      boolean alike =
          call.isPresent() && call.get().flags().keySet().stream().anyMatch(ITS_OWN::contains);
      // an unknown first flag belongs to a wrapper, as in docker run --rm
      String next = words.get(i + 1);
      boolean wrapper =
          FLAG.matcher(next).matches() && !BenchmarkFlags.isKnown(next.replaceAll("^-+|=.*", ""));
      if (named || (alike && !wrapper && !FLAG.matcher(words.get(i)).matches())) {
        return call;
      }
    }
    return Optional.empty();
  }

  private static Optional<BenchmarkCall> of(List<String> words) {
    List<String> plain = new ArrayList<>();
    Map<String, String> flags = new HashMap<>();
    boolean range =
        words.stream()
            .filter(BenchmarkFlags::isSubcommand)
            .findFirst()
            .equals(Optional.of("range"));
    for (int i = 0; i < words.size() && !NEXT_COMMAND.matcher(words.get(i)).matches(); i++) {
      if (!FLAG.matcher(words.get(i)).matches()) {
        plain.add(words.get(i));
        continue;
      }
      String[] parts = words.get(i).replaceFirst("^--?", "").replaceFirst(";$", "").split("=", 2);
      boolean next =
          parts.length == 1 && BenchmarkFlags.takesValue(parts[0], range) && i + 1 < words.size();
      flags.put(parts[0], parts.length == 2 ? parts[1] : next ? words.get(++i) : "true");
    }
    boolean call = !flags.isEmpty() || plain.size() == 1;
    return call && !plain.isEmpty() && BenchmarkFlags.isSubcommand(plain.get(0))
        ? Optional.of(new BenchmarkCall(plain.get(0), plain.subList(1, plain.size()), flags))
        : Optional.empty();
  }

  /** The flag's value, or else the tool's default. */
  String flag(String name, String otherwise) {
    return flags.getOrDefault(name, otherwise);
  }

  /** The same as a number; empty if it is a variable that the shell had yet to fill in. */
  OptionalInt number(String name, int otherwise) {
    String value = flag(name, Integer.toString(otherwise));
    return NUMBER.matcher(value).matches()
        ? OptionalInt.of(Integer.parseInt(value))
        : OptionalInt.empty();
  }

  /** Whether a switch is set, in any spelling of Go's strconv.ParseBool. */
  boolean isSet(String name) {
    return !Set.of("false", "f", "0").contains(flag(name, "false").toLowerCase(Locale.ROOT));
  }

  /** Consistency of its reads; empty if a variable has it. */
  Optional<String> consistency() {
    return switch (flag("consistency", "l")) {
      case "l" -> Optional.of(Consistency.LINEARIZABLE.label());
      case "s" -> Optional.of(Consistency.SERIALIZABLE.label());
      default -> Optional.empty();
    };
  }
}
