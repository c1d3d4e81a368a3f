package org.etcdbench.core.profile;

/**
 * An error in a profile.
 *
 * @param what a one-line description
 */
public record Problem(SourceLocation place, String what) {
  @Override
  public String toString() {
    return place.where() + ": " + what;
  }
}
