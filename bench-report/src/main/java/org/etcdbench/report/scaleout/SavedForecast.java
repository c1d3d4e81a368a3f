package org.etcdbench.report.scaleout;

import java.util.List;
import org.etcdbench.core.scenario.Slo;

/** A forecast that is kept with its result, and the targets that it was checked against. */
public record SavedForecast(Forecast forecast, List<Slo> targets) {
  public SavedForecast {
    targets = List.copyOf(targets);
  }
}
