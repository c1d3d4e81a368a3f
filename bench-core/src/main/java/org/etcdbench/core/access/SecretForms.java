package org.etcdbench.core.access;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The forms in which text contains secrets. Each repetition is possessive or bounded, because the
 * text may be a whole file.
 */
final class SecretForms {
  private static final String PASSWORD = "(?:password|passwd|passphrase)";

  /**
   * Suffixes of names whose values are secret. Excludes etcd's {@code --auth-token} and {@code
   * --initial-cluster-token}, also as variables.
   */
  static final String NAME =
      "(?:"
          + PASSWORD
          + "|(?<![a-z])pass|pwd|secret|credentials?"
          + "|(?<!auth-|etcd_auth_|cluster[-_])token"
          + "|(?:api|access|secret|private|certificate)[-_]?key)";

  /** A text in lower case that has none of these has no {@link #NAME}. */
  private static final List<String> IN_NAME =
      List.of("pass", "pwd", "secret", "credential", "token", "key");

  static final String IN_QUERY = "[?&][\\w.-]{0,60}(?:key|sig|signature|auth|session|code)=";

  /** A quote before a delimiter closes a string around the secret, and is not part of it. */
  private static final String WORD = "(?:[^\\s\"'`]|[\"'`](?![\\s,:)\\]}]|$))";

  /** The line may be cut before the closing quote. */
  private static final String QUOTED =
      "(?:\\\\\"[^\"\\n]*+\"?|\"(?:[^\"\\\\\\n]|\\\\.)*+\"?|'[^'\\n]*+'?)";

  private static final String VALUE =
      "(?:" + QUOTED + "(?:(?![,;)\\]}])" + WORD + "++)?|" + WORD + "++)";

  /** The kinds of token, switches, and the paths that some of the names take. */
  private static final String NOT_HARMLESS =
      "(?!(?:simple|jwt|true|false)(?![^\\s,\"'`|]))"
          + "(?!(?<=(?:private[-_]?key|credentials?|pwd)[= ]|private[-_]?key: )"
          + "[\"']?(?:[~.]{0,2}/|\\S{1,200}\\.(?:pem|key)\\b))";

  /** What follows an option that a sentence mentions, or that has no value. */
  private static final String NOT_PROSE =
      "(?![-&|;<>]|(?:is|was|are|and|or|to|for|with|in|must|cannot|requires|needs|flag|option)"
          + "(?![^\\s,.:;]))";

  /** Between an option and its value: in a command, a continued line or a JSON array. */
  private static final String GAP = "(?:(?:[ \\t]|\\\\\\r?\\n)++|\", ?(?=\"[^-]))";

  /** {@code --secret NAME} of {@code workers} names a Kubernetes Secret. */
  private static final String OPTION = "(?<![\\w-])(?!--no-|--secret\\s)--?(?=[a-z])[\\w.-]{0,60}?";

  private static final String BEFORE_USER =
      "(?:(?<![a-z])user(?:name)?[\"']?(?:[ \\t]*+[=:][ \\t]*+|"
          + GAP
          + "(?:add )?)|(?<!\\S)-u[ \\t]++)";

  /** Kubernetes' users and the IDs in {@code docker run --user} have colons too. */
  private static final String USER = "(?!system:|\\d++:\\d++(?!\\S))[^\\s:='\",]{1,200}+:(?!//)";

  /**
   * A pattern whose match is replaced, apart from its first group.
   *
   * @param signs spare most texts the pattern, which matches only if they have one in lower case
   */
  private record Form(List<String> signs, Pattern pattern) {
    Form(List<String> signs, String before, String secret) {
      this(signs, Pattern.compile("(?im)(" + before + ")" + secret));
    }
  }

