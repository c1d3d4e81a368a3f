package org.etcdbench.core.access;

import static org.etcdbench.core.access.SecretForms.IN_QUERY;
import static org.etcdbench.core.access.SecretForms.NAME;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Redacts secrets from all text that is printed, saved or quoted: messages, profiles, imported
 * files and lines of logs. Immutable.
 */
public final class Secrets {
  /** The replacement for a redacted secret. */
  public static final String HIDDEN = "***";

  /** Knows no specific secrets, and redacts by pattern only. */
  public static final Secrets UNKNOWN = new Secrets(Set.of());

  /** {@code --secret NAME} of {@code workers} names a Kubernetes Secret. */
  private static final Pattern OPTION = Pattern.compile("(?i)(?!--secret$)--?[\\w.-]*?" + NAME);

  private static final Pattern FIELD = Pattern.compile("(?i)" + NAME + "$");

  /** Substrings of the JVM's options that hold or locate a secret. */
  private static final List<String> IN_JVM_OPTION =
      List.of("password", "passwd", "passphrase", "pwd", "secret", "token", "key", "credential");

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
    return SecretForms.withoutSecrets(hiddenIfKnown(text));
  }

  /**
   * Replaces only passwords and the users of URLs. It is for names that tell tests apart, in which
   * text such as {@code token=a} is a label.
   */
  public static String hiddenInLabel(String label) {
    return SecretForms.withoutLogins(label);
  }

  /**
   * Replaces the whole value of a JVM option that mentions a secret, because an agent's options can
   * embed one in any form. The result is part of the fingerprint of an environment.
   */
  public static String hiddenInJvmOption(String option) {
    String lower = option.toLowerCase(Locale.ROOT);
    int value = option.indexOf('=');
    return value >= 0 && IN_JVM_OPTION.stream().anyMatch(lower::contains)
        ? option.substring(0, value + 1) + HIDDEN
        : UNKNOWN.hidden(option);
  }

  /** Whether a field with this name holds a secret. */
  public static boolean isSecret(String field) {
    return FIELD.matcher(field).find();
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
