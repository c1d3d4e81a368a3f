package org.etcdbench.report.scaleout;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.etcdbench.core.result.member.QuorumText;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.scaleout.Advice.Effort;
import org.etcdbench.report.scaleout.Advice.Option;
import org.etcdbench.report.scaleout.Advice.Rank;

/** The sentences around the table of options: what to do, and what the table does not show. */
record OptionsAnswer(Forecast forecast, Advice advice) {
  /** The recommendation, and then the best option without new hardware. */
  List<String> sentences() {
    if (!forecast.predictsAnything()) {
      return List.of("This result does not support a prediction.");
    }
    Optional<Option> recommended = advice.ranked(Rank.RECOMMENDED);
    if (recommended.isEmpty()) {
      return List.of("No change is recommended: " + obstacle() + ".");
    }
    Option best = recommended.get();
    if (best.effort() == Effort.NONE) {
      return List.of("No change is needed: the cluster meets " + targets() + ".");
    }
    String first =
        best.action()
            + ": writes would take "
            + ms(best)
            + " instead of "
            + ms(advice.now())
            + ", and "
            + tolerance(best)
            + ".";
    return List.of(
        first, best.effort() == Effort.HARDWARE ? withoutHardware() : "It needs no new hardware.");
  }

  private boolean hasTargets() {
    return !advice.now().targets().isEmpty();
  }

  private String targets() {
    return Words.list(advice.now().targets().stream().map(one -> one.slo().text()).toList());
  }

  private String obstacle() {
    Recommendation rule = new Recommendation(advice.options());
    List<Option> faster = advice.options().stream().filter(rule::isFaster).toList();
    if (faster.isEmpty()) {
      return "the gain of each option is within the intervals";
    }
    return faster.stream().anyMatch(Recommendation::hasSoundSize)
        ? "no option is certain to meet " + targets()
        : "no faster option has an odd size of at least 3 members";
  }

  private String withoutHardware() {
    return advice
        .ranked(Rank.BEST_WITHOUT_HARDWARE)
        .map(
            option ->
                "Without new hardware, "
                    + RowWords.uncapitalized(option.action())
                    + ": writes would take "
                    + ms(option)
                    + ", and "
                    + tolerance(option)
                    + ".")
        .orElse(
            "No option without new hardware is "
                + (hasTargets() ? "certain to meet " + targets() : "clearly faster")
                + ".");
  }

  private static String ms(Option option) {
    return QuorumText.ms(option.meanMs().orElseThrow().value());
  }

  private String tolerance(Option option) {
    boolean fewer = option.failuresTolerated() < advice.now().failuresTolerated();
    return "the cluster would "
        + (fewer ? "tolerate only " : "still tolerate ")
        + Units.count(option.failuresTolerated(), "member failure");
  }

  /** The wait of slow members' own clients, withheld figures, and the forecast's conditions. */
  List<String> remarks() {
    List<Forecast.Size> sizes = forecast.tests().get(0).sizes();
    List<String> remarks = new ArrayList<>(List.of(slowestClients(sizes)));
    remarks.addAll(new MeasuredAnswer(forecast).sentences());
    sizes.stream()
        .filter(size -> size.latencyMs().isEmpty())
        .flatMap(size -> size.withheld().stream())
        .forEach(remarks::add);
    return Stream.concat(remarks.stream(), forecast.remarks().stream()).distinct().toList();
  }

  /** A mean over all members hides what the clients of one of them see. */
  private static String slowestClients(List<Forecast.Size> sizes) {
    return sizes.stream()
        .flatMap(size -> size.clients().stream())
        .findFirst()
        .map(Forecast.Clients::slowestWrites)
        .map(
            slowest ->
                "Writes through the slowest member take "
                    + (slowest.measured() ? "" : "about ")
                    + QuorumText.ms(slowest.currentMs())
                    + " now.")
        .orElse("Writes through slow members are not predicted, and can take much longer.");
  }
}
