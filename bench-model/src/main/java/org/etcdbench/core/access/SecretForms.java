package org.etcdbench.core.access;

import com.google.common.base.CharMatcher;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The forms in which text contains secrets. Each repetition is possessive or bounded, because the
 * text may be long.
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
          + "|(?<![a-z])p(?:ass|w)|pwd|secret|credentials?"
          + "|(?<!auth-|etcd_auth_|cluster[-_])token"
          + "|(?:api|access|secret|private|certificate)[-_]?key)";

  /** Each {@link #NAME} ends with one of these. */
  private static final List<String> ENDINGS =
      List.of(
          "password",
          "passwd",
          "passphrase",
          "pass",
          "pw",
          "pwd",
          "secret",
          "credential",
          "credentials",
          "token",
          "key");

  private static final CharMatcher NOT_BLANK = CharMatcher.noneOf(" \t");

  private static final String IN_QUERY =
      "[?&][\\w.-]{0,60}(?:key|sig|signature|auth|session|code)=";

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

  /** Excludes an option that a sentence only mentions, or that has no value. */
  private static final String NOT_PROSE =
      "(?![-&|;<>]|(?:is|was|are|and|or|to|for|with|in|must|cannot|requires|needs|flag|option)"
          + "(?![^\\s,.:;]))";

  /** Between an option and its value: in a command, a continued line or a JSON array. */
  private static final String GAP = "(?:(?:\\h|\\\\\\r?\\n)++|\", ?(?=\"[^-]))";

  /** {@code --secret NAME} of {@code workers} names a Kubernetes Secret. */
  private static final String OPTION = "(?<![\\w-])(?!--no-|--secret\\s)--?(?=[a-z])[\\w.-]{0,60}?";

  /** Neither a part of a path, nor a key such as {@code user:17:name}. */
  private static final String BEFORE_USER =
      "(?=[u-])(?:(?<![a-z/])user(?:name)?(?!:\\w)[\"']?(?:[ \\t]*+[=:][ \\t]*+|"
          + GAP
          + "(?:add )?)|(?<!\\S)-u[ \\t]++)";

  /** Kubernetes' users and the IDs in {@code docker run --user} have colons too. */
  private static final String USER = "(?!system:|\\d++:\\d++(?!\\S))[^\\s:='\",]{1,200}+:(?!//)";

  /**
   * A pattern whose match is replaced, apart from its first group.
   *
   * @param possible tests the text in lower case, to spare most lines of a log the slow pattern
   */
  private record Form(Predicate<String> possible, Pattern pattern) {
    Form(Predicate<String> possible, String before, String secret) {
      this(possible, Pattern.compile("(?im)(" + before + ")" + secret));
    }
  }

  private static final Predicate<String> HAS_USER = has("user", "-u").and(has(":"));

  private static final Predicate<String> HAS_OPTION =
      has(ENDINGS.toArray(String[]::new)).and(Pattern.compile("(?<![\\w-])--?[a-z]").asPredicate());

  /** An upper-case name with a prefix, such as {@code K3S_TOKEN}. */
  private static final String VARIABLE = "(?<![\\w/])(?=(?-i:[A-Z][A-Z\\d_]{1,60}+)=)\\w{1,60}?";

  /** The forms that no name, path or key of a user has. */
  private static final List<Form> CREDENTIALS =
      List.of(
          // the password of a URL may have any character, and a user without one may be a token
          new Form(has("@"), "://", "(?:(?!://)[^\\s\"]){0,2000}(?=@)"),
          // without a scheme; neither a time before a prompt, nor an image digest
          new Form(
              has("@"),
              "(?<![\\w./@-])",
              "(?![\\[(]?\\d++:)[^\\s:/'\"=,@]{1,100}+:[^\\s/'\"]{1,200}(?=@(?!sha\\d++:))"),
          new Form(HAS_USER, BEFORE_USER + "\"" + USER, "[^\"\\n]++"),
          new Form(HAS_USER, BEFORE_USER + "'" + USER, "[^'\\n]++"),
          new Form(HAS_USER, BEFORE_USER + USER, VALUE),
          new Form(has("?", "&"), IN_QUERY + "|[?&][\\w.-]{0,60}" + NAME + "=", "[^\\s&\"']++"),
          new Form(
              hasNameBefore("="),
              "(?:" + OPTION + "|" + VARIABLE + ")" + NAME + "=",
              NOT_HARMLESS + unlessInQuery(VALUE)),
          new Form(HAS_OPTION, OPTION + NAME + GAP, NOT_PROSE + NOT_HARMLESS + VALUE),
          new Form(has("sshpass"), "\\bsshpass -p ?", VALUE),
          new Form(has("authorization"), "authorization[\"']?[:=] ?[\"']?(?:bearer|basic) ", VALUE),
          // etcd logs the values of variables that it does not know, and so cannot judge
          new Form(has("etcd_"), "environment[- ]variable[ =]ETCD_\\w{1,100}+=", VALUE),
          // a JSON Web Token, and a token of k3s
          new Form(has("eyj"), "(?<![\\w-])", "(?-i:eyJ)[\\w-]{8,}+\\.[\\w-]{8,}+\\.[\\w-]*+"),
          new Form(has("k10"), "\\b", "K10[0-9a-f]{64}::" + VALUE),
          new Form(
              has("private key-----"),
              "-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----\\s*+",
              "(?:[\\s\\\\]*+[a-z0-9+/=]++)++"));

  /** A value behind the word password. In a sentence, the reason for an error may follow it. */
  private static final List<Form> PASSWORDS =
      List.of(
          new Form(hasNameBefore("="), assigned(PASSWORD), NOT_HARMLESS + unlessInQuery(VALUE)),
          new Form(hasNameBefore(":"), "(?<!or |/)" + PASSWORD + ": ", VALUE));

  /** A value behind any {@link #NAME}, which in a user's own words is more often a label. */
  private static final List<Form> GUESSES =
      List.of(
          new Form(hasNameBefore("="), assigned(NAME), NOT_HARMLESS + unlessInQuery(VALUE)),
          // JSON, and the text format of protobuf
          new Form(hasNameBefore(":\"'\\"), NAME + "(?:\\\\?[\"']: ?|:)(?=\\\\?[\"'])", QUOTED),
          // a key of YAML, but not the verdict of etcdctl check perf
          new Form(
              hasNameBefore(":\"'"),
              "(?:^[ \\t#-]*+|[{,] ?|: |['\"])(?!(?-i:PASS|Pass):)[\\w.-]{0,60}?"
                  + NAME
                  + "['\"]?[ \\t]*+:[ \\t]++",
              NOT_HARMLESS + "(?!\\*\\*\\*)\\S.*+"),
          new Form(
              hasNameBefore(":"),
              "(?:invalid (?:auth|jwt) token|" + NAME + "(?=: [\\w.=+-]{16})): ",
              VALUE));

  private SecretForms() {}

  private static Predicate<String> has(String... signs) {
    return text -> Stream.of(signs).anyMatch(text::contains);
  }

  /** Whether the next character after a name, apart from spaces, is one of these. */
  private static Predicate<String> hasNameBefore(String marks) {
    return text -> ENDINGS.stream().anyMatch(ending -> isBefore(text, ending, marks));
  }

  private static boolean isBefore(String text, String word, String marks) {
    for (int at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1)) {
      int next = NOT_BLANK.indexIn(text, at + word.length());
      if (next >= 0 && marks.indexOf(text.charAt(next)) >= 0) {
        return true;
      }
    }
    return false;
  }

  /** A space after the sign, without one before it, ends an empty variable. */
  private static String assigned(String name) {
    return name + "(?:[ \\t]++=[ \\t]*+|=)";
  }

  /** Skips a parameter of a URL that is hidden already, so that the next ones remain. */
  private static String unlessInQuery(String value) {
    return "(?!\\*\\*\\*&)" + value;
  }

  static String withoutCredentials(String text) {
    return without(CREDENTIALS, text);
  }

  static String withoutPasswords(String text) {
    return without(PASSWORDS, withoutCredentials(text));
  }

  static String withoutSecrets(String text) {
    return without(PASSWORDS, without(GUESSES, withoutCredentials(text)));
  }

  private static String without(List<Form> forms, String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    String shown = text;
    for (Form form : forms) {
      if (form.possible().test(lower)) {
        shown = form.pattern().matcher(shown).replaceAll("$1" + Secrets.HIDDEN);
      }
    }
    return shown;
  }
}
