package org.etcdbench.imports;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A cell that ends with text in brackets, such as {@code 1 (for testing)} or {@code 256 (bytes)}.
 *
 * @param value the text before the brackets
 */
record Remark(String value, String text) {
  private static final Pattern FORM =
      Pattern.compile("(?<value>[^(\\[【]++)[(\\[【](?<text>[^()\\[\\]【】]++)[)\\]】]");

  /** Words that scale a number, so that ignoring them would misread it. */
  private static final Pattern UNIT =
      Pattern.compile(
          "(?i)(?:in )?(?:[kmgtwh万千%]|[kmgt]i?b.*|\\w*bytes?|thousands?|millions?|minutes?|hours?)"
              + "|[x×*]\\s*\\d.*|(?:per |each|/|每).*");

  static Optional<Remark> of(String cell) {
    Matcher matcher = FORM.matcher(cell);
    return matcher.matches()
        ? Optional.of(new Remark(matcher.group("value").strip(), matcher.group("text").strip()))
        : Optional.empty();
  }

  /** The cell as it would be if the brackets held its unit. */
  String asUnit() {
    return value + " " + text;
  }

  /** Whether the value means the same without the remark: it is no unit and no other figure. */
  boolean isAside(Column column) {
    return !UNIT.matcher(text).matches()
        && Cells.timeUnit(text).isEmpty()
        && !(Headings.of(text) instanceof Column.Figure)
        && !(column instanceof Column.Figure && text.chars().anyMatch(Character::isDigit));
  }
}
