package org.etcdbench.report.html;

import java.util.List;

/**
 * What fits one screen and one printed page: all that somebody brings to a meeting.
 *
 * @param title what was measured
 * @param circumstances when, and how often, briefly
 * @param badge whether the figures can be decided by
 * @param answer what they come to, in a sentence or two; may be empty
 * @param goals the user's own targets, and what became of them
 * @param pictures the figures of tests that can be compared with one another, as bars
 * @param further what to say of the tests that have no room here; may be empty
 * @param facts what else must be known, a line each
 * @param headline the key figures, which follow the answer; may be empty
 */
record Sheet(
    String title,
    List<String> circumstances,
    Badge badge,
    String answer,
    List<Goal> goals,
    List<Picture> pictures,
    String further,
    List<Fact> facts,
    List<KeyLine> headline) {
  Sheet {
    circumstances = List.copyOf(circumstances);
    goals = List.copyOf(goals);
    pictures = List.copyOf(pictures);
    facts = List.copyOf(facts);
    headline = List.copyOf(headline);
  }

  Sheet(
      String title,
      List<String> circumstances,
      Badge badge,
      String answer,
      List<Goal> goals,
      List<Picture> pictures,
      String further,
      List<Fact> facts) {
    this(title, circumstances, badge, answer, goals, pictures, further, facts, List.of());
  }

  /** A line of the headline; one without a label is a remark. */
  record KeyLine(String label, String text, Tone tone) {}

  /**
   * Whether figures can be decided by, in a word.
   *
   * @param reason why, and how sure they are, in sentences
   * @param command what to run for better ones; may be empty
   */
  record Badge(Tone tone, String word, String reason, String command) {}

  /**
   * What else must be known.
   *
   * @param command to copy, behind the text; may be empty
   */
  record Fact(String name, String text, String command) {}

  /** A target, or one value of the compared key, with what became of it. */
  record Goal(Tone tone, String word, String text) {}

  /**
   * Tests that share a scale.
   *
   * @param title what they have in common
   * @param key what their lines are told apart by
   * @param figure what the bars show
   * @param besides what the last column shows
   * @param compares whether there are changes
   */
  record Picture(
      String title,
      String key,
      String figure,
      String besides,
      boolean compares,
      List<Entry> tests) {
    Picture {
      tests = List.copyOf(tests);
    }
  }

  /** The lines of a test, the base first. */
  record Entry(String name, List<Line> lines) {
    Entry {
      lines = List.copyOf(lines);
    }
  }

  /**
   * The figures of a test for one value of the compared key.
   *
   * @param bar an {@code svg} element as long as the figure is great; may be empty
   * @param change against the base
   * @param besides another figure
   */
  record Line(String value, String bar, String figure, Table.Cell change, String besides) {}
}
