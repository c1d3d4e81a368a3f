package org.etcdbench.core.access;

/**
 * The name and password of an etcd user.
 *
 * @param user must not be blank
 * @param password never printed or saved in a result
 */
public record Credentials(String user, String password) {

  public Credentials {
    if (user.isBlank()) {
      throw new IllegalArgumentException("user must not be blank");
    }
  }

  @Override
  public String toString() {
    return "Credentials[user=" + user + "]";
  }
}
