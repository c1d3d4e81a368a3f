package org.etcdbench.core.access;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Redacts secrets from text that is printed, logged or saved. Users sometimes put a password in a
 * URL or an unknown option, and error messages would echo it. Immutable.
 */
public final class Secrets {
  /** The replacement for a redacted secret. */
  public static final String HIDDEN = "***";

  /** Knows no specific secrets, and redacts by pattern only. */
  public static final Secrets UNKNOWN = new Secrets(Set.of());

  /**
   * Suffixes of names whose values are secret. Excludes etcd's {@code --auth-token} and {@code
   * --initial-cluster-token}.
   */
  private static final String NAME =
      "(?:password|passwd|passphrase|(?<![a-z])pass|pwd|secret|credentials?"
          + "|(?<!auth-)(?<!cluster-)token|(?:api|access|secret|private)[-_]?key)";

  private static final String IN_QUERY = "[?&][\\w.-]*(?:key|sig|signature|auth|session|code)=";

  /** Matches {@code http://user:password@host}, with any non-space character in the password. */
  private static final Pattern USER_OF_URL = Pattern.compile("(?<=://)(?:(?!://)\\S)*@");

  /** Matches {@code user:password@host} without a scheme, but not an image digest. */
  private static final Pattern USER_OF_HOST =
      Pattern.compile("(?<![\\w./@-])[^\\s:/'\"=,@]+:[^\\s/'\"]+@(?!sha\\d+:)");

  private static final Pattern NAMED =
      Pattern.compile("(?i)(" + NAME + "[ \\t]*=[ \\t]*|" + IN_QUERY + ")[^\\s&]+");

  /** Matches a YAML key that names a secret, but not a file path with the same suffix. */
  private static final Pattern KEY =
      Pattern.compile("(?im)((?:^|[\\s{,'\"#])[\\w.-]*?" + NAME + "['\"]?[ \\t]*:[ \\t]+)\\S.*$");

  /** {@code --user name:password}, as etcdctl takes it. */
  private static final Pattern WITH_USER =
      Pattern.compile(
          "(?i)(\\buser(?:name)?(?:[ \\t]*[=:][ \\t]*|[ \\t]+)['\"]?[^\\s:='\",]+:)(?!//)\\S+");

  private static final Pattern OPTION = Pattern.compile("(?i)--?[\\w.-]*?" + NAME);
  private static final Pattern USER_OPTION = Pattern.compile("(?i)-u|--user(?:name)?");

  /** Captures the password of a URL, or its user if that is all it has, which may be a token. */
  private static final Pattern IN_URL = Pattern.compile("://(?:[^:@]*:)?((?:(?!://).)*)@");

  /** Captures the password in {@code user:password@host}, but no port, image tag or SSH user. */
  private static final Pattern BEFORE_HOST =
      Pattern.compile("(?:^|[,=])[^\\s:/@,=]+:(?!//|\\d+,)(.*?)@(?!sha\\d+:)[^@,]*(?=,|$)");

  private static final Pattern ASSIGNED =
      Pattern.compile("(?is)(?:" + NAME + "\\s*=|" + IN_QUERY + ")\\s*(.+)$");
  private static final Pattern ASSIGNED_USER =
      Pattern.compile("(?is)user(?:name)?\\s*=[^:=]*:(?!//)(.+)$");

  /** Shorter secrets match only as whole words, to limit false matches. */
  private static final int SHORT = 4;

  private final List<Pattern> known;

  private Secrets(Set<String> known) {
    this.known =
        known.stream()
            .filter(secret -> !secret.isBlank())
            // longest first, because one secret may contain another
            .sorted(Comparator.comparing(String::length).reversed())
            .map(Secrets::pattern)
            .toList();
  }

  private static Pattern pattern(String secret) {
    String literal = Pattern.quote(secret);
    return Pattern.compile(
        secret.length() < SHORT ? "(?<![\\w])" + literal + "(?![\\w])" : literal);
  }

  /** Collects secrets mistakenly passed as arguments, to redact every later occurrence. */
  public static Secrets in(List<String> arguments) {
    Set<String> found = new LinkedHashSet<>();
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      String next = i + 1 < arguments.size() ? arguments.get(i + 1) : "";
      if (OPTION.matcher(argument).matches()) {
        found.add(next);
      } else if (USER_OPTION.matcher(argument).matches() && next.indexOf(':') >= 0) {
        found.add(next.substring(next.indexOf(':') + 1));
      }
      assigned(ASSIGNED, argument, found);
      assigned(ASSIGNED_USER, argument, found);
      assigned(IN_URL, argument, found);
      assigned(BEFORE_HOST, argument, found);
      if (argument.toUpperCase(Locale.ROOT).contains("PRIVATE KEY-----")) {
        found.add(argument);
        found.addAll(argument.lines().toList());
      }
    }
    return new Secrets(found);
  }

  /** Also adds each list element, because a message may quote just one. */
  private static void assigned(Pattern pattern, String argument, Set<String> found) {
    Matcher matcher = pattern.matcher(argument);
    while (matcher.find()) {
      found.add(matcher.group(1));
      found.addAll(List.of(matcher.group(1).split(",")));
    }
  }

  /** Replaces known secrets, and text that looks like a secret, with {@link #HIDDEN}. */
  public String hidden(String text) {
    String shown = hiddenIfKnown(text);
    shown = USER_OF_URL.matcher(shown).replaceAll(HIDDEN + "@");
    shown = USER_OF_HOST.matcher(shown).replaceAll(HIDDEN + "@");
    shown = WITH_USER.matcher(shown).replaceAll("$1" + HIDDEN);
    shown = NAMED.matcher(shown).replaceAll("$1" + HIDDEN);
    return KEY.matcher(shown).replaceAll("$1" + HIDDEN);
  }

  /** Replaces only known secrets with {@link #HIDDEN}. */
  public String hiddenIfKnown(String text) {
    String shown = text;
    for (Pattern secret : known) {
      shown = secret.matcher(shown).replaceAll(HIDDEN);
    }
    return shown;
  }
}
