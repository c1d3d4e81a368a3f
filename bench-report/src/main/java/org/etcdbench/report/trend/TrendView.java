package org.etcdbench.report.trend;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.etcdbench.core.util.Units;
import org.etcdbench.report.doc.Block;
import org.etcdbench.report.doc.Document;
import org.etcdbench.report.doc.Tone;
import org.etcdbench.report.metric.Metric;
import org.etcdbench.report.trend.TrendAnswer.Remark;
import org.etcdbench.report.util.Groups;
import org.etcdbench.report.util.Texts;

/** The changes across many results, and the history of each test. */
public final class TrendView {
  private static final int SUMMARY_REMARKS = 3;
  private static final int SUMMARY_ROWS = 6;

  /** With {@link #PAGE_ROWS}, the most that fit on one printed page. */
  private static final int PAGE_REMARKS = 6;

  private static final int PAGE_ROWS = 28;

  /** With fewer than four points on each side, only large changes are detected. */
  private static final int MIN_RELIABLE_POINTS = 8;

  /** JSON and the warnings name all. */
  private static final int MAX_SKIPPED_NAMES = 4;

  private final TrendAnswer answer;
  private final Trend trend;

  /** The findings behind each remark; empty if nothing changed. */
  private final List<List<TrendFinding>> groups;

  /** In the order of the remarks. */
  private final List<TrendFinding> findings;

  private TrendView(Trend trend, Skipped skipped) {
    TrendAnswer ofUsable = TrendAnswer.of(trend);
    this.answer = skipped.newest().map(ofUsable::withoutNewest).orElse(ofUsable);
    this.trend = trend;
    this.groups = TrendFinding.grouped(trend, answer.rows());
    this.findings = groups.stream().flatMap(List::stream).toList();
  }

  /** Builds the document, and names the results that could not be used, oldest first. */
  public static Document of(Trend trend, Skipped skipped) {
    return of(trend, skipped, Optional.empty());
  }

  /**
   * Like {@link #of(Trend, Skipped)}, with a page that begins with the decision, if there is one.
   * There is none if the newest result was skipped.
   */
  public static Document of(Trend trend, Skipped skipped, Optional<LatestDecision> latest) {
    TrendView view = new TrendView(trend, skipped);
    Block full =
        new Block.Graphic(
            () ->
                latest
                    .filter(any -> skipped.newest().isEmpty())
                    .map(view::firstScreen)
                    .orElseGet(view::firstScreen),
            view.remarks(view.answer.remarks().size()));
    List<Block.Fact> facts = new ArrayList<>(TrendReferences.current(trend));
    facts.add(new Block.Fact("Based on", Texts.join(" ", basis(trend), skipped(skipped.names()))));
    List<Block> summary =
        List.of(
            new Block.Fitted(List.of(full), SUMMARY_ROWS + 1, view::brief), new Block.Facts(facts));
    return Document.of("", summary)
        .plus(
            () ->
                List.of(TrendChanges.of(trend, view.answer), TrendHistory.of(trend, view.answer)));
  }

  private static String skipped(List<String> names) {
    int earlier = Math.max(0, names.size() - MAX_SKIPPED_NAMES);
    return names.isEmpty()
        ? ""
        : "Skipped: "
            + String.join(", ", names.subList(earlier, names.size()))
            + (earlier == 0 ? "." : ", and " + earlier + " more.");
  }

  /** The number of results, in which the two sides of a pair count as one. */
  private static String counted(Trend trend) {
    Pairs pairs = new Pairs(trend.results());
    int alone = pairs.followed().size() - pairs.count();
    return Texts.join(
        " and ",
        pairs.count() == 0 ? "" : Units.count(pairs.count(), "pair"),
        alone == 0 && pairs.count() > 0 ? "" : Units.count(alone, "result"));
  }

  public static String pageTitle(Trend trend) {
    return "Trend of " + counted(trend);
  }

  private List<Block> remarks(int limit) {
    List<Remark> remarks = answer.remarks();
    List<Block.Note> notes = remarks.stream().limit(limit).skip(1).map(TrendView::note).toList();
    TrendAnswer.Badge status = remarks.get(0).badge();
    int omitted = remarks.size() - limit;
    return List.of(
        Block.Answer.of(tone(status), status.word(), List.of(remarks.get(0).text()), ""),
        new Block.Notes(notes),
        new Block.Prose(omitted > 0 ? Block.Fitted.omitted(omitted, "change") : ""));
  }

  private static Block.Note note(Remark remark) {
    return new Block.Note(tone(remark.badge()), remark.badge().word(), "", remark.text(), "");
  }

  private static Tone tone(TrendAnswer.Badge badge) {
    return switch (badge) {
      case WORSE, NOT_RECOVERED, INVALID -> Tone.BAD;
      case ACCEPTED -> Tone.NEUTRAL;
      case WAIT, BEHIND -> Tone.WARN;
      case BETTER, NOT_WORSE -> Tone.GOOD;
    };
  }

  /** A summary that is too long first keeps one metric of each test, and then drops tests. */
  private List<Block> brief(int variant) {
    List<Block> blocks = new ArrayList<>(remarks(SUMMARY_REMARKS));
    List<TrendFinding> shown =
        variant == 0
            ? findings
            : Groups.map(findings, one -> answer.nameOf(one.series()), (test, own) -> own.get(0));
    blocks.addAll(FindingTable.of(answer, shown, SUMMARY_ROWS - Math.max(0, variant - 1)));
    return blocks;
  }

