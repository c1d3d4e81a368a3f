package org.etcdbench.core.access;

import static org.etcdbench.core.access.Secrets.HIDDEN;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The secrets in a command line. The option decides what a value is, so {@code --out pass=1} has
 * none. Immutable.
 */
public final class SecretArguments {
  private static final Pattern OPTION = Pattern.compile("--?[A-Za-z][\\w.-]*");

  /** An argument has no other text, so its login may contain spaces, quotes and commas. */
  private static final Pattern LOGIN =
      Pattern.compile(
          "(?<=://)(?:(?!://).){0,2000}(?=@)"
              + "|(?<=^|[,=])[^\\s:/@,=]++:(?!//|\\d++,).*?(?=@(?!sha\\d+:)[^@,]*+(?:,|$))");

  private static final String PEM = "PRIVATE KEY-----";

  private static final Splitter PARTS = Splitter.onPattern("[,=]").trimResults();

  /** The longest comes first, because one may contain another. */
  private final Map<String, String> replacements =
      new TreeMap<>(
          Comparator.comparing(String::length).reversed().thenComparing(Comparator.naturalOrder()));

  /** Finds the secrets in these arguments. */
  public SecretArguments(List<String> arguments) {
    List<String> shown = hidden(arguments);
    for (int i = 0; i < arguments.size(); i++) {
      if (!shown.get(i).equals(arguments.get(i))) {
        add(arguments.get(i), shown.get(i));
      }
    }
  }

  /** A secret may be a number or a word, so it is replaced only in its argument or in quotes. */
  private void add(String argument, String shown) {
    if (argument.contains(PEM)) {
      // a message is written line by line
      argument
          .lines()
          .filter(line -> !line.isBlank())
          .forEach(line -> replacements.put(line, HIDDEN));
    }
    if (!shown.equals(HIDDEN)) {
      replacements.put(argument, shown);
    }
    replacements.put(quoted(argument), quoted(shown));
    int value = valueAt(argument);
    if (value > 0 && shown.regionMatches(0, argument, 0, value)) {
      add(argument.substring(value), shown.substring(value));
      return;
    }
    // a message may quote one element of a list
    List<String> kept = PARTS.splitToList(shown);
    PARTS
        .splitToStream(argument)
        .filter(part -> !part.isEmpty() && !kept.contains(part))
        .forEach(part -> replacements.putIfAbsent(quoted(part), quoted(HIDDEN)));
  }

  private static String quoted(String text) {
    return "'" + text + "'";
  }

  /** Redacts a message that may repeat the arguments, or have other credentials. */
  public String hiddenIn(String message) {
    String shown = message;
    for (Map.Entry<String, String> one : replacements.entrySet()) {
      shown = shown.replace(one.getKey(), one.getValue());
    }
    return Secrets.hiddenInMessage(shown);
  }

  /** Returns as many arguments, without their secrets. */
  public static List<String> hidden(List<String> arguments) {
    List<String> shown = new ArrayList<>();
    String option = "";
    for (String argument : arguments) {
      int value = takesSecret(option) ? 0 : valueAt(argument);
      String name = value == 0 ? option : argument.substring(0, value).replace("=", "");
      shown.add(argument.substring(0, value) + hiddenValue(name, argument.substring(value)));
      option = OPTION.matcher(argument).matches() ? argument : "";
    }
    return shown;
  }

  /** Where the value of {@code --option=value} or {@code -pkey=value} begins; otherwise 0. */
  private static int valueAt(String argument) {
    if (argument.matches("(?s)-p(?!assw)\\w.*=.*")) {
      return "-p".length();
    }
    int equals = argument.indexOf('=');
    return equals > 0 && OPTION.matcher(argument).region(0, equals).matches() ? equals + 1 : 0;
  }

  /** {@code --secret NAME} of {@code workers} names a Kubernetes Secret. */
  private static boolean takesSecret(String option) {
    return Secrets.isSecret(option) && !option.equals("--secret");
  }

  /**
   * Redacts the value of an option.
   *
   * @param option empty for an operand
   */
  public static String hiddenValue(String option, String value) {
    if (takesSecret(option) || value.contains(PEM)) {
      return HIDDEN;
    }
    return switch (option) {
      case "-u", "--user", "--username" -> Secrets.hiddenInLogin(value);
      case "-p", "--against" -> Secrets.hiddenInOverride(value);
      case "--etcd-arg" -> Secrets.hiddenInQuote(value);
      default -> Secrets.hiddenInMessage(LOGIN.matcher(value).replaceAll(HIDDEN));
    };
  }
}
