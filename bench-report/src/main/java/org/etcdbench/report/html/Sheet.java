package org.etcdbench.report.html;

import java.util.List;
import org.etcdbench.report.internal.doc.BarTable;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Document;
import org.etcdbench.report.internal.doc.Section;
import org.etcdbench.report.internal.doc.Tone;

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
    List<BarTable> pictures,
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
      List<BarTable> pictures,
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

  Document document(List<Section> sections) {
    List<Block> blocks =
        List.of(
            new Block.Answer(
                badge.tone(),
                badge.word(),
                answer,
                headline.stream()
                    .filter(line -> !line.label().isEmpty())
                    .map(line -> new Block.KeyLine(line.label(), line.text(), line.tone()))
                    .toList(),
                headline.stream()
                    .filter(line -> line.label().isEmpty())
                    .map(KeyLine::text)
                    .toList(),
                badge.reason(),
                badge.command()),
            new Block.Notes(
                goals.stream()
                    .map(goal -> new Block.Note(goal.tone(), goal.word(), "", goal.text(), ""))
                    .toList()),
            new Block.Bars(pictures),
            new Block.Prose(further),
            new Block.Facts(
                facts.stream()
                    .map(fact -> new Block.Fact(fact.name(), fact.text(), "", fact.command()))
                    .toList()));
    return new Document(title, circumstances, blocks, () -> sections);
  }
}
