package org.etcdbench.report.format;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.summary.ResultCommand;
import org.etcdbench.report.view.detail.ReportContext;
import org.etcdbench.report.view.detail.RunView;

/** Presents one result to people and to programs. Each kind of result has one implementation. */
public interface Presenter {
  /** The presenter for the result's kind. */
  static Presenter of(BenchResult result) {
    return switch (result.kind()) {
      case RUN -> new RunPresenter(result);
      case CAPACITY -> new CapacityPresenter(result);
      case DISTURBANCE -> new DisturbPresenter(result);
    };
  }

  BenchResult result();

  /**
   * The first screen, and the sections that only this kind has.
   *
   * @param commands writes a suggested command; an empty text omits it
   */
  Document answer(Function<ResultCommand, String> commands);

  /** The answer on the HTML page. */
  default Document pageAnswer() {
    return answer(ResultCommand::text);
  }

  /** The full report for a terminal or Markdown. */
  default Document document() {
    return answer(ResultCommand::text).plus(() -> RunView.forText(result()));
  }

  /** The number of notes in the full report. */
  default int notes() {
    return ReportContext.of(result()).summary().notes();
  }

  /** Writes the JSON of the command that measured the result, and saved it in this directory. */
  void writeJson(Optional<Path> directory, Appendable out) throws IOException;

  void writeJUnit(Appendable out) throws IOException;

  Outcome outcome();
}
