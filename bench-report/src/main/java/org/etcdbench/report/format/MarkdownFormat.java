package org.etcdbench.report.format;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.SizeSentence;
import org.etcdbench.report.compare.SizeSentences;
import org.etcdbench.report.internal.doc.Document;
import org.etcdbench.report.internal.view.Views;
import org.etcdbench.report.internal.write.MarkdownWriter;
import org.etcdbench.report.scaleout.Explanation;
import org.etcdbench.report.summary.Headline;
import org.etcdbench.report.summary.Objective;
import org.etcdbench.report.summary.Standing;
import org.etcdbench.report.summary.Summary;
import org.etcdbench.report.table.HostTables;
import org.etcdbench.report.text.Markdown;

/**
 * {@code report.md}, for pull requests, job summaries and wikis: the answer first, then the
 * comparison by the most telling key, the bottlenecks, and the findings. Circumstances, and the
 * tables that few will ask for, are folded.
 */
final class MarkdownFormat implements ReportFormat {

  @Override
  public String name() {
    return "md";
  }

  @Override
  public String fileName() {
    return "report.md";
  }

  @Override
  public void write(BenchResult result, Appendable out) throws IOException {
    Optional<Document> document = Views.of(result);
    if (document.isPresent()) {
      MarkdownWriter.write(document.get(), out);
      out.append('\n');
    }
    Comparison comparison = Comparison.by(Comparison.mostTelling(result), result);
    ComparisonTable table = new ComparisonTable(comparison);
    out.append("## etcd-bench: " + Markdown.escape(result.profile().name()) + "\n\n");
    Summary summary = Summary.of(result, comparison, result.profile().objectives());
    // a search has given its answer above, and its rows are only the evidence
    boolean searched = !result.searches().isEmpty();
    if (!searched) {
      writeStanding(summary, out);
    }
    writeMarks(summary, out);
    if (!searched) {
      writeAnswer(comparison, out);
    }
    if (!comparison.groups().isEmpty()) {
      out.append('\n');
      table.markdown().write(out);
      out.append('\n').append(Markdown.escape(table.legend() + ".")).append("\n");
      String notes = String.join(" ", table.footnotes());
      out.append(notes.isEmpty() ? "" : "\n" + Markdown.escape(notes) + "\n");
    }
    writeCauses(new CauseTable(comparison), comparison, out);
    writeFindings(new FindingsText(result), out);
    out.append('\n').append(Markdown.details("Environment", circumstances(result)));
    StringBuilder hosts = new StringBuilder();
    PlainTableText.write(HostTables.of(result), hosts);
    if (!hosts.isEmpty()) {
      out.append('\n')
          .append(
              Markdown.details("Hosts", Markdown.preformatted(hosts.toString().strip() + "\n")));
    }
    String more = more(result, comparison);
    if (!more.isEmpty()) {
      String title = "Details: load generator, phases, cluster state and member logs";
      out.append('\n').append(Markdown.details(title, Markdown.preformatted(more)));
    }
  }

  private static void writeStanding(Summary summary, Appendable out) throws IOException {
    Standing standing = summary.standing();
    Headline headline = summary.headline();
    String text =
        Stream.concat(
                headline.isEmpty() ? Stream.of(summary.answer()) : headline.remarks().stream(),
                Stream.of(standing.reason(), summary.certainty()))
            .filter(sentence -> !sentence.isEmpty())
            .collect(Collectors.joining(" "));
    out.append("**" + standing.badge() + ".** ");
    if (!headline.isEmpty()) {
      out.append(Markdown.escape(headline.heading()) + ":\n\n");
      for (Headline.Line line : headline.lines()) {
        out.append(
            "- **" + Markdown.escape(line.label()) + "**: " + Markdown.escape(line.text()) + "\n");
      }
      out.append('\n');
    }
    out.append(Markdown.escape(text) + "\n");
    if (!summary.explanation().isEmpty()) {
      out.append("\n" + Markdown.escape(String.join(" ", summary.explanation())) + "\n");
    }
    if (!standing.command().isEmpty()) {
      boolean preliminary = standing.badge() == Standing.Badge.PRELIMINARY;
      out.append(preliminary ? "\nFor a reliable result, run:\n\n" : "\nTo repeat it:\n\n")
          .append(Markdown.preformatted(standing.command() + "\n"));
    }
    if (!summary.objectives().isEmpty()) {
      out.append('\n');
    }
    for (Objective objective : summary.objectives()) {
      for (Objective.Outcome outcome : objective.outcomes()) {
        String word = ObjectiveText.word(outcome.verdict());
        String what = ObjectiveText.of(summary, objective, outcome);
        out.append("- **" + word + "** " + Markdown.escape(what) + "\n");
      }
    }
    out.append(summary.skippedTests().map(why -> "\n" + Markdown.escape(why) + "\n").orElse(""));
  }

