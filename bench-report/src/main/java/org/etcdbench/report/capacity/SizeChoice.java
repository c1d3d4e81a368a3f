package org.etcdbench.report.capacity;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.core.result.CapacityResult;
import org.etcdbench.core.result.Finding;
import org.etcdbench.core.result.TrialVerdict;
import org.etcdbench.core.util.Units;
import org.etcdbench.core.util.Words;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.summary.LinkCeiling;
import org.etcdbench.report.summary.Mark;
import org.etcdbench.report.util.Results;
import org.etcdbench.report.util.Texts;

/**
 * Which cluster sizes sustain a requested rate. A size does so if all of its tests pass.
 *
 * @param answers for at least two sizes, all at the same rate
 */
record SizeChoice(BenchResult result, List<CapacityAnswer> answers) {
  /** Empty unless one rate was checked at several sizes. */
  static Optional<SizeChoice> of(BenchResult result) {
    return Optional.of(new SizeChoice(result, CapacityAnswer.of(result)))
        .filter(choice -> choice.sizes().size() > 1)
        .filter(choice -> result.searches().stream().allMatch(one -> one.asked().isPresent()));
  }

  double perSec() {
    return result.searches().get(0).asked().orElseThrow();
  }

  private List<Integer> sizes() {
    return answers.stream().map(CapacityAnswer::members).distinct().sorted().toList();
  }

  List<String> tests() {
    return answers.stream().map(CapacityAnswer::test).distinct().toList();
  }

  /** The sizes with this verdict, in ascending order. */
  List<Integer> sizes(TrialVerdict verdict) {
    return sizes().stream().filter(size -> verdict(size) == verdict).toList();
  }

  /** The answers whose size has neither passed nor failed. */
  List<CapacityAnswer> ofUndecidedSizes() {
    return answers.stream()
        .filter(one -> verdict(one.members()) == TrialVerdict.UNDECIDED)
        .toList();
  }

  private TrialVerdict verdict(int size) {
    List<TrialVerdict> verdicts =
        answers.stream()
            .filter(one -> one.members() == size)
            .map(CapacityAnswer::askedVerdict)
            .collect(Collectors.toCollection(ArrayList::new));
    if (result.status() != BenchResult.Status.COMPLETE && verdicts.size() < tests().size()) {
      verdicts.add(TrialVerdict.UNDECIDED);
    }
    return TrialVerdict.all(verdicts);
  }

  /** A size that fails is part of the answer, so only an open question weakens the status. */
  CapacityAnswer.Standing standing() {
    if (result.status() != BenchResult.Status.COMPLETE) {
      return CapacityAnswer.Standing.PARTIAL;
    }
    if (!sizes(TrialVerdict.UNDECIDED).isEmpty()) {
      return answers.stream()
          .map(CapacityAnswer::standing)
          .filter(CapacityAnswer.Standing.GENERATOR::equals)
          .findFirst()
          .orElse(CapacityAnswer.Standing.UNDECIDED);
    }
    return sizes(TrialVerdict.HOLDS).isEmpty()
        ? CapacityAnswer.Standing.NONE
        : CapacityAnswer.Standing.RESULT;
  }

  /** Begins with the sizes that meet the target. */
  String sentence() {
    List<Integer> passed = sizes(TrialVerdict.HOLDS);
    List<Integer> failed = sizes(TrialVerdict.FAILS);
    List<Integer> undecided = sizes(TrialVerdict.UNDECIDED);
    if (passed.isEmpty() && undecided.isEmpty()) {
      return "No size sustained " + question() + ".";
    }
    return Texts.join(
        " ",
        (passed.isEmpty() ? "No size was shown to sustain " : members(passed) + " sustained ")
            + question()
            + ".",
        failed.isEmpty() ? "" : members(failed) + (passed.isEmpty() ? " failed." : " did not."),
        undecided.isEmpty() ? "" : "It is undecided for " + members(undecided) + ".");
  }

  private String question() {
    String targets = Texts.common(answers.stream().map(CapacityAnswer::targetsText));
    String values = Texts.common(answers.stream().map(one -> one.values().orElse("")));
    String conditions = Texts.join(" and ", values, targets);
    return Units.number(perSec())
        + " "
        + (tests().size() == 1 ? RowWords.perSecond(tests().get(0)) : "requests/s in every test")
        + (conditions.isEmpty() ? "" : " with " + conditions)
        + (targets.isEmpty() ? " within its targets" : "");
  }

  private static String members(List<Integer> sizes) {
    return sizes.size() == 1
        ? Units.count(sizes.get(0), "member")
        : Words.list(sizes.stream().map(String::valueOf).toList()) + " members";
  }

  /** Sentences on how far the answer applies to a real cluster. */
  List<String> conditions() {
    List<String> sentences = new ArrayList<>();
    if (Results.runs(result)
        .anyMatch(run -> Results.has(run.findings(), Finding.Code.SHARED_HOST))) {
      sentences.add(
          "Members shared a machine, which favors the smaller cluster. To measure your own machines, use --hosts.");
    }
    if (answers.stream().anyMatch(CapacityAnswer::throttled)) {
      sentences.add(Mark.THROTTLED.explanation());
    }
    if (Results.isLocal(result)) {
      LinkCeiling.sentence(
              result.searches().stream().map(CapacityResult::scenario).toList(), sizes())
          .ifPresent(sentences::add);
    }
    return sentences;
  }
}
