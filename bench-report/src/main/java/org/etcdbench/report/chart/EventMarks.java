package org.etcdbench.report.chart;

import java.util.Comparator;
import java.util.List;
import java.util.function.DoubleFunction;

/**
 * Draws each event as a vertical line with a marker and, if it fits, a label.
 *
 * @param events in chronological order
 * @param places the label position of each event
 */
record EventMarks(List<TimeChart.Event> events, List<SideLabels.Place> places) {
  private static final int LANES = 2;

  /** The minimum distance between markers, to avoid overlap. */
  private static final double SIGN = 9;

  private static final Comparator<TimeChart.Event> CHRONOLOGICAL =
      Comparator.comparingDouble(TimeChart.Event::atSec)
          .thenComparing(TimeChart.Event::kind)
          .thenComparing(TimeChart.Event::text);

  static EventMarks of(List<TimeChart.Event> events, Scale xs) {
    List<TimeChart.Event> sorted = chronological(events);
    List<SideLabels.Mark> marks =
        sorted.stream().map(e -> new SideLabels.Mark(xs.at(e.atSec()), e.kind())).toList();
    return new EventMarks(sorted, SideLabels.place(marks, Svg.SMALL_FONT, LANES));
  }

  static List<TimeChart.Event> chronological(List<TimeChart.Event> events) {
    return events.stream().sorted(CHRONOLOGICAL).toList();
  }

  double height() {
    return SideLabels.height(places);
  }

  /** Returns legend entries if any marker has no label. */
  List<Legend.Entry> legend() {
    return places.stream().allMatch(SideLabels.Place::named)
        ? List.of()
        : events.stream()
            .map(e -> new Sign(e.kind(), e.marker()))
            .distinct()
            .map(Sign::entry)
            .toList();
  }

  private record Sign(String kind, Marker marker) {
    private Legend.Entry entry() {
      return new Legend.Entry(kind, new LineStyle(Ink.EVENT, "", marker), Legend.Kind.MARK);
    }
  }

  /** Draws the labels below {@code top}, and the lines down to {@code bottom}. */
  void draw(Svg svg, double top, double bottom, DoubleFunction<String> moments) {
    if (events.isEmpty()) {
      return;
    }
    svg.group().ink(Ink.EVENT).attr("font-size", Svg.SMALL_FONT);
    StringBuilder lines = new StringBuilder();
    String end = Svg.tenths(bottom);
    double lastSign = Double.NEGATIVE_INFINITY;
    for (int i = 0; i < events.size(); i++) {
      SideLabels.Place place = places.get(i);
      double y = top + (place.lane() + 0.5) * SideLabels.LANE;
      lines.append("M%s %sV%s".formatted(Svg.tenths(place.x()), Svg.tenths(y), end));
      if (place.named() || place.x() >= lastSign + SIGN) {
        sign(svg, events.get(i), moments.apply(events.get(i).atSec()), place, y);
        lastSign = place.named() ? lastSign : place.x();
      }
    }
    svg.path(lines.toString()).stroked(1.25);
    svg.dashed("3 2").attr("stroke-opacity", 0.8).end();
    svg.end();
  }

  private static void sign(
      Svg svg, TimeChart.Event event, String at, SideLabels.Place place, double y) {
    svg.path(event.marker().path(place.x(), y, 4));
    svg.endWithTip("%s: %s, %s".formatted(at, event.kind(), event.text()));
    place.draw(svg, y);
  }
}
