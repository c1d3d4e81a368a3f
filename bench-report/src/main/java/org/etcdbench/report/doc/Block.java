package org.etcdbench.report.doc;

import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.chart.Chart;

/** An element of a {@link Document}. */
public sealed interface Block
    permits Table,
        Block.Answer,
        Block.Prose,
        Block.Items,
        Block.Notes,
        Block.Facts,
        Block.Verbatim,
        Block.Group,
        Block.Folded,
        Block.Plots,
        Block.Bars,
        Block.Graphic,
        Block.Fitted {
  /**
   * A status word and the answer that it qualifies. All other parts may be empty.
   *
   * @param conditions when the answer holds; these sentences follow it directly
   * @param evidence a table or chart that belongs to the answer, and precedes its remarks
   * @param reason why this status applies; a terminal keeps its line breaks
   * @param command what to run next
   */
  record Answer(
      Tone tone,
      String word,
      String text,
      List<String> conditions,
      List<KeyLine> figures,
      List<Block> evidence,
      List<String> remarks,
      String reason,
      String command)
      implements Block {
    /** The first sentence is the answer, and the others are remarks. */
    public static Answer of(Tone tone, String word, List<String> sentences, String reason) {
      return new Answer(
          tone,
          word,
          sentences.get(0),
          List.of(),
          List.of(),
          List.of(),
          sentences.subList(1, sentences.size()),
          reason,
          "");
    }

    /** Moves the reason from beside the status word to the end. */
    public Answer withReasonAsRemark() {
      return new Answer(tone, word, text, conditions, figures, evidence, remarks, "", command)
          .withRemarks(List.of(reason));
    }

    public Answer withRemarks(List<String> more) {
      return new Answer(
          tone,
          word,
          text,
          conditions,
          figures,
          evidence,
          Stream.concat(remarks.stream(), more.stream()).toList(),
          reason,
          command);
    }

    /** Makes a sentence the answer. The earlier text follows it directly. */
    Answer openingWith(String sentence) {
      List<String> rest = Stream.concat(Stream.of(text), conditions.stream()).toList();
      return new Answer(tone, word, sentence, rest, figures, evidence, remarks, reason, command);
    }

    Answer withEvidence(List<Block> other) {
      return new Answer(tone, word, text, conditions, figures, other, remarks, reason, command);
    }

    public Answer withoutCommand() {
      return new Answer(tone, word, text, conditions, figures, evidence, remarks, reason, "");
    }

    /** Puts a block directly below the answer. The key figures become a list that follows it. */
    Answer leadingWith(Block first) {
      Block list =
          new Facts(figures.stream().map(line -> new Fact(line.label(), line.text())).toList());
      List<Block> all = Stream.concat(Stream.of(first, list), evidence.stream()).toList();
      return new Answer(tone, word, text, conditions, List.of(), all, remarks, reason, command);
    }
  }

  /** A paragraph. An empty one is omitted. */
  record Prose(String text) implements Block {}

  /** A bulleted list. */
  record Items(List<String> items) implements Block {}

  /** A list in which each item has a status word. */
  record Notes(List<Note> notes) implements Block {}

  /** A list of names and values. */
  record Facts(List<Fact> facts) implements Block {}

  /** Preformatted text. The label may be empty. */
  record Verbatim(String label, String text) implements Block {}

  /** Blocks under a subheading. */
  record Group(String title, List<Block> blocks) implements Block {}

  /** A group that HTML and Markdown show collapsed. */
  record Folded(String title, List<Block> blocks) implements Block {}

  /** Charts side by side, of which those of one unit share a scale. Text formats omit them. */
  record Plots(List<Figure> figures) implements Block {
    public List<Chart> charts() {
      return figures.stream().map(Figure::chart).toList();
    }
  }

  /** The bar charts of the page's first screen. Text formats omit them. The title may be empty. */
  record Bars(String title, List<BarTable> tables) implements Block {}

  /** Blocks that are built only for the HTML page, and what text formats show instead. */
  record Graphic(Supplier<List<Block>> page, List<Block> text) implements Block {}

  /**
   * Content that a terminal summary shortens to fit one screen. A summary has at most one.
   *
   * @param full shown everywhere else
   * @param variant builds variants 0 to {@code variants - 1}, from the longest to the shortest
   */
  record Fitted(List<Block> full, int variants, IntFunction<List<Block>> variant) implements Block {
    /** The sentence that accounts for what a variant omits. */
    public static String omitted(int count, String noun) {
      return "The full report (--full) has " + Units.count(count, "more " + noun) + ".";
    }
  }

  /** A key figure of an answer. */
  record KeyLine(String label, String text, Tone tone) {}

  /**
   * An item with a status word.
   *
   * @param head a code, such as that of a finding; may be empty
   * @param scope the tests that it applies to; empty for all
   */
  record Note(Tone tone, String word, String head, String text, String scope) {
    /** The note without its status word. */
    public String sentence() {
      return (head.isEmpty() ? "" : head + ": ")
          + text
          + (scope.isEmpty() ? "" : " (" + scope + ")");
    }
  }

  /**
   * A name and its value.
   *
   * @param link a file beside the page; may be empty
   * @param command follows the value; may be empty
   */
  record Fact(String name, String value, String link, String command) {
    public Fact(String name, String value) {
      this(name, value, "", "");
    }
  }
}
