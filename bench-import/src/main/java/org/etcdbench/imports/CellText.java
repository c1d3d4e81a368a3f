package org.etcdbench.imports;

import com.google.common.base.CharMatcher;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removes formatting from table cells and headings. */
final class CellText {
  /** HTML tags and spaces, strikethrough text, footnote references and error margins. */
  private static final Pattern IGNORED =
      Pattern.compile(
          "</?(?:b|i|em|strong|code|span|font|small|u)(?:"
              + " [^>]*)?>|<br\\s*/?>|&nbsp;|~~.+?~~|\\[\\^[^\\]]+\\]"
              + "|\\(?\\s*(?:±|\\+/-)\\s*[\\d.,]+\\s*%?\\s*\\)?");

  /** The change against an earlier figure, as in {@code 410 (+8%)} or {@code 3.1 ms [-6%]}. */
  private static final Pattern CHANGE =
      Pattern.compile(
          "(?<=\\S)\\s?[(\\[]\\s?(?:[+\\-\u2013\u2191\u2193\u25b2\u25bc]\\s?[\\d.,]{1,20}\\s?[%x\u00d7]?|[\\d.,]{1,20}\\s?[%x\u00d7])\\s?[)\\]]$");

  private static final Pattern SUPERSCRIPT = Pattern.compile("<sup>\\s*([^<]*?)\\s*</sup>");
  private static final Pattern LINK = Pattern.compile("!?\\[([^\\]]*)\\]\\([^)]*\\)");
  private static final Pattern EMPHASIS = Pattern.compile("(\\*\\*|`|\\*)(?=\\S)(.+?)(?<=\\S)\\1");
  private static final Pattern CAMEL_CASE = Pattern.compile("(?<=[a-z]{2})(?=[A-Z])");
  private static final Pattern HEADING_MARKUP = Pattern.compile("[*`\"]|<br\\s*/?>|&nbsp;");
  private static final Pattern LOOSE_STAR = Pattern.compile("^\\*(?!\\*)|(?<!\\*)\\*$");
  private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"");

  /** A superscript exponent of ten, which Unicode normalization would turn into plain digits. */
  private static final Pattern POWER_OF_TEN =
      Pattern.compile("(?<![\\d.,])10([\u207a\u207b]?[\u2070\u00b9\u00b2\u00b3\u2074-\u2079]+)");

  /** Superscripts, subscripts, circled digits and fractions, which also normalize to digits. */
  private static final Pattern OTHER_DIGITS = Pattern.compile("\\p{No}|\\^");

  /** The characters of most cells. None of the patterns above matches a text of only these. */
  private static final CharMatcher WITHOUT_MARKUP =
      CharMatcher.inRange(' ', 'z').and(CharMatcher.noneOf("<&[+*`\"^"));

  private static final Set<String> EMPTY =
      Set.of(
          "", "-", "--", "---", "—", "–", "−", "/", "?", "n/a", "#n/a", "n.a.", "na", "nan", "null",
          "none", "unknown", "未知", "无", "未测");

  private CellText() {}

  /**
   * Returns the cell without markup; empty for a blank cell or a placeholder such as n/a.
   *
   * @throws IllegalArgumentException if the cell has an ambiguous digit, such as a footnote marker
   */
  static Optional<String> of(String cell) {
    String text = plain(cell);
    return isEmpty(text) ? Optional.empty() : Optional.of(text);
  }

  /** Returns the cell without markup, or as it is if it has an ambiguous digit. */
  static String lenient(String cell) {
    try {
      return plain(cell);
    } catch (IllegalArgumentException e) {
      return cell.strip();
    }
  }

  /** Whether the cell is blank or a plain placeholder. */
  static boolean isEmpty(String cell) {
    return EMPTY.contains(cell.strip().toLowerCase(Locale.ROOT));
  }

  /** A figure without the change that follows it. */
  static String withoutChange(String text) {
    return CHANGE.matcher(text).replaceFirst("").strip();
  }

  private static String plain(String cell) {
    if (WITHOUT_MARKUP.matchesAllOf(cell)) {
      return cell.strip();
    }
    String raised = SUPERSCRIPT.matcher(IGNORED.matcher(cell).replaceAll(" ")).replaceAll("^$1");
    String linked = LINK.matcher(raised).replaceAll("$1").strip();
    String unquoted =
        QUOTED.matcher(linked).matches() ? linked.substring(1, linked.length() - 1) : linked;
    String plain = LOOSE_STAR.matcher(EMPHASIS.matcher(unquoted).replaceAll("$2")).replaceAll("");
    String powers = POWER_OF_TEN.matcher(plain).replaceAll("10**$1");
    Matcher other =
        OTHER_DIGITS.matcher(powers.replaceAll("10\\*\\*\\S+", "").replaceAll("10\\^-?\\d+", ""));
    if (other.find()) {
      throw new IllegalArgumentException(
          "'"
              + other.group()
              + "' could be an exponent, a fraction or a footnote marker; write the number in"
              + " plain digits, got: '"
              + cell.strip()
              + "'");
    }
    return Normalizer.normalize(powers, Normalizer.Form.NFKC).replace('\u2212', '-').strip();
  }

  /** Returns a heading in lower case, without markup. */
  static String heading(String heading) {
    String spaced = CAMEL_CASE.matcher(heading).replaceAll(" ");
    return Normalizer.normalize(
            HEADING_MARKUP.matcher(spaced).replaceAll(" "), Normalizer.Form.NFKC)
        .toLowerCase(Locale.ROOT)
        .strip();
  }
}
