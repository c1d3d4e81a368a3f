package org.etcdbench.report.view.detail;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Block.Fact;
import org.etcdbench.report.doc.Section;
import org.etcdbench.report.summary.ResultCommand;

/** Shows a result's environment, its files and how to reproduce it. */
public final class EnvironmentSection {
  private static final String RUN_JSON = "run.json";
  private static final String LATENCY_LOG = "latency.hlog";
  private static final String SERIES = "timeseries.csv";
  private static final String PAGE = "report.html";

  private static final List<Fact> FILES =
      List.of(
          new Fact(RUN_JSON, "the full result: scenarios, runs, latencies, observations, verdicts"),
          new Fact("results.csv", "one row per test, for spreadsheets"),
          new Fact("jmh.json", "the result in JMH 1.37 format, for JMH tools"),
          new Fact(LATENCY_LOG, "per-second latencies in HdrHistogram log format"),
          new Fact(SERIES, "per-second metrics for the load, the generator and the members"),
          new Fact("report.md", "the summary, comparison and findings in Markdown"),
          new Fact(PAGE, "this page"));

  private EnvironmentSection() {}

  public static Section of(List<Fact> facts, List<Block> more) {
    List<Block> blocks = new ArrayList<>(List.of(new Block.Facts(facts)));
    blocks.addAll(more);
    return new Section(
        "environment",
        "Environment",
        "Machine, versions, result files, and the command to reproduce this result.",
        blocks);
  }

  /** The command and profile that reproduce a result, and its files. */
  static List<Block> reproduction(BenchResult result, boolean hasSeries, Set<String> files) {
    List<Block> blocks = new ArrayList<>(List.of(command(result)));
    source(result).ifPresent(blocks::add);
    // a standalone page has nothing to link to
    if (!files.equals(Set.of(PAGE))) {
      blocks.add(files(result, hasSeries, files));
    }
    return blocks;
  }

  private static Block command(BenchResult result) {
    if (ResultCommand.hasCustomCode(result)) {
      return new Block.Prose("To repeat this result, run the program that measured it.");
    }
    ReproduceCommand reproduce = new ReproduceCommand(result);
    List<Block> blocks = new ArrayList<>();
    blocks.add(new Block.Verbatim("Command", reproduce.command()));
    reproduce.remarks().forEach(remark -> blocks.add(new Block.Prose(remark)));
    return new Block.Group(result.imported() ? "Import it again" : "Run it again", blocks);
  }

  private static Optional<Block> source(BenchResult result) {
    BenchResult.ProfileSource profile = result.profile();
    if (profile.text().isBlank()) {
      return Optional.empty();
    }
    List<Block> text = new ArrayList<>();
    if (!profile.overrides().isEmpty()) {
      text.add(
          new Block.Prose(
              "Command-line overrides: " + String.join(", ", profile.overrides()) + "."));
    }
    text.add(new Block.Verbatim(ReproduceCommand.profileFile(profile), profile.text()));
    return Optional.of(new Block.Folded("Profile used for this run", text));
  }

  private static Block files(BenchResult result, boolean hasSeries, Set<String> files) {
    if (files.isEmpty()) {
      return new Block.Group(
          "Result files",
          List.of(
              new Block.Prose("These files are in the directory of result " + result.id() + ":"),
              new Block.Facts(
                  FILES.stream().filter(file -> belongs(file, result, hasSeries)).toList())));
    }
    Stream<Fact> there = FILES.stream().filter(file -> files.contains(file.name()));
    return new Block.Group(
        "Files in this directory",
        List.of(
            new Block.Facts(
                there.map(file -> new Fact(file.name(), file.value(), file.name(), "")).toList())));
  }

  /** Whether the result's directory normally contains this file. */
  private static boolean belongs(Fact file, BenchResult result, boolean hasSeries) {
    return switch (file.name()) {
      case LATENCY_LOG -> !result.imported();
      case SERIES -> hasSeries;
      default -> true;
    };
  }
}
