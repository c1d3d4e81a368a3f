package org.etcdbench.report.format;

import java.io.IOException;
import java.util.List;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.SizeSentence;
import org.etcdbench.report.compare.SizeSentences;
import org.etcdbench.report.format.terminal.Wrap;

/** What cluster sizes cost and bring, in sentences, below the step from one to the other. */
final class SizeText {
  private static final String BULLET = "- ";

  private SizeText() {}

  /**
   * Writes the sentences and a blank line behind them; nothing where no sizes are compared.
   *
   * @throws IOException if {@code out} does
   */
  static void write(Comparison comparison, Appendable out) throws IOException {
    List<SizeSentence> sentences = SizeSentences.of(comparison);
    String step = "";
    for (SizeSentence sentence : sentences) {
      if (!sentence.step().equals(step)) {
        step = sentence.step();
        out.append(step).append(":\n");
      }
      Wrap.write(BULLET, BULLET.length(), sentence.item(), Wrap.PROSE_WIDTH, out);
    }
    if (!sentences.isEmpty()) {
      out.append('\n');
    }
  }
}
