package org.etcdbench.core.result.store;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;

/** Builds I/O errors that name both the file and the reason, unlike most JDK messages. */
public final class IoErrors {
  private IoErrors() {}

  /** An exception whose message is {@code cannot <act> <path>: <reason>}. */
  public static IOException describe(String act, Path path, IOException cause) {
    return new IOException("cannot " + act + " " + path + ": " + reason(cause), cause);
  }

  static String reason(IOException e) {
    if (e instanceof FileAlreadyExistsException) {
      return "a file with that name already exists";
    }
    if (e instanceof AccessDeniedException) {
      return "Permission denied";
    }
    if (e instanceof NoSuchFileException) {
      return "No such file or directory";
    }
    if (e instanceof FileSystemException system && system.getReason() != null) {
      return system.getReason();
    }
    String message = Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName());
    return e instanceof FileNotFoundException ? inLastParentheses(message) : message;
  }

  /** Extracts the reason from a java.io message of the form {@code path (reason)}. */
  private static String inLastParentheses(String message) {
    int open = message.lastIndexOf(" (");
    return open >= 0 && message.endsWith(")")
        ? message.substring(open + 2, message.length() - 1)
        : message;
  }
}