  private static void writeMarks(Summary summary, Appendable out) throws IOException {
    if (!summary.marks().isEmpty()) {
      out.append("\n" + Markdown.escape(String.join(" ", summary.caveats())) + "\n");
    }
    for (String paragraph : MarkText.of(summary)) {
      out.append("\n" + Markdown.escape(paragraph) + "\n");
    }
  }

  private static void writeAnswer(Comparison comparison, Appendable out) throws IOException {
    List<SizeSentence> sentences = SizeSentences.of(comparison);
    String step = "";
    for (SizeSentence sentence : sentences) {
      if (!sentence.step().equals(step)) {
        step = sentence.step();
        out.append("\n" + step + ":\n\n");
      }
      out.append("- " + Markdown.escape(sentence.item()) + "\n");
    }
  }

  private static void writeCauses(CauseTable causes, Comparison comparison, Appendable out)
      throws IOException {
    if (causes.isEmpty()) {
      return;
    }
    out.append("\n### Bottlenecks, by " + Markdown.escape(comparison.key().label()));
    out.append("\n\n");
    causes.markdown().write(out);
    if (!causes.legend().isEmpty()) {
      out.append('\n').append(Markdown.escape(causes.legend() + ".")).append("\n");
    }
    Map<String, List<String>> evidence = causes.evidence();
    if (!evidence.isEmpty()) {
      out.append('\n');
    }
    for (Map.Entry<String, List<String>> sentence : evidence.entrySet()) {
      String rows =
          sentence.getValue().stream().map(Markdown::escape).collect(Collectors.joining("; "));
      out.append("- **" + rows + "**: " + Markdown.escape(sentence.getKey()) + "\n");
    }
  }

  private static void writeFindings(FindingsText findings, Appendable out) throws IOException {
    out.append("\n### Findings\n\n");
    List<String> lines = findings.lines();
    if (lines.isEmpty()) {
      out.append("None.\n");
    }
    for (String line : lines) {
      out.append(line.startsWith(" ") ? "  - " : "- ").append(Markdown.escape(line)).append('\n');
    }
  }

  private static String circumstances(BenchResult result) {
    String facts =
        new Preamble(result)
            .facts().entrySet().stream()
                .map(fact -> "- " + fact.getKey() + ": " + Markdown.escape(fact.getValue()) + "\n")
                .collect(Collectors.joining());
    return facts + "- Result: " + Markdown.escape(result.id()) + "\n";
  }

  /** The further tables of the report for terminals. */
  private static String more(BenchResult result, Comparison comparison) throws IOException {
    StringBuilder tables = new StringBuilder();
    GeneratorTable.write(comparison, tables);
    GeneratorText.write(comparison, tables);
    tables.append('\n');
    PlainTableText.write(Explanation.of(comparison).tables(), tables);
    new PhaseTable(result).write(tables);
    new ClusterText(result).write(tables);
    new MemberLogText(result).write(tables);
    String text = tables.toString().strip();
    return text.isEmpty() ? "" : text + "\n";
  }
}
