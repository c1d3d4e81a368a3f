package org.etcdbench.core.profile;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts the YAML parser's multi-line error into a one-line problem. */
final class YamlSyntaxError {
  /** The position in the message; the exception's location points at the previous token. */
  private static final Pattern MARK = Pattern.compile("in 'reader', line (\\d+), column (\\d+)");

  private YamlSyntaxError() {}

  static ProfileException of(String file, JsonProcessingException e) {
    return new ProfileException(
        place(file, e), "invalid YAML: " + sentence(e.getOriginalMessage()));
  }

  private static SourceLocation place(String file, JsonProcessingException e) {
    return MARK.matcher(e.getOriginalMessage())
        .results()
        .reduce((first, last) -> last)
        .map(mark -> SourceLocation.inFile(file, group(mark, 1), group(mark, 2)))
        .orElseGet(() -> place(file, e.getLocation()));
  }

  private static SourceLocation place(String file, @Nullable JsonLocation location) {
    return location == null
        ? SourceLocation.of(file)
        : SourceLocation.inFile(file, location.getLineNr(), location.getColumnNr());
  }

  private static int group(MatchResult mark, int number) {
    return Integer.parseInt(mark.group(number));
  }

  /** Strips positions and source excerpts, which are indented, and parser event details. */
  private static String sentence(String message) {
    return message
        .lines()
        .filter(line -> !line.isBlank() && !line.startsWith(" "))
        .collect(Collectors.joining(", "))
        .replaceFirst(", got this instead: <.*", "");
  }
}
