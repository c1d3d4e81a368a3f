package org.etcdbench.core.access;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.etcdbench.core.text.NoTextException;
import org.etcdbench.core.text.TextFile;

/** Reads a password from a file. */
public final class PasswordFile {
  private static final int MAX_BYTES = 1 << 16;

  private PasswordFile() {}

  /**
   * Returns the file's only line, without trimming spaces.
   *
   * @param option the option name for error messages
   * @throws AccessException if the file is unreadable, empty or has several lines
   */
  public static String read(String option, Path file) throws AccessException {
    String text = text(option, file);
    String password = text.replaceFirst("(\\r\\n|\\r|\\n)\\z", "");
    if (password.isEmpty() || password.indexOf('\n') >= 0 || password.indexOf('\r') >= 0) {
      // do not echo the contents, which may be a secret
      throw new AccessException(
          option, file, "the file must contain only the password, on a single line", null);
    }
    return password;
  }

  private static String text(String option, Path file) throws AccessException {
    try {
      return TextFile.verbatim(file, MAX_BYTES);
    } catch (NoSuchFileException e) {
      // do not echo the path: the user may have passed the password by mistake
      throw new AccessException(
          option, "no such file; specify the path of a file that contains the password");
    } catch (NoTextException e) {
      throw new AccessException(option, file, "the file " + e.getMessage(), e);
    } catch (IOException e) {
      throw new AccessException(
          option, file, "cannot read the file: " + e.getClass().getSimpleName(), e);
    }
  }
}