  private List<Block> firstScreen() {
    List<Block> blocks = new ArrayList<>(remarks(PAGE_REMARKS));
    if (!findings.isEmpty()) {
      blocks.add(1, chart(findings.get(0), false));
    }
    blocks.addAll(overview());
    return blocks;
  }

  /** Of the trend's own remarks, keeps those that add to the decision. */
  private List<Block> firstScreen(LatestDecision latest) {
    List<String> began =
        groups.stream()
            .filter(
                group -> group.get(0).badge() == TrendAnswer.Badge.WAIT && latest.replaces(group))
            .limit(1)
            .map(TrendAnswer::began)
            .toList();
    List<Block> blocks = new ArrayList<>(List.of(latest.answer().withRemarks(began)));
    findings.stream()
        .min(Comparator.comparing(finding -> !latest.confirms(finding)))
        .ifPresent(finding -> blocks.add(chart(finding, latest.confirms(finding))));
    List<Block.Note> notes =
        IntStream.range(0, groups.size())
            .filter(i -> !latest.replaces(groups.get(i)))
            .mapToObj(i -> note(answer.remarks().get(i)))
            .limit(PAGE_REMARKS)
            .toList();
    blocks.add(new Block.Notes(notes));
    blocks.addAll(latest.evidence().isEmpty() ? overview() : latest.evidence());
    return blocks;
  }

  private Block chart(TrendFinding finding, boolean confirmed) {
    String test = answer.nameOf(finding.series());
    return new Block.Plots(List.of(TrendCharts.figure(trend, finding, test, confirmed)));
  }

  private List<Block> overview() {
    List<Block> blocks = new ArrayList<>();
    // the chart takes half of a printed page
    List<TrendRow> shown =
        answer.rows().stream().limit(findings.isEmpty() ? PAGE_ROWS : PAGE_ROWS / 2).toList();
    blocks.add(TrendOverview.of(shown, findings));
    int omitted = answer.rows().size() - shown.size();
    if (omitted > 0) {
      blocks.add(
          new Block.Prose(Units.count(omitted, "more test") + " in the History by test section."));
    }
    return blocks;
  }

  /** Describes the analyzed results, the thresholds and the excluded data. */
  static String basis(Trend trend) {
    List<String> days =
        trend.results().stream().map(result -> TrendHistory.day(result.startedAt())).toList();
    TreeSet<String> profiles = new TreeSet<>();
    trend.results().forEach(result -> profiles.add(result.profile().name()));
    StringBuilder text = new StringBuilder(counted(trend));
    text.append(" of ").append(String.join(", ", profiles));
    if (!days.isEmpty()) {
      text.append(", ").append(days.get(0)).append(" to ").append(days.get(days.size() - 1));
    }
    text.append(" (UTC). A change must have p < ")
        .append(BigDecimal.valueOf(trend.settings().pValue()).stripTrailingZeros().toPlainString());
    text.append(" and exceed ").append(trend.settings().minChangePct()).append("%.");
    int invalid = trend.series().stream().mapToInt(TrendSeries::invalid).sum();
    if (invalid > 0) {
      text.append(" Excluded: " + Units.count(invalid, "point") + " from invalid tests.");
    }
    Groups.by(trend.series(), series -> whyUnsupported(series.metric()))
        .forEach(
            (why, series) -> {
              int points = series.stream().mapToInt(TrendSeries::unsupported).sum();
              if (points > 0) {
                text.append(" Excluded: " + Units.count(points, "point") + why);
              }
            });
    int otherMethod =
        trend.series().stream()
            .filter(series -> !series.paired())
            .mapToInt(series -> series.points().size() - series.countedPoints().size())
            .sum();
    if (otherMethod > 0) {
      text.append(" Not counted: " + Units.count(otherMethod, "point"));
      text.append(" that etcd-bench measured by another method.");
    }
    List<TrendSeries> retired = trend.series().stream().filter(one -> !one.current()).toList();
    if (!retired.isEmpty()) {
      long changed = retired.stream().filter(one -> one.latestConfirmed().isPresent()).count();
      text.append(" Not counted: " + retired.size() + " series missing from the newest result");
      text.append(" for the same profile and machine");
      text.append(changed == 0 ? "." : ", of which " + changed + " changed.");
    }
    long few =
        trend.series().stream().filter(s -> s.countedPoints().size() < MIN_RELIABLE_POINTS).count();
    if (few > 0) {
      text.append(" " + few + (few == 1 ? " series has" : " series have") + " fewer than ");
      text.append(MIN_RELIABLE_POINTS + " points, too few for a reliable trend.");
    }
    return Texts.join(" ", text.toString(), PooledPercentiles.sentence(trend));
  }

  private static String whyUnsupported(Metric metric) {
    if (metric.cost().isEmpty()) {
      return " based on too few requests, or withheld.";
    }
    return metric.aggregation() == Metric.Aggregation.MEAN_OF_PEAKS
        ? " where memory was not measured, or the members stored a different amount of data."
        : " where " + metric.name() + " was not measured.";
  }
}
