package org.etcdbench.cli.run;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.etcdbench.cli.console.LiveDisplay;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.util.Texts;

/**
 * The progress in a live display: the position, the time left and the phase, and below them what is
 * measured. A change of phase costs its caller no output, so it may precede a measurement.
 */
public final class LiveStatus {
  private final LiveDisplay display;
  private volatile Supplier<String> phase = () -> "";
  private volatile String note = "";

  public LiveStatus(LiveDisplay display) {
    this.display = display;
  }

  /**
   * Shows a new step, such as a run.
   *
   * @param position such as {@code run 9 of 68}; may be empty
   * @param clock the text of the time left; is called on another thread
   * @param subject what is measured; may be empty
   */
  public void begin(String position, Supplier<String> clock, String firstPhase, String subject) {
    phase(firstPhase);
    display.show(
        () ->
            Stream.of(Texts.join(", ", position, clock.get()) + ": " + phase.get(), subject, note)
                .filter(line -> !line.isEmpty())
                .map(RowWords::capitalized)
                .toList());
  }

  /** Shows the latency of an existing cluster's other clients in the latest run. */
  public void otherClients(String waited) {
    note = "other clients: " + waited;
  }

  public void phase(String name) {
    phase = () -> name;
  }

  /** Sets a phase whose text changes by itself; it is called on another thread. */
  void phase(Supplier<String> name) {
    phase = name;
  }

  public void answer(Optional<Document> soFar) {
    display.answer(soFar);
  }

  /** Shows that everything is measured. */
  public void finishing() {
    display.show(() -> List.of("Finishing"));
  }
}