  /** The forms that can only be a login. */
  private static final List<Form> LOGINS =
      List.of(
          // the password of a URL may have any character, and a user without one may be a token
          new Form(List.of("@"), "://", "(?:(?!://)[^\\s\"]){0,2000}(?=@)"),
          // without a scheme; neither a time before a prompt, nor an image digest
          new Form(
              List.of("@"),
              "(?<![\\w./@-])",
              "(?![\\[(]?\\d++:)[^\\s:/'\"=,@]{1,100}+:[^\\s/'\"]{1,200}(?=@(?!sha\\d++:))"),
          new Form(List.of("user", "-u"), BEFORE_USER + "\"" + USER, "[^\"\\n]++"),
          new Form(List.of("user", "-u"), BEFORE_USER + "'" + USER, "[^'\\n]++"),
          new Form(List.of("user", "-u"), BEFORE_USER + USER, VALUE),
          new Form(List.of("pass"), "[?&][\\w.-]{0,60}" + PASSWORD + "=", "[^\\s&\"']++"),
          new Form(List.of("pass"), assigned(PASSWORD), NOT_HARMLESS + unlessInQuery(VALUE)),
          new Form(List.of("pass"), OPTION + PASSWORD + GAP, NOT_PROSE + VALUE));

  private static final List<Form> OTHERS =
      List.of(
          new Form(List.of("?", "&"), IN_QUERY + "|[?&][\\w.-]{0,60}" + NAME + "=", "[^\\s&\"']++"),
          new Form(IN_NAME, assigned(NAME), NOT_HARMLESS + unlessInQuery(VALUE)),
          new Form(IN_NAME, OPTION + NAME + GAP, NOT_PROSE + NOT_HARMLESS + VALUE),
          // JSON, and the text format of protobuf
          new Form(IN_NAME, NAME + "(?:\\\\?[\"']: ?|:)(?=\\\\?[\"'])", QUOTED),
          // a key of YAML, but not the verdict of etcdctl check perf
          new Form(
              IN_NAME,
              "(?:^[ \\t#-]*+|[{,] ?|: |['\"])(?!(?-i:PASS|Pass):)[\\w.-]{0,60}?"
                  + NAME
                  + "['\"]?[ \\t]*+:[ \\t]++",
              NOT_HARMLESS + "(?!\\*\\*\\*)\\S.*+"),
          // in a sentence, the name is more often followed by the reason for an error
          new Form(
              IN_NAME,
              "(?:(?<!or |/)"
                  + PASSWORD
                  + "|invalid (?:auth|jwt) token|"
                  + NAME
                  + "(?=: [\\w.=+-]{16})): ",
              VALUE),
          new Form(
              List.of("authorization"), "authorization[\"']?[:=] ?[\"']?(?:bearer|basic) ", VALUE),
          // etcd logs the values of variables that it does not know, and so cannot judge
          new Form(List.of("etcd_"), "environment[- ]variable[ =]ETCD_\\w{1,100}+=", VALUE),
          // a JSON Web Token, and a token of k3s
          new Form(List.of("eyj"), "(?<![\\w-])", "(?-i:eyJ)[\\w-]{8,}+\\.[\\w-]{8,}+\\.[\\w-]*+"),
          new Form(List.of("k10"), "\\b", "K10[0-9a-f]{64}::" + VALUE),
          new Form(
              List.of("private key-----"),
              "-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----\\s*+",
              "(?:[\\s\\\\]*+[a-z0-9+/=]++)++"));

  private static final List<Form> ALL = Stream.concat(LOGINS.stream(), OTHERS.stream()).toList();

  private SecretForms() {}

  /** A space after the sign, without one before it, ends an empty variable. */
  private static String assigned(String name) {
    return name + "(?:[ \\t]++=[ \\t]*+|=)";
  }

  /** Skips a parameter of a URL that is hidden already, so that the next ones remain. */
  private static String unlessInQuery(String value) {
    return "(?!\\*\\*\\*&)" + value;
  }

  static String withoutSecrets(String text) {
    return without(ALL, text);
  }

  static String withoutLogins(String text) {
    return without(LOGINS, text);
  }

  private static String without(List<Form> forms, String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    String shown = text;
    for (Form form : forms) {
      if (form.signs().stream().anyMatch(lower::contains)) {
        shown = form.pattern().matcher(shown).replaceAll("$1" + Secrets.HIDDEN);
      }
    }
    return shown;
  }
}
