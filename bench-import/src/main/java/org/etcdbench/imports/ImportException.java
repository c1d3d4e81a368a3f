package org.etcdbench.imports;

import java.util.List;

/** A file cannot be imported. The message gives the location, the problem and the fix. */
public final class ImportException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient List<UnknownWord> unknownWords;

  ImportException(String place, String message) {
    this(place, message, List.of());
  }

  ImportException(String place, String message, List<UnknownWord> unknownWords) {
    super(place + ": " + message);
    this.unknownWords = List.copyOf(unknownWords);
  }

  /** Repeats an error with other words. */
  ImportException(ImportException error, List<UnknownWord> unknownWords) {
    super(error.getMessage(), error);
    this.unknownWords = List.copyOf(unknownWords);
  }

  /** The headings and cells whose meaning may resolve the error; empty if there are none. */
  public List<UnknownWord> unknownWords() {
    return unknownWords;
  }
}
