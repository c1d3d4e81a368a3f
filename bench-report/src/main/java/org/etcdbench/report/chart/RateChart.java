package org.etcdbench.report.chart;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.etcdbench.core.util.Median;
import org.jspecify.annotations.Nullable;

/**
 * Plots a capacity search: response time by request rate, with targets and the capacity interval.
 * Any list may be empty.
 *
 * @param figure the response time statistic, such as {@code p99}
 * @param trials in any order
 * @param capacity the capacity interval; null if unknown
 * @param marks rates to highlight, in ascending order
 */
public record RateChart(
    String title,
    String figure,
    List<Trial> trials,
    List<Target> targets,
    @Nullable Range capacity,
    List<Mark> marks)
    implements Chart {
  private static final double TOP = 28;
  private static final double PLOT_HEIGHT = 240;
  private static final double BELOW = 42;
  private static final double MARK_LINE_HEIGHT = 16;

  /**
   * Caps the y axis at this multiple of the target, so that overload does not dwarf other trials.
   */
  private static final double MAX_TIMES_TARGET = 5;

  /** Whether a trial met the targets. */
  public enum Outcome {
    HOLDS("passed", Ink.BETTER, Marker.CIRCLE),
    FAILS("failed", Ink.WORSE, Marker.CROSS),
    UNDECIDED("undecided", Ink.UNSURE, Marker.DIAMOND);

    private final String word;
    private final Ink ink;
    private final Marker marker;

    Outcome(String word, Ink ink, Marker marker) {
      this.word = word;
      this.ink = ink;
      this.marker = marker;
    }

    private LineStyle style() {
      return new LineStyle(ink, "", marker);
    }
  }

  /**
   * A trial at one rate.
   *
   * @param ms the response time; NaN if unknown, as when the cluster could not keep up
   */
  public record Trial(double perSec, double ms, Outcome outcome) {
    public Trial {
      if (!(perSec > 0 && Double.isFinite(perSec))) {
        throw new IllegalArgumentException("a rate must be above 0, got: " + perSec);
      }
    }
  }

  /** A labeled upper limit on the response time. */
  public record Target(String label, double ms) {}

  /** A rate that is drawn as a labelled vertical line. */
  public record Mark(String label, double perSec) {
    private String text() {
      return label + " " + Unit.PER_SEC.text(perSec);
    }
  }

  /** The interval of the capacity. */
  public record Range(double fromPerSec, double toPerSec) {
    public Range {
      if (!(fromPerSec >= 0 && fromPerSec <= toPerSec && Double.isFinite(toPerSec))) {
        throw new IllegalArgumentException(
            "a range of rates must have 0 <= from <= to, got: " + fromPerSec + ", " + toPerSec);
      }
    }
  }

  public RateChart {
    trials = List.copyOf(trials);
    targets = List.copyOf(targets);
    marks = List.copyOf(marks);
  }

  @Override
  public String description() {
    if (trials.isEmpty()) {
      return "No data.";
    }
    Stream<String> tried =
        trials.stream().sorted(Comparator.comparingDouble(Trial::perSec)).map(this::text);
    Stream<String> between =
        Stream.ofNullable(capacity).map(range -> "The capacity is " + text(range) + ".");
    Stream<String> asked = targets.stream().map(target -> "Target: " + target.label() + ".");
    return Stream.of(
            tried.map(text -> text + "."),
            between,
            marks.stream().map(mark -> "Marked: " + mark.text() + "."),
            asked)
        .flatMap(texts -> texts)
        .collect(Collectors.joining(" "));
  }

  private String text(Trial trial) {
    String latency =
        Double.isFinite(trial.ms()) ? figure + " " + Unit.MS.text(trial.ms()) : "could not keep up";
    return Unit.PER_SEC.text(trial.perSec()) + " " + trial.outcome().word + ", " + latency;
  }

  private static String text(Range range) {
    return "between "
        + Unit.PER_SEC.text(range.fromPerSec())
        + " and "
        + Unit.PER_SEC.text(range.toPerSec());
  }

  @Override
  public String svg(String id) {
    return svg(id, List.of());
  }

  @Override
  public String svg(String id, List<Chart> neighbors) {
    List<RateChart> alike = Neighbors.alike(RateChart.class, this, neighbors).toList();
    Legend legend = legend();
    double bottom = TOP + PLOT_HEIGHT;
    Svg svg = Svg.of(this, id, Svg.WIDTH, bottom + BELOW + legend.height());
    Scale ys = Scale.fitting(alike.stream().flatMapToDouble(RateChart::shown), bottom, TOP, 8);
    Frame frame = new Frame(Axes.widthOf(ys, Unit.MS), TOP, Svg.WIDTH - 16, bottom);
    Scale xs =
        Scale.fromZero(
            alike.stream().flatMapToDouble(RateChart::rates), frame.left(), frame.right(), 7);
    band(svg, frame, xs);
    Axes axes = new Axes(svg, frame);
    axes.left(ys, Unit.MS, figure + " response time" + (ys.logarithmic() ? " (log)" : ""));
    axes.bottom(xs, Unit.PER_SEC.ticks(xs), "offered request rate");
    marks(svg, frame, xs);
    // an estimate's trials lie close together, so a line through them would zigzag
    if (marks.isEmpty()) {
      line(svg, xs, ys);
    }
    for (Trial trial : trials) {
      svg.path(trial.outcome().marker.path(xs.at(trial.perSec()), place(ys, trial), 4.5))
          .ink(trial.outcome().ink)
          .endWithTip(text(trial));
    }
    for (Target target : targets) {
      TargetLine.draw(svg, target.label(), frame, ys.at(target.ms()), frame.right());
    }
    legend.draw(svg, bottom + BELOW);
    return svg.finish();
  }

  /** Plots off-scale and unknown latencies at the top of the axis. */
  private static double place(Scale ys, Trial trial) {
    return ys.has(trial.ms()) ? ys.at(trial.ms()) : ys.to();
  }

  private DoubleStream rates() {
    return Stream.concat(
            trials.stream().map(Trial::perSec), Stream.ofNullable(capacity).map(Range::toPerSec))
        .mapToDouble(perSec -> perSec);
  }

  private DoubleStream shown() {
    double most =
        targets.stream()
            .mapToDouble(target -> target.ms() * MAX_TIMES_TARGET)
            .max()
            .orElse(Double.POSITIVE_INFINITY);
    return DoubleStream.concat(
        trials.stream().mapToDouble(Trial::ms).map(ms -> Math.min(ms, most)),
        targets.stream().mapToDouble(Target::ms));
  }

  private void band(Svg svg, Frame frame, Scale xs) {
    if (capacity != null) {
      double from = xs.at(capacity.fromPerSec());
      double width = Math.max(2, xs.at(capacity.toPerSec()) - from);
      svg.rect(from, frame.top(), width, frame.bottom() - frame.top());
      svg.ink(Ink.BAND).attr("fill-opacity", 0.22);
      svg.endWithTip("the capacity is " + text(capacity));
    }
  }

  /** The labels are on the left, where response times are low, and each has its own height. */
  private void marks(Svg svg, Frame frame, Scale xs) {
    for (int i = 0; i < marks.size(); i++) {
      Mark mark = marks.get(i);
      double x = xs.at(mark.perSec());
      double y = frame.top() + MARK_LINE_HEIGHT * (marks.size() - i);
      svg.group().ink(Ink.LABEL);
      svg.path(Svg.vertical(x, y - Svg.FONT, frame.bottom())).stroked(1).end();

      svg.label(
          Math.max(frame.left(), x - TextWidth.of(mark.text(), Svg.FONT) - 4), y, mark.text());
      svg.end();
    }
  }

  /** Joins the medians of the trials at each rate. */
  private void line(Svg svg, Scale xs, Scale ys) {
    TreeMap<Double, List<Double>> byRate = new TreeMap<>();
    trials.stream()
        .filter(trial -> ys.has(trial.ms()))
        .forEach(
            trial ->
                byRate.computeIfAbsent(trial.perSec(), rate -> new ArrayList<>()).add(trial.ms()));
    List<Point> points = new ArrayList<>();
    byRate.forEach((perSec, all) -> points.add(new Point(perSec, Median.lower(all))));
    String path = LinePath.of(points, xs, ys);
    if (!path.isEmpty()) {
      svg.path(path).ink(Ink.MUTED).stroked(1.25).attr("stroke-linejoin", "round").end();
    }
  }

  private Legend legend() {
    List<Legend.Entry> entries = new ArrayList<>();
    for (Outcome outcome : Outcome.values()) {
      Optional<Trial> one = trials.stream().filter(it -> it.outcome() == outcome).findFirst();
      one.ifPresent(
          it -> entries.add(new Legend.Entry(outcome.word, outcome.style(), Legend.Kind.MARK)));
    }
    if (capacity != null) {
      LineStyle band = new LineStyle(Ink.BAND, "", Marker.SQUARE);
      entries.add(new Legend.Entry("capacity interval", band, Legend.Kind.MARK));
    }
    return new Legend(entries);
  }
}
