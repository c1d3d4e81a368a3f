package org.etcdbench.report.summary;

import java.util.List;
import java.util.Optional;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.compare.ComparedKey;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.QuotaBoundary;
import org.etcdbench.report.summary.Sentences.Role;

/** Selects the sentences of a summary, and gives each its role. */
final class AnswerSentences {
  private final List<BenchResult> results;
  private final Comparison comparison;
  private final OtherClients otherClients;
  private final OtherTraffic traffic;
  private final MemberRemarks members;
  private final ClientRemarks clients;

  AnswerSentences(List<BenchResult> results, Comparison comparison, OtherClients otherClients) {
    this.results = results;
    this.comparison = comparison;
    this.otherClients = otherClients;
    this.traffic = new OtherTraffic(results, comparison);
    this.members =
        new MemberRemarks(results, comparison, IdenticalMembers.explanation(results, comparison));
    this.clients = new ClientRemarks(comparison);
  }

  /**
   * The sentences of a summary that has no headline.
   *
   * @param handled describes the load that the cluster handled; may be empty
   */
  Sentences withoutHeadline(String handled) {
    Sentences sentences = new Sentences().add(Role.PREMISE, Simulation.sentences(results));
    ImportedChecks.addTo(sentences, comparison, Role.ANSWER);
    Sentences kubernetes = kubernetes();
    if (kubernetes.hasAnswer()) {
      sentences.add(kubernetes);
    } else if (!isAmbiguous()) {
      sentences.add(Role.ANSWER, handled);
    }
    return sentences
        .add(problems())
        .add(Role.EXPLANATION, otherClients.sentence())
        .add(Role.EXPLANATION, clients.sentence())
        .add(Role.EXPLANATION, members.sentences(!traffic.differs()))
        .add(Role.EXPLANATION, traffic.sentence());
  }

  /** A sentence about one of several results would be ambiguous, or hide that another stopped. */
  private boolean isAmbiguous() {
    boolean stopped =
        results.stream().anyMatch(result -> result.status() != BenchResult.Status.COMPLETE);
    return results.size() > 1 && (stopped || comparison.key() instanceof ComparedKey.OfResult);
  }

  /**
   * The sentences around a headline.
   *
   * @param undecided the answer if no valid test has a significant change
   * @param remarks notes on the lines of the headline; empty ones are ignored
   */
  Sentences withHeadline(
      Headlines headlines, WorstOutcome worst, Optional<String> undecided, List<String> remarks) {
    Sentences sentences =
        new Sentences().add(Role.PREMISE, Simulation.sentences(results)).add(Role.REMARK, remarks);
    ImportedChecks.addTo(sentences, comparison, Role.EXPLANATION);
    sentences.add(problems());
    addAnswer(sentences, headlines, worst, undecided);
    if (!sentences.hasAnswer() || !otherClients.comparesTwo()) {
      sentences.add(Role.EXPLANATION, otherClients.sentence());
    }
    return sentences
        .add(Role.EXPLANATION, members.sentences(undecided.isEmpty() && !traffic.differs()))
        .add(traffic.differs() ? Role.CONDITION : Role.EXPLANATION, traffic.sentence())
        .add(Role.CONDITION, headlines.conditions());
  }

  /** The profile's own question comes first, then bad news, and then the usual conclusion. */
  private void addAnswer(
      Sentences sentences, Headlines headlines, WorstOutcome worst, Optional<String> undecided) {
    Sentences kubernetes = kubernetes();
    if (kubernetes.hasAnswer()) {
      sentences
          .add(kubernetes)
          .add(Role.REMARK, worst.opening())
          .add(Role.REMARK, headlines.voters().map(FaultTolerance::change))
          .add(Role.EXPLANATION, clients.sentence());
      return;
    }
    Role ofSlowClients = Role.EXPLANATION;
    if (undecided.isPresent() && !worst.hasSetback()) {
      sentences.add(Role.ANSWER, undecided);
    } else if (worst.opening().isPresent()) {
      sentences.add(Role.ANSWER, worst.opening());
      ofSlowClients = clients.followChange() ? Role.CAUSE : Role.EXPLANATION;
    } else {
      sentences
          .add(Role.ANSWER, headlines.sizeConclusion())
          .add(Role.CAUSE, members.mainCause().filter(any -> !traffic.differs()));
    }
    sentences.add(ofSlowClients, clients.sentence()).add(Role.CONSEQUENCE, otherClients.loss());
    if (sentences.hasAnswer()) {
      sentences.add(Role.CONSEQUENCE, headlines.voters().map(FaultTolerance::conclusion));
    } else {
      sentences.add(Role.REMARK, headlines.voters().map(FaultTolerance::change));
    }
  }

  private Sentences kubernetes() {
    return results.size() == 1
        ? KubernetesSentences.of(comparison, results.get(0).environment())
        : new Sentences();
  }

  private Sentences problems() {
    return new Sentences()
        .add(Role.EXPLANATION, QuotaBoundary.explanation(comparison))
        .add(Role.EXPLANATION, SlowWatchers.sentence(results))
        .add(Role.EXPLANATION, FailedCalls.sentences(results));
  }
}
