package org.etcdbench.core.access;

import static org.etcdbench.core.access.SecretForms.NAME;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Redacts one message, field or quote. Never pass a document: a replacement can break its syntax.
 * The less of a text etcd-bench understands, the more is taken for a secret.
 */
public final class Secrets {
  /** The replacement for a redacted secret. */
  public static final String HIDDEN = "***";

  private static final Pattern FIELD = Pattern.compile("(?i)" + NAME + "$");

  /** The settings that hold etcd's keys, or whose own keys are the names of key sets. */
  private static final Pattern OF_KEYS = Pattern.compile("(?:^|\\.)(?:existing[-_]keys|factor)\\b");

  private static final Pattern OVERRIDE = Pattern.compile("\\s*+([\\w.-]++)\\s*+=");

  /** Substrings of the JVM's options that hold or locate a secret. */
  private static final List<String> IN_JVM_OPTION =
      List.of("password", "passwd", "passphrase", "pwd", "secret", "token", "key", "credential");

  private Secrets() {}

  /**
   * Replaces only credentials, such as the login in a URL. It is for messages, URLs and arguments,
   * in which a path such as {@code results/pass=1} must stay intact.
   */
  public static String hiddenInMessage(String message) {
    return SecretForms.withoutCredentials(message);
  }

  /**
   * Also replaces the value behind the word password. It is for names and descriptions, in which
   * text such as {@code token=a} is a label.
   */
  public static String hiddenInLabel(String label) {
    return SecretForms.withoutPasswords(label);
  }

  /** Replaces all that looks like a secret. It is for text from or for another program. */
  public static String hiddenInQuote(String quote) {
    return SecretForms.withoutSecrets(quote);
  }

  /**
   * Redacts the value of a profile's setting. Values that identify a test, such as keys, stay.
   *
   * @param key with dots between its levels, as in {@code etcd.args}
   */
  public static String hiddenInSetting(String key, String value) {
    if (OF_KEYS.matcher(key).find()) {
      return value;
    }
    if (key.startsWith("etcd.")) {
      return hiddenForMembers(key, value);
    }
    if (isSecret(key)) {
      return HIDDEN;
    }
    return key.endsWith("user") ? hiddenInLogin(value) : hiddenInLabel(value);
  }

  /** A flag or variable with a secret's name may hold a path or a switch. */
  private static String hiddenForMembers(String key, String value) {
    String list = String.join(",", SecretArguments.hidden(List.of(value.split(",", -1))));
    String assignment = hiddenInQuote(key + "=" + list);
    String shown = assignment.substring(assignment.indexOf('=') + 1);
    return isSecret(key) && !shown.equals(value) ? HIDDEN : shown;
  }

  /** Like {@link #hiddenInSetting}, for {@code key=value}. */
  public static String hiddenInOverride(String override) {
    Matcher key = OVERRIDE.matcher(override);
    return key.lookingAt()
        ? key.group() + hiddenInSetting(key.group(1), override.substring(key.end()))
        : hiddenInMessage(override);
  }

  /** Replaces the password in {@code name:password}. */
  static String hiddenInLogin(String login) {
    return login.replaceFirst("(?s):.*", ":" + HIDDEN);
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
        : hiddenInQuote(option);
  }

  /** Whether a field with this name holds a secret. */
  public static boolean isSecret(String field) {
    return FIELD.matcher(field).find();
  }
}
