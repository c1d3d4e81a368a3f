package org.etcdbench.report.format;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.export.JUnitFormat;
import org.etcdbench.report.export.KeptResultJson;
import org.etcdbench.report.summary.ResultCommand;
import org.etcdbench.report.summary.Targets;
import org.etcdbench.report.view.SummaryView;
import org.etcdbench.report.view.SweepCurves;
import org.etcdbench.report.view.detail.ReportContext;

/** Presents tests under a fixed load, measured or imported. */
record RunPresenter(BenchResult result) implements Presenter {
  @Override
  public Document answer(Function<ResultCommand, String> commands) {
    return SummaryView.of(ReportContext.of(result).summary().withCommand(commands), result);
  }

  @Override
  public Document pageAnswer() {
    ReportContext context = ReportContext.of(result);
    return SweepCurves.lead(
        answer(ResultCommand::text), context.comparison(), List.of(result), context.summary());
  }

  @Override
  public void writeJson(Optional<Path> directory, Appendable out) throws IOException {
    KeptResultJson.write(result, directory.map(Path::toString).orElse(""), out);
  }

  @Override
  public void writeJUnit(Appendable out) throws IOException {
    JUnitFormat.write(result, out);
  }

  @Override
  public Outcome outcome() {
    Outcome measured = Outcome.ofMeasurement(result);
    return measured == Outcome.PASSED ? Outcome.of(Targets.of(result)) : measured;
  }
}
