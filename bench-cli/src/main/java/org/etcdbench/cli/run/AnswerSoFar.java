package org.etcdbench.cli.run;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.time.Time;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.gate.InterimView;

/** Updates the answer in a live display between runs, whenever all plans have got equally far. */
final class AnswerSoFar {
  /**
   * The pause between updates as a multiple of their duration. An update reads all runs, so this
   * caps its cost in a long benchmark at 5%.
   */
  private static final int PAUSE_FACTOR = 20;

  private final LiveStatus status;
  private final List<RunTally> tallies;
  private final Time time;
  private final SortedMap<Integer, BenchResult> byPlan = new TreeMap<>();
  private long nextNs;

  AnswerSoFar(LiveStatus status, List<RunTally> tallies, Time time) {
    this.status = status;
    this.tallies = tallies;
    this.time = time;
    this.nextNs = time.nanoTime();
  }

  RunListener listener(int plan) {
    return new RunListener() {
      @Override
      public void firstOneCpuRunsEnded(BenchResult extraRuns) {
        update(() -> InterimView.of(List.of(extraRuns), 1, tallies.get(plan).repetitions()));
      }

      @Override
      public void repetitionEnded(int repetition, BenchResult soFar) {
        byPlan.put(plan, soFar);
        if (byPlan.size() == tallies.size()) {
          List<BenchResult> results = List.copyOf(byPlan.values());
          byPlan.clear();
          int repetitions = tallies.get(plan).repetitions();
          if (repetition < repetitions) {
            update(() -> InterimView.of(results, repetition, repetitions));
          }
        }
      }
    };
  }

  private void update(Supplier<Optional<Document>> answer) {
    long startNs = time.nanoTime();
    // a fork sees only its own repetition
    if (startNs - nextNs >= 0 && !tallies.get(0).plan().forked()) {
      status.answer(answer.get());
      nextNs = startNs + PAUSE_FACTOR * (time.nanoTime() - startNs);
    }
  }
}
