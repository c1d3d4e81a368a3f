package org.etcdbench.diagnose.log;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.etcdbench.diagnose.fault.Fault;
import org.etcdbench.diagnose.fault.Symptom;
import org.etcdbench.diagnose.log.LogClock.Place;

/** Tells a member that stopped because it was removed from one that keeps trying to rejoin. */
final class Removal {
  private static final Symptom FINISHED =
      Symptom.of(Fault.RESOLVED)
          .titled("a member was removed, and has stopped")
          .advising("If that was planned, leave it stopped, and do not reuse its data directory.");

  /** A member logs one removal for each of its peers, and stops within this time. */
  private static final Duration STOP_TIME = Duration.ofSeconds(5);

  private static final int MAX_LINES = 1000;

  private final Consumer<FaultLine> report;
  private final List<FaultLine> lines = new ArrayList<>();
  private String id = "";
  private boolean restarted;
  private boolean replaced;

  Removal(Consumer<FaultLine> report) {
    this.report = report;
  }

  static boolean isReportedBy(FaultLine line) {
    return line.fault() == Fault.MEMBERSHIP_REJECTED
        && LogTexts.withError(line.entry()).contains("permanently removed");
  }

  /**
   * Takes a line that reports the removal.
   *
   * @param memberId empty if the log does not state it
   * @param starting whether the member has started, and not served clients yet
   */
  void take(FaultLine line, String memberId, boolean starting) {
    if (replaced) {
      end(any -> true);
    }
    restarted |=
        starting || (!lines.isEmpty() && line.place().isBeyond(STOP_TIME, lines.get(0).place()));
    id = memberId;
    if (lines.size() == MAX_LINES) {
      report.accept(lines.remove(MAX_LINES - 1));
    }
    lines.add(line);
  }

  /** A removed member cannot serve clients, so a new one has taken its place. */
  void served(Place place) {
    replaced = !lines.isEmpty() && place.isAfter(lines.get(lines.size() - 1).place());
  }

  /**
   * Reports the lines so far.
   *
   * @param confirmed whether other evidence shows that the cluster went on without this ID
   */
  void end(Predicate<String> confirmed) {
    boolean finished = replaced || (!restarted && confirmed.test(id));
    lines.forEach(
        line ->
            report.accept(finished ? new FaultLine(FINISHED, line.entry(), line.place()) : line));
    lines.clear();
    restarted = false;
    replaced = false;
  }
}
