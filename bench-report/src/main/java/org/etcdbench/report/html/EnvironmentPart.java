package org.etcdbench.report.html;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.core.result.BenchResult;
import org.etcdbench.report.internal.doc.Block;
import org.etcdbench.report.internal.doc.Block.Fact;
import org.etcdbench.report.internal.doc.Section;

/** Where and with what it was measured, how to measure it again, and which files there are. */
final class EnvironmentPart {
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

  private final Reading reading;

  private EnvironmentPart(Reading reading) {
    this.reading = reading;
  }

  static Section of(Reading reading) {
    return new EnvironmentPart(reading).section();
  }

  private Section section() {
    List<Block> blocks = new ArrayList<>();
    blocks.add(
        new Block.Facts(
            reading.remarks().environment().stream()
                .map(named -> new Fact(named.name(), named.value()))
                .toList()));
    blocks.add(again());
    source().ifPresent(blocks::add);
    // a page by itself has nothing to link to
    if (!reading.beside().equals(Set.of(PAGE))) {
      blocks.add(files());
    }
    return new Section(
        "environment",
        "Environment",
        "Machine, versions, result files, and the command to reproduce this result.",
        blocks);
  }

  private Block again() {
    Again again = Again.of(reading.result());
    List<Block> blocks = new ArrayList<>();
    blocks.add(new Block.Verbatim("Command", again.command()));
    again.remarks().forEach(remark -> blocks.add(new Block.Prose(remark)));
    return new Block.Group(
        reading.result().imported() ? "Import it again" : "Run it again", blocks);
  }

  private Optional<Block> source() {
    BenchResult.ProfileSource profile = reading.result().profile();
    boolean imported = reading.result().imported();
    if (profile.text().isBlank()) {
      return Optional.empty();
    }
    List<Block> text = new ArrayList<>();
    if (!profile.overrides().isEmpty()) {
      text.add(
          new Block.Prose(
              (imported ? "Set on the command line: " : "Command-line overrides: ")
                  + String.join(", ", profile.overrides())
                  + "."));
    }
    String name = imported ? profile.name() : Again.profileFile(profile);
    text.add(new Block.Verbatim(name, profile.text()));
    String title = imported ? "Imported data" : "Profile used for this run";
    return Optional.of(new Block.Folded(title, text));
  }

  private Block files() {
    if (reading.beside().isEmpty()) {
      return new Block.Group(
          "Result files",
          List.of(
              new Block.Prose(
                  "These files are in the directory of result " + reading.result().id() + ":"),
              new Block.Facts(FILES.stream().filter(this::belongs).toList())));
    }
    Stream<Fact> there = FILES.stream().filter(file -> reading.beside().contains(file.name()));
    return new Block.Group(
        "Files in this directory",
        List.of(
            new Block.Facts(
                there.map(file -> new Fact(file.name(), file.value(), file.name(), "")).toList())));
  }

  /** Whether results like this have it. */
  private boolean belongs(Fact file) {
    return switch (file.name()) {
      case LATENCY_LOG -> !reading.result().imported();
      case SERIES -> !reading.series().isEmpty();
      default -> true;
    };
  }
}
