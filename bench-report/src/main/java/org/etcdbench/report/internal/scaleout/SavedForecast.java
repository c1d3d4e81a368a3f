package org.etcdbench.report.internal.scaleout;

import java.util.List;
import org.etcdbench.core.scenario.Slo;
import org.etcdbench.report.scaleout.Forecast;

/** A forecast that is kept with its result, and the targets that it was checked against. */
public record SavedForecast(Forecast forecast, List<Slo> targets) {
  public SavedForecast {
    targets = List.copyOf(targets);
  }
}
