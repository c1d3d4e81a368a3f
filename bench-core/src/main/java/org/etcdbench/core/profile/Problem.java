package org.etcdbench.core.profile;

import java.util.Objects;

/**
 * An error in a profile.
 *
 * @param where {@code file:line:column}, the file name alone, or an override such as {@code -p
 *     conns=0}
 * @param what a one-line description
 */
record Problem(String where, String what) {
  Problem {
    Objects.requireNonNull(where, "where is null");
    Objects.requireNonNull(what, "what is null");
  }

  @Override
  public String toString() {
    return where + ": " + what;
  }
}
