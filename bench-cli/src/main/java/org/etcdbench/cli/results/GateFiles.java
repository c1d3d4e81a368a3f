package org.etcdbench.cli.results;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.etcdbench.cli.console.SideFiles;
import org.etcdbench.cli.options.Heading;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.export.OutputKind;
import org.etcdbench.report.format.ReportFormat;
import org.etcdbench.report.format.ReportFormats;
import org.etcdbench.report.gate.GateAnswer;
import org.etcdbench.report.gate.GateJUnit;
import org.etcdbench.report.gate.GateRefusal;
import org.etcdbench.report.gate.GateView;
import org.etcdbench.report.write.MarkdownWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Writes the gate's decision or refusal to files for CI tools. */
@Heading(Heading.Group.OUTPUT)
final class GateFiles {
  private static final String JUNIT = "--junit";
  private static final String MARKDOWN = "--markdown";
  private static final String BENCHMARK_ACTION = "--benchmark-action";

  @Option(
      names = JUNIT,
      paramLabel = "FILE",
      description =
          "Write the decision as JUnit XML, with one test case per test and metric, and per target. If no decision is possible, the file has a single test case with an error.")
  private @Nullable Path junit;

  @Option(
      names = MARKDOWN,
      paramLabel = "FILE",
      description =
          "Append the decision as Markdown to a file, such as $GITHUB_STEP_SUMMARY. The file is created if necessary.")
  private @Nullable Path markdown;

  @Option(
      names = BENCHMARK_ACTION,
      paramLabel = "DIR",
      description =
          "Write two files for github-action-benchmark to this directory: one for metrics where bigger is better, and one for metrics where smaller is better.")
  private @Nullable Path benchmarkAction;

  /**
   * Validates the output paths.
   *
   * @throws UsageException naming the option whose path is invalid
   */
  void check() {
    SideFiles.checkFile(JUNIT, junit, OutputKind.GATE_JUNIT);
    SideFiles.checkAppendable(MARKDOWN, markdown);
    SideFiles.checkDirectory(BENCHMARK_ACTION, benchmarkAction);
    if (benchmarkAction != null) {
      for (ReportFormat format : actionFormats()) {
        SideFiles.checkFile(
            BENCHMARK_ACTION,
            benchmarkAction.resolve(format.fileName()),
            OutputKind.BENCHMARK_ACTION);
      }
    }
  }

  private static List<ReportFormat> actionFormats() {
    return ReportFormats.allByName("benchmark-action");
  }

  void write(GateAnswer answer, Document document, BenchResult result, SideFiles files) {
    write(
        files,
        out -> GateJUnit.write(answer, result.startedAt(), out),
        document.titled(GateView.sectionTitle(answer.report().profile())));
    if (benchmarkAction != null) {
      for (ReportFormat format : actionFormats()) {
        files.replace(
            BENCHMARK_ACTION,
            benchmarkAction.resolve(format.fileName()),
            OutputKind.BENCHMARK_ACTION,
            out -> format.write(result, out));
      }
    }
  }

  /** Writes a refusal, so that CI does not publish a stale decision. */
  void write(GateRefusal refusal, Instant at, SideFiles files) {
    write(
        files,
        out -> GateJUnit.write(refusal, at, out),
        GateView.of(refusal).titled(GateView.sectionTitle(refusal.profile())));
  }

  private void write(SideFiles files, SideFiles.Content xml, Document section) {
    if (junit != null) {
      files.replace(JUNIT, junit, OutputKind.GATE_JUNIT, xml);
    }
    if (markdown != null) {
      files.append(
          MARKDOWN,
          markdown,
          out -> {
            MarkdownWriter.write(section, out);
            out.append('\n');
          });
    }
  }
}
