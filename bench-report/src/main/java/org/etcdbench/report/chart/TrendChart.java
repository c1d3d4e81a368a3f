package org.etcdbench.report.chart;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.etcdbench.report.stats.Interval;

/**
 * Plots a series of scores, such as nightly results, with segment means, change points and spikes.
 *
 * @param scores in chronological order, drawn evenly spaced; may be empty
 * @param segments ordered by first score
 * @param changes in any order
 * @param newReferences the indices of the first scores that are relative to a new reference
 * @param limit for differences from a reference, the largest tolerated one; the axis then includes
 *     it and zero
 */
public record TrendChart(
    String title,
    Unit unit,
    List<Score> scores,
    List<Segment> segments,
    List<Change> changes,
    List<Integer> newReferences,
    OptionalDouble limit)
    implements Chart {

  private static final int LANES = 3;
  private static final double HEIGHT = 220;
  private static final double BELOW = 42;
  private static final double TITLE = 28;
  private static final double FIRST_LINE = 12;

  /**
   * One score.
   *
   * @param date the label, which the caller must format independently of the locale
   * @param value NaN for a gap
   * @param spike whether the score is an outlier among its neighbors
   * @param interval95 empty if it is unknown
   */
  public record Score(String date, double value, boolean spike, Optional<Interval> interval95) {}

  /**
   * The scores between two change points.
   *
   * @param first the index of its first score
   * @param last the index of its last score
   * @param mean finite
   */
  public record Segment(int first, int last, double mean) {
    public Segment {
      if (first < 0 || first > last || !Double.isFinite(mean)) {
        throw new IllegalArgumentException(
            "a segment must have 0 <= first <= last and a finite mean, got: %s to %s, %s"
                .formatted(first, last, mean));
      }
    }
  }

  /**
   * A change point.
   *
   * @param at the index of the first score after the change
   * @param label the size of the change, such as {@code +12 %}
   */
  public record Change(int at, String label, Call call) {
    public Change {
      if (at < 0) {
        throw new IllegalArgumentException("at must be at least 0, got: " + at);
      }
    }
  }

  public TrendChart {
    scores = List.copyOf(scores);
    segments = List.copyOf(segments);
    changes = List.copyOf(changes);
    newReferences = List.copyOf(newReferences);
    int last =
        IntStream.concat(
                segments.stream().mapToInt(Segment::last), changes.stream().mapToInt(Change::at))
            .max()
            .orElse(-1);
    if (last >= scores.size()) {
      throw new IllegalArgumentException(
          "score index must be below %s, got: %s".formatted(scores.size(), last));
    }
  }

  @Override
  public String description() {
    double[] finite = finite().toArray();
    if (finite.length == 0) {
      return "No data.";
    }
    String range =
        "%s results from %s to %s, between %s and %s."
            .formatted(
                finite.length,
                scores.get(0).date(),
                scores.get(scores.size() - 1).date(),
                unit.text(DoubleStream.of(finite).min().orElse(Double.NaN)),
                unit.text(DoubleStream.of(finite).max().orElse(Double.NaN)));
    Stream<String> changed =
        sorted().stream()
            .map(c -> "Changed on %s: %s, %s.".formatted(date(c.at()), c.label(), c.call().word()));
    Stream<String> spikes =
        scores.stream()
            .filter(Score::spike)
            .map(s -> "Spike on %s: %s.".formatted(s.date(), unit.text(s.value())));
    Stream<String> moved = newReferences.stream().map(at -> "New reference on " + date(at) + ".");
    Stream<String> tolerated =
        limit.stream().mapToObj(value -> "The limit is " + unit.text(value) + ".");
    return Stream.of(Stream.of(range), tolerated, changed, moved, spikes)
        .flatMap(s -> s)
        .collect(Collectors.joining(" "));
  }

  private DoubleStream finite() {
    return scores.stream().mapToDouble(Score::value).filter(Double::isFinite);
  }

  private String date(int index) {
    return scores.get(index).date();
  }

  private List<Change> sorted() {
    return changes.stream().sorted(Comparator.comparingInt(Change::at)).toList();
  }

  @Override
  public String svg(String id) {
    Legend legend = legend();
    double left = Axes.widthOf(ys(0, HEIGHT), unit);
    Scale xs = xs(left, Svg.WIDTH - 16);
    List<SideLabels.Place> places =
        SideLabels.place(
            sorted().stream()
                .map(c -> new SideLabels.Mark(xs.at(c.at() - 0.5), c.label()))
                .toList(),
            Svg.FONT,
            LANES);
    double top = TITLE + SideLabels.height(places);
    double bottom = top + HEIGHT;
    Scale ys = ys(bottom, top);
    Frame frame = new Frame(left, top, Svg.WIDTH - 16, bottom);
    Svg svg = Svg.of(this, id, Svg.WIDTH, bottom + BELOW + legend.height());
    Axes axes = new Axes(svg, frame);
    axes.left(ys, unit, title, FIRST_LINE);
    axes.bottom(xs, x -> date((int) x));
    for (int i = 0; i < places.size(); i++) {
      draw(svg, sorted().get(i), places.get(i), bottom);
    }
    newReferences.forEach(at -> newReference(svg, at, xs, frame));
    limit.ifPresent(value -> zeroAndLimit(svg, frame, ys, value));
    intervals(svg, xs, ys);
    line(svg, xs, ys);
    segments(svg, xs, ys);
    scores(svg, xs, ys);
    legend.draw(svg, bottom + BELOW - 12);
    return svg.finish();
  }

  private Scale ys(double bottom, double top) {
    DoubleStream means = segments.stream().mapToDouble(Segment::mean);
    DoubleStream bounds =
        scores.stream()
            .flatMap(score -> score.interval95().stream())
            .flatMapToDouble(interval -> DoubleStream.of(interval.low(), interval.high()));
    DoubleStream marks = limit.stream().flatMap(value -> DoubleStream.of(0, value));
    return Scale.around(
        Stream.of(finite(), means, bounds, marks).flatMapToDouble(s -> s), bottom, top, 7);
  }

  private void zeroAndLimit(Svg svg, Frame frame, Scale ys, double value) {
    svg.path(Svg.horizontal(frame.left(), ys.at(0), frame.right())).ink(Ink.LABEL).stroked(1).end();
    TargetLine.draw(svg, "limit " + unit.text(value), frame, ys.at(value), frame.right());
  }

  private Legend legend() {
    List<Legend.Entry> entries = new ArrayList<>();
    boolean intervals = scores.stream().anyMatch(score -> score.interval95().isPresent());
    String result = intervals ? "result, with 95% interval" : "result";
    entries.add(
        new Legend.Entry(result, new LineStyle(Ink.S1, "", Marker.CIRCLE), Legend.Kind.MARK));
    if (!segments.isEmpty()) {
      LineStyle style = new LineStyle(Ink.LABEL, "", Marker.BAR);
      entries.add(new Legend.Entry("mean between changes", style, Legend.Kind.STEP));
    }
    sorted().stream()
        .map(Change::call)
        .distinct()
        .forEach(
            call -> entries.add(new Legend.Entry(call.word(), call.style(), Legend.Kind.MARK)));
    if (!newReferences.isEmpty()) {
      LineStyle style = new LineStyle(Ink.UNSURE, "", Marker.SQUARE);
      entries.add(new Legend.Entry("new reference", style, Legend.Kind.MARK));
    }
    if (scores.stream().anyMatch(Score::spike)) {
      entries.add(
          new Legend.Entry("spike", new LineStyle(Ink.LABEL, "", Marker.CIRCLE), Legend.Kind.RING));
    }
    return new Legend(entries);
  }

  /** Pads the x axis by half a step at each end. */
  private Scale xs(double left, double right) {
    int most = (int) Math.max(2, (right - left) / widestDate());
    int last = Math.max(0, scores.size() - 1);
    int every = Math.max(1, (int) Math.ceil((last + 1.0) / most));
    List<Double> ticks =
        IntStream.iterate(0, i -> i < scores.size(), i -> i + every)
            .mapToObj(i -> (double) i)
            .toList();
    return new Scale(false, -0.5, last + 0.5, left, right, ticks);
  }

  private double widestDate() {
    return TextWidth.widest(scores.stream().map(Score::date).toList(), Svg.SMALL_FONT) + 14;
  }

  private void draw(Svg svg, Change change, SideLabels.Place place, double bottom) {
    String tip = "%s: %s, %s".formatted(date(change.at()), change.label(), change.call().word());
    double y = TITLE + place.lane() * SideLabels.LANE - 4;
    svg.groupWithTip(tip);
    svg.path(Svg.vertical(place.x(), y, bottom));
    svg.ink(change.call().ink()).stroked(1.5).dashed("4 3").end();
    change.call().drawSign(svg, place.x(), y);
    place.draw(svg, y);
    svg.end();
  }

  private void newReference(Svg svg, int at, Scale xs, Frame frame) {
    double x = xs.at(at - 0.5);
    svg.groupWithTip(date(at) + ": new reference");
    svg.path(Svg.vertical(x, frame.top(), frame.bottom())).ink(Ink.UNSURE).stroked(1.5).end();
    svg.path(Marker.SQUARE.path(x, frame.top(), 4)).ink(Ink.UNSURE).end();
    svg.end();
  }

  private void intervals(Svg svg, Scale xs, Scale ys) {
    StringBuilder path = new StringBuilder();
    for (int i = 0; i < scores.size(); i++) {
      double x = xs.at(i);
      scores
          .get(i)
          .interval95()
          .ifPresent(of -> path.append(Svg.vertical(x, ys.at(of.high()), ys.at(of.low()))));
    }
    if (!path.isEmpty()) {
      svg.path(path.toString()).ink(Ink.S1).stroked(1.5).attr("stroke-opacity", 0.45).end();
    }
  }

  private void line(Svg svg, Scale xs, Scale ys) {
    List<Point> points =
        IntStream.range(0, scores.size())
            .mapToObj(i -> new Point(i, scores.get(i).value()))
            .toList();
    String path = LinePath.of(points, xs, ys);
    if (!path.isEmpty()) {
      svg.path(path).ink(Ink.S1).stroked(1).attr("stroke-opacity", 0.45).end();
    }
  }

  private void segments(Svg svg, Scale xs, Scale ys) {
    for (Segment segment : segments) {
      double from = xs.at(segment.first() - 0.5);
      double to = xs.at(segment.last() + 0.5);
      double y = ys.at(segment.mean());
      svg.path(Svg.horizontal(from, y, to));
      svg.ink(Ink.LABEL).stroked(2);
      svg.endWithTip(
          "%s to %s: mean %s"
              .formatted(date(segment.first()), date(segment.last()), unit.text(segment.mean())));
    }
  }

  private void scores(Svg svg, Scale xs, Scale ys) {
    double radius = scores.size() > 120 ? 1.8 : 3;
    svg.group().ink(Ink.S1);
    for (int i = 0; i < scores.size(); i++) {
      Score score = scores.get(i);
      if (ys.has(score.value())) {
        double x = xs.at(i);
        double y = ys.at(score.value());
        String tip =
            score.date() + ": " + unit.text(score.value()) + (score.spike() ? ", spike" : "");
        svg.path(Marker.CIRCLE.path(x, y, radius)).endWithTip(tip);
        if (score.spike()) {
          svg.path(Marker.CIRCLE.path(x, y, 7)).ink(Ink.LABEL).stroked(1.5).end();
        }
      }
    }
    svg.end();
  }
}
