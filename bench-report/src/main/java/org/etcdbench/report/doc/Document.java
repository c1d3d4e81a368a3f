package org.etcdbench.report.doc;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A report for people, independent of its format. All text is plain; the writers escape it.
 *
 * @param title may be empty in text formats
 * @param context short phrases below the page's title, such as the date
 * @param summary the first screen
 * @param sections the rest of the full report, built only if it is written
 */
public record Document(
    String title, List<String> context, List<Block> summary, Supplier<List<Section>> sections) {
  /** A document without context or sections. */
  public static Document of(String title, List<Block> summary) {
    return new Document(title, List.of(), summary, List::of);
  }

  /** Replaces the title, unless the new one is blank. */
  public Document titled(String other) {
    return other.isBlank() ? this : new Document(other, context, summary, sections);
  }

  public Document withContext(List<String> phrases) {
    return new Document(title, phrases, summary, sections);
  }

  /** Removes the command that the answer suggests. */
  public Document withoutCommand() {
    return withAnswer(Block.Answer::withoutCommand);
  }

  /** Appends sentences to the remarks of the answer. */
  public Document withRemarks(List<String> more) {
    return withAnswer(answer -> answer.withRemarks(more));
  }

  /** Puts a sentence before the text of the answer. */
  public Document openingWith(String sentence) {
    return withAnswer(answer -> answer.openingWith(sentence));
  }

  /** Makes a block the first evidence of the answer. */
  public Document leadingWith(Block evidence) {
    return withAnswer(answer -> answer.leadingWith(evidence));
  }

  /** Inserts a block directly after the answer, or at the start if there is none. */
  public Document afterAnswer(Block block) {
    List<Block> blocks = new ArrayList<>(summary);
    blocks.add(Iterables.indexOf(summary, Block.Answer.class::isInstance) + 1, block);
    return new Document(title, context, blocks, sections);
  }

  private Document withAnswer(UnaryOperator<Block.Answer> change) {
    List<Block> blocks =
        summary.stream()
            .map(block -> block instanceof Block.Answer answer ? change.apply(answer) : block)
            .toList();
    return new Document(title, context, blocks, sections);
  }

  /** Appends sections. */
  public Document plus(Supplier<List<Section>> more) {
    return new Document(
        title,
        context,
        summary,
        () -> Stream.concat(sections.get().stream(), more.get().stream()).toList());
  }
}
