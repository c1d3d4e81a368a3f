package org.etcdbench.core.observe.log;

import com.google.common.collect.ObjectArrays;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Texts that have the same meaning in etcd's output. Each is matched whatever the version, because
 * an excerpt rarely states that.
 */
public final class Phrases {
  /**
   * One text of at least two characters.
   *
   * @param constant whether the binaries of these versions contain it, which {@code PhrasesIT}
   *     checks
   */
  public record Phrase(String text, Versions versions, boolean constant) {}

  /** From this many phrases on, one pass over a text is faster than a search for each. */
  private static final int MANY = 4;

  private static final int BUCKETS = 1 << 10;

  private final List<Phrase> all;
  private final String[] texts;

  /**
   * The texts by their first two characters, because each line of a log is compared with dozens.
   */
  private final String[][] byInitial = new String[BUCKETS][];

  Phrases(List<Phrase> all) {
    this.all = List.copyOf(all);
    this.texts = all.stream().map(Phrase::text).toArray(String[]::new);
    Arrays.fill(byInitial, new String[0]);
    for (String text : texts) {
      int initial = bucket(text, 0);
      byInitial[initial] = ObjectArrays.concat(byInitial[initial], text);
    }
  }

  public static Phrases of(Phrases... parts) {
    return new Phrases(Stream.of(parts).flatMap(part -> part.all.stream()).toList());
  }

  /**
   * Texts of Go, the operating system or another program, which do not depend on etcd's version.
   */
  public static Phrases external(String... texts) {
    return Versions.ALL.compose(texts);
  }

  public List<Phrase> all() {
    return all;
  }

  /** Whether the text contains one of the phrases. */
  public boolean occurIn(String text) {
    if (texts.length >= MANY) {
      return occurAtAnyIndex(text);
    }
    for (String phrase : texts) {
      if (text.contains(phrase)) {
        return true;
      }
    }
    return false;
  }

  /** Whether the text begins with one of the phrases. */
  public boolean begin(String text) {
    return text.length() > 1 && occurAt(text, 0);
  }

  private boolean occurAtAnyIndex(String text) {
    for (int at = 0; at + 1 < text.length(); at++) {
      if (occurAt(text, at)) {
        return true;
      }
    }
    return false;
  }

  private static int bucket(String text, int at) {
    return (31 * text.charAt(at) + text.charAt(at + 1)) & (BUCKETS - 1);
  }

  private boolean occurAt(String text, int at) {
    for (String phrase : byInitial[bucket(text, at)]) {
      if (text.startsWith(phrase, at)) {
        return true;
      }
    }
    return false;
  }
}
