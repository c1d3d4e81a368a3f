package org.etcdbench.jmh.paired;

import java.io.PrintWriter;
import org.etcdbench.core.result.IterationResult;
import org.etcdbench.core.run.RunListener;
import org.etcdbench.core.scenario.Scenario;

/** Prints a marker at the start and end of each measured iteration. */
record WindowMarks(PrintWriter out) implements RunListener {

  @Override
  public void iterationStarted(Scenario scenario, IterationResult.Kind kind, int index) {
    if (kind == IterationResult.Kind.MEASUREMENT) {
      out.println(Generator.BEGINS);
    }
  }

  @Override
  public void iterationEnded(Scenario scenario, IterationResult iteration) {
    if (iteration.kind() == IterationResult.Kind.MEASUREMENT) {
      out.println(Generator.ENDS);
    }
  }
}
