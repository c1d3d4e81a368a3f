package org.etcdbench.report.summary;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.compare.Comparison;
import org.etcdbench.report.compare.ProbeReads;
import org.etcdbench.report.compare.RowWords;
import org.etcdbench.report.metric.Metrics;

/** Summarizes how long other clients' reads took, in the test that affected them most. */
final class OtherClients {
  private final Comparison comparison;
  private final RowWords words;
  private final List<ProbeReads> reads;

  OtherClients(Comparison comparison, RowWords words) {
    this.comparison = comparison;
    this.words = words;
    this.reads = ProbeReads.mostAffected(comparison);
  }

  /** Adds a line for each change. These reads are no test, so the headline's changes omit them. */
  Headline addTo(Headline headline) {
    if (headline.isEmpty()) {
      return headline;
    }
    List<Headline.Line> lines = new ArrayList<>(headline.lines());
    for (ProbeReads one : reads) {
      one.difference().map(Change::of).ifPresent(change -> lines.add(line(one, change)));
    }
    return headline.with(lines, headline.changes());
  }

  private Headline.Line line(ProbeReads one, Change change) {
    // an undecided change names no metric, and the other lines may be about throughput
    String metric = ChangeText.omitsMetric(change) ? "latency " : "";
    return new Headline.Line(
        "Probe reads",
        comparison.values().size() > 2 ? one.row().value() : "",
        metric + ChangeText.of(change, Metrics.LATENCY_MEAN, Metrics.LATENCY_MEAN.title()),
        change,
        HeadlineChange.Basis.MEASURED);
  }

  /** Whether a line of the headline compares the reads of two sides. */
  boolean comparesTwo() {
    return comparison.values().size() == 2
        && reads.stream().anyMatch(one -> one.difference().isPresent());
  }

  /** A sentence for the conclusion; empty unless the reads became significantly slower. */
  Optional<String> loss() {
    return reads.stream()
        .flatMap(one -> one.difference().stream())
        .filter(one -> Change.of(one).kind() == Change.Kind.WORSE && comparesTwo())
        .map(
            one ->
                "Other clients' reads took "
                    + ChangeText.instead(
                        one.other() / Units.NS_PER_MS, one.base() / Units.NS_PER_MS)
                    + ".")
        .findFirst();
  }

  /** Empty if no probe ran. */
  Optional<String> sentence() {
    if (reads.isEmpty()) {
      return Optional.empty();
    }
    ProbeReads slowest = Collections.max(reads, Comparator.comparingDouble(ProbeReads::meanMs));
    String load = comparison.groups().size() > 1 ? words.of(slowest.row().result()) : "this load";
    String figures =
        reads.size() == 2 && comparison.values().size() == 2
            ? "went from "
                + Units.time(reads.get(0).meanMs())
                + " to "
                + Units.time(reads.get(1).meanMs())
                + " on average"
            : "took "
                + Units.time(slowest.meanMs())
                + " on average"
                + side(slowest)
                + ", and at most "
                + Units.time(slowest.maxMs());
    return Optional.of(
        "During " + load + ", another client's linearizable reads " + figures + caveat() + ".");
  }

  private String caveat() {
    long fewest = reads.stream().mapToLong(one -> one.latency().count()).min().orElseThrow();
    return fewest < ProbeReads.MIN_READS
        ? " (based on only " + Units.count(fewest, "read") + ")"
        : "";
  }

  private String side(ProbeReads one) {
    return comparison.values().size() == 1
        ? ""
        : " " + Title.side(comparison.key(), one.row().value());
  }
}
