package org.etcdbench.report.imported;

/** A file cannot be imported. The message gives the location, the problem and the fix. */
public final class ImportException extends Exception {
  private static final long serialVersionUID = 1L;

  ImportException(String place, String message) {
    super(place + ": " + message);
  }
}
