package org.etcdbench.core.profile;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A number with a thousands separator that YAML reads as two list items, as in {@code [256,
 * 1,024]}.
 *
 * @param place location of the first item
 */
record CommaSplitNumber(SourceLocation place, String first, String second) {
  private static final Pattern FIRST = Pattern.compile("[1-9]\\d{0,2}");
  private static final Pattern THREE_DIGITS = Pattern.compile("\\d{3}");

  /** Finds the first comma-split number in a list. */
  static Optional<CommaSplitNumber> in(List<Node> items) {
    for (int i = 0; i + 1 < items.size(); i++) {
      if (items.get(i) instanceof ScalarNode first
          && items.get(i + 1) instanceof ScalarNode second
          && FIRST.matcher(first.text()).matches()
          && THREE_DIGITS.matcher(second.text()).matches()
          && (second.text().startsWith("0") || (joined(first, second) && !allJoined(items)))) {
        return Optional.of(new CommaSplitNumber(first.place(), first.text(), second.text()));
      }
    }
    return Optional.empty();
  }

  /** Returns whether the items are separated by a comma with no space. */
  private static boolean joined(ScalarNode first, ScalarNode second) {
    SourceLocation place = first.place();
    return place.origin() == SourceLocation.Origin.FILE
        && place.major() == second.place().major()
        && place.minor() + first.text().length() + 1 == second.place().minor();
  }

  /** If no comma in the list is followed by a space, a missing space is not suspicious. */
  private static boolean allJoined(List<Node> items) {
    for (int i = 0; i + 1 < items.size(); i++) {
      if (items.get(i) instanceof ScalarNode first
          && items.get(i + 1) instanceof ScalarNode second
          && !joined(first, second)) {
        return false;
      }
    }
    return true;
  }

  String message() {
    return first
        + ","
        + second
        + " is read as two list items; for one number, write "
        + first
        + second;
  }
}
