package org.etcdbench.report.format;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.report.capacity.CapacityAnswer;
import org.etcdbench.report.capacity.CapacityAnswer.Standing;
import org.etcdbench.report.capacity.CapacityJUnit;
import org.etcdbench.report.capacity.CapacityJson;
import org.etcdbench.report.capacity.CapacityView;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.summary.ResultCommand;

/** Presents capacity searches by their answers, because some trials overload on purpose. */
public record CapacityPresenter(BenchResult result) implements Presenter {
  @Override
  public Document answer(Function<ResultCommand, String> commands) {
    return CapacityView.of(result, commands);
  }

  @Override
  public void writeJson(Optional<Path> directory, Appendable out) throws IOException {
    CapacityJson.write(result, out);
  }

  @Override
  public void writeJUnit(Appendable out) throws IOException {
    CapacityJUnit.write(result, out);
  }

  @Override
  public Outcome outcome() {
    if (result.status() != BenchResult.Status.COMPLETE) {
      return Outcome.ofMeasurement(result);
    }
    List<Standing> standings =
        CapacityAnswer.of(result).stream().map(CapacityAnswer::standing).toList();
    boolean limitedByGenerator = standings.contains(Standing.GENERATOR);
    List<CapacityResult> searches = result.searches();
    if (searches.stream().allMatch(search -> search.asked().isPresent())) {
      return switch (TrialVerdict.all(
          searches.stream().map(CapacityResult::askedVerdict).toList())) {
        case HOLDS -> Outcome.PASSED;
        case FAILS -> Outcome.MISSED;
        case UNDECIDED -> limitedByGenerator ? Outcome.INVALID : Outcome.INCONCLUSIVE;
      };
    }
    if (limitedByGenerator) {
      return Outcome.INVALID;
    }
    if (standings.contains(Standing.NONE)) {
      return Outcome.MISSED;
    }
    return standings.contains(Standing.UNDECIDED) ? Outcome.INCONCLUSIVE : Outcome.PASSED;
  }
}
