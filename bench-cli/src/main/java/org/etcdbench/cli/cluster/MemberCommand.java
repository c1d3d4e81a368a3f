package org.etcdbench.cli.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.etcdbench.cli.console.ExitCode;
import org.etcdbench.cli.console.Messages;
import org.etcdbench.cli.console.SummaryOutput;
import org.etcdbench.cli.console.Surroundings;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.operate.MemberCoverage;
import org.etcdbench.cluster.operate.Operator;
import org.etcdbench.core.result.member.MemberEntry;
import org.etcdbench.diagnose.report.DiagnosisJson;
import org.etcdbench.diagnose.report.ListingNotes;
import org.etcdbench.diagnose.rules.Problem;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.write.Listing;
import org.etcdbench.report.write.OperatorFormat;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that queries members and prints their responses. */
abstract class MemberCommand implements Callable<Integer> {
  private final Surroundings surroundings;

  @Spec private CommandSpec spec;
  @Mixin private MemberOptions members;
  @Mixin private OutputOption output;

  MemberCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  /**
   * The listing to print, and whether the command should exit successfully.
   *
   * @param caveats what the command could not check
   */
  record Outcome(Listing<?> listing, boolean good, List<Problem> problems, List<String> caveats) {
    static Outcome of(Listing<?> listing, boolean good) {
      return new Outcome(listing, good, List.of(), List.of());
    }

    /** Adds what the rules of {@code diagnose} found, in words and in the JSON. */
    Outcome withProblems(List<Problem> found) {
      return new Outcome(
          listing.withFact("problems", DiagnosisJson.problems(found)), good, found, caveats);
    }

    /**
     * Names the members that the listing does not cover, in words and in the JSON.
     *
     * @param verb what was not done to them, such as {@code checked}
     */
    Outcome withCoverage(Operator operator, String verb) throws InterruptedException {
      Optional<MemberCoverage> coverage = operator.coverage();
      Optional<List<String>> skipped =
          coverage.map(
              known -> known.withoutEndpoint().stream().map(MemberEntry::name).sorted().toList());
      List<String> all = new ArrayList<>(caveats);
      if (skipped.isEmpty() && good) {
        all.add("the member list is unavailable, so there may be members that were not " + verb);
      }
      List<String> names = skipped.orElse(List.of());
      if (!names.isEmpty()) {
        all.add(
            String.format(
                Locale.ROOT,
                "%d of %d members %s not %s (%s); add --cluster-members, or list them in --endpoints",
                names.size(),
                coverage.orElseThrow().members(),
                names.size() == 1 ? "was" : "were",
                verb,
                String.join(", ", names)));
      }
      return new Outcome(
          listing.withFact("withoutEndpoint", skipped.orElse(null)), good, problems, all);
    }
  }

  /** Whether the command leaves the cluster unchanged. */
  boolean readOnly() {
    return true;
  }

  abstract Outcome ask(Operator operator, Target target)
      throws ClusterException, InterruptedException;

  @Override
  public final Integer call() throws ClusterException, InterruptedException {
    // reject an invalid format before contacting the cluster
    output.format();
    Target target =
        readOnly() ? members.namedOrDefault(surroundings) : members.named(false, surroundings);
    Outcome outcome = ask(target);
    output.print(outcome.listing(), spec);
    printNotes(outcome);
    return outcome.good() && target.leftOut().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
  }

  private void printNotes(Outcome outcome) {
    if (output.format() == OperatorFormat.TABLE) {
      Document notes = ListingNotes.of(outcome.problems(), outcome.caveats());
      new SummaryOutput(surroundings.screen(), spec.commandLine().getOut()).print(notes);
      return;
    }
    // scripts read the other formats line by line
    Stream.concat(
            outcome.problems().stream()
                .map(one -> String.join(" ", one.sentences()) + " " + one.advice()),
            outcome.caveats().stream())
        .forEach(text -> messages().warning(printable(text)));
  }

  private Outcome ask(Target target) throws ClusterException, InterruptedException {
    try (Operator operator = target.open()) {
      return ask(operator, target);
    }
  }

  /** A member's name may contain control characters. */
  private static String printable(String text) {
    return text.replaceAll("\\p{Cntrl}", "?");
  }

  final Surroundings surroundings() {
    return surroundings;
  }

  final Messages messages() {
    return Messages.of(spec);
  }
}
