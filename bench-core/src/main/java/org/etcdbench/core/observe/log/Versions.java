package org.etcdbench.core.observe.log;

import com.google.common.collect.Range;
import java.util.stream.Stream;

/**
 * The minor versions of etcd 3 that print a phrase, according to the source of 3.3.27, 3.4.45,
 * 3.5.33, 3.6.14 and 3.7.1 with their bbolt and raft. An earlier patch release may lack it. 3.4 has
 * both the text log of 3.3 and the JSON log of 3.5.
 */
public enum Versions {
  ALL(Range.atLeast(3)),
  FROM_3_4(Range.atLeast(4)),
  FROM_3_4_TO_3_5(Range.closed(4, 5)),
  FROM_3_4_TO_3_6(Range.closed(4, 6)),
  FROM_3_5(Range.atLeast(5)),
  FROM_3_5_TO_3_6(Range.closed(5, 6)),
  FROM_3_6(Range.atLeast(6)),
  ONLY_3_3(Range.closed(3, 3)),
  ONLY_3_4(Range.closed(4, 4)),
  ONLY_3_5(Range.closed(5, 5)),
  ONLY_3_6(Range.closed(6, 6)),
  UNTIL_3_4(Range.closed(3, 4)),
  UNTIL_3_5(Range.closed(3, 5));

  private final Range<Integer> minors;

  Versions(Range<Integer> minors) {
    this.minors = minors;
  }

  public boolean include(int minor) {
    return minors.contains(minor);
  }

  /** Phrases that are part of a string constant in these versions. */
  public Phrases print(String... texts) {
    return phrases(true, texts);
  }

  /** Phrases that these versions put together from a format and its arguments. */
  public Phrases compose(String... texts) {
    return phrases(false, texts);
  }

  private Phrases phrases(boolean constant, String... texts) {
    return new Phrases(
        Stream.of(texts).map(text -> new Phrases.Phrase(text, this, constant)).toList());
  }
}
