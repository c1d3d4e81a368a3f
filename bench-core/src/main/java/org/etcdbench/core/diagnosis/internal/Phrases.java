package org.etcdbench.core.diagnosis.internal;

import java.util.List;
import java.util.stream.Stream;

/**
 * Texts that have the same meaning in etcd's output. Each is matched whatever the version, because
 * an excerpt rarely states that.
 */
public record Phrases(List<Phrase> all) {
  /**
   * One text.
   *
   * @param constant whether the binaries of these versions contain it, which {@code PhrasesIT}
   *     checks
   */
  public record Phrase(String text, Versions versions, boolean constant) {}

  public static Phrases of(Phrases... parts) {
    return new Phrases(Stream.of(parts).flatMap(part -> part.all.stream()).toList());
  }

  /**
   * Texts of Go, the operating system or another program, which do not depend on etcd's version.
   */
  public static Phrases external(String... texts) {
    return Versions.ALL.compose(texts);
  }

  /** Whether the text contains one of the phrases. */
  public boolean occurIn(String text) {
    for (int i = 0; i < all.size(); i++) {
      if (text.contains(all.get(i).text())) {
        return true;
      }
    }
    return false;
  }

  /** Whether the text begins with one of the phrases. */
  public boolean begin(String text) {
    for (int i = 0; i < all.size(); i++) {
      if (text.startsWith(all.get(i).text())) {
        return true;
      }
    }
    return false;
  }
}
