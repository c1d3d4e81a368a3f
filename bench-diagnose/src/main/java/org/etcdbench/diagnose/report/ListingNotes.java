package org.etcdbench.diagnose.report;

import java.util.ArrayList;
import java.util.List;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Tone;

/** The notes below the table of a {@code cluster} command. */
public final class ListingNotes {
  private ListingNotes() {}

  /**
   * Builds the notes, which may be none.
   *
   * @param caveats phrases on what the command did not cover
   */
  public static Document of(List<Problem> problems, List<String> caveats) {
    List<Block.Note> notes = new ArrayList<>();
    for (Problem problem : problems) {
      String text =
          RowWords.sentence(problem.title()) + " " + String.join(" ", problem.sentences());
      notes.add(
          new Block.Note(DiagnosisView.tone(problem), problem.severity().name(), "", text, ""));
      notes.add(new Block.Note(Tone.NEUTRAL, "Advice", "", problem.advice(), ""));
    }
    caveats.forEach(
        text ->
            notes.add(new Block.Note(Tone.NEUTRAL, "INCOMPLETE", "", RowWords.sentence(text), "")));
    return Document.of("", List.of(new Block.Notes(notes)));
  }
}
