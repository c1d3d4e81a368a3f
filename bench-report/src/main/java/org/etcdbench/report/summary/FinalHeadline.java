package org.etcdbench.report.summary;

import java.util.Optional;
import org.etcdbench.report.common.internal.Texts;
import org.etcdbench.report.summary.internal.run.FaultTolerance;

/**
 * Gives the headline of the tests its final opening, and adds what other clients saw and sent.
 *
 * @param acrossResults whether separate results are compared
 */
record FinalHeadline(
    Headlines headlines, OtherClients otherClients, OtherTraffic traffic, boolean acrossResults) {

  /**
   * Completes the headline that the worst outcome was found in.
   *
   * @param undecided the answer if no valid test has a significant change
   */
  Headline of(WorstOutcome worst, Optional<String> undecided) {
    Headline ofTests = worst.completed();
    if (ofTests.isEmpty()) {
      return Headline.NONE;
    }
    String slowMembers = new ClientRemarks(worst.comparison()).afterChange().orElse("");
    // a conclusion about sizes ends with their fault tolerance
    String tolerance =
        ofTests.conclusion().isEmpty() ? "" : FaultTolerance.conclusion(headlines.voters());
    Headline headline =
        undecided
            .filter(any -> !worst.hasSetback())
            .or(() -> worst.opening().map(text -> Texts.join(" ", text, slowMembers)))
            .map(opening -> Texts.join(" ", opening, otherClients.loss().orElse(""), tolerance))
            .map(ofTests::withConclusion)
            .orElse(ofTests);
    return acrossResults ? withOtherClients(headline) : headline;
  }

  private Headline withOtherClients(Headline ofTests) {
    Headline headline = otherClients.addTo(ofTests);
    return traffic.differs()
        ? headline.withFirstCondition(traffic.sentence().orElseThrow())
        : headline;
  }
}
