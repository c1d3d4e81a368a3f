package org.etcdbench.core.access;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The TLS and authentication options, before any file is read. The password comes separately from a
 * file, the environment or a prompt.
 *
 * @param user null for an unauthenticated client
 * @param passwordFile null if the password has another source
 */
public record AccessSettings(Tls tls, @Nullable String user, @Nullable Path passwordFile) {
  /** Uses Java's default trust store and no credentials. */
  public static final AccessSettings NONE = new AccessSettings(Tls.DEFAULT, null, null);

  public AccessSettings {
    if (user != null && (user.isBlank() || user.indexOf(':') >= 0)) {
      // do not echo the value: the text after a colon may be a password
      throw new IllegalArgumentException(
          "user must be a user name only; the password is read from password-file, the environment or a prompt");
    }
    if (passwordFile != null && user == null) {
      throw new IllegalArgumentException("password-file requires user; specify both");
    }
  }

  /** Supplies passwords when there is no password file. */
  public interface Passwords {
    /** Returns the user's password, or empty if it is unavailable. */
    Optional<String> of(String user);
  }

  /**
   * Loads the TLS files and the password.
   *
   * @param passwords consulted if there is a user but no password file
   * @throws AccessException if a file is unusable
   * @throws IllegalArgumentException if there is a user but no password
   */
  public Access read(Passwords passwords) throws AccessException {
    TlsMaterial material = TlsFiles.read(tls);
    return new Access(material, user == null ? null : credentials(user, passwords));
  }

  private Credentials credentials(String name, Passwords passwords) throws AccessException {
    String password =
        passwordFile != null
            ? PasswordFile.read("password-file", passwordFile)
            : passwords
                .of(name)
                .orElseThrow(
                    () -> new IllegalArgumentException("user " + name + " has no password"));
    return new Credentials(name, password);
  }
}
