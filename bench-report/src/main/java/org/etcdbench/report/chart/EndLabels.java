package org.etcdbench.report.chart;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Labels lines at their right ends without overlap. Use a {@link Legend} instead if the labels do
 * not {@link #fit}.
 */
final class EndLabels {
  private static final double MAX_WIDTH = 150;
  private static final int MAX_LABELS = 8;
  private static final double LINE = 15;
  private static final double LEADER = 22;

  /** A line's label, style and last point, in pixels. */
  record End(String label, LineStyle style, double x, double y) {}

  private EndLabels() {}

  /** Whether the labels fit beside a plot of this height. */
  static boolean fit(List<String> labels, double height) {
    return labels.size() <= MAX_LABELS
        && labels.size() * LINE <= height
        && TextWidth.widest(labels, Svg.FONT) <= MAX_WIDTH;
  }

  /** Returns the right margin that the labels need. */
  static double width(List<String> labels) {
    return labels.isEmpty() ? 0 : LEADER + 14 + TextWidth.widest(labels, Svg.FONT);
  }

  /** Draws the labels to the right of the frame. */
  static void draw(Svg svg, Frame frame, List<End> ends) {
    Map<Integer, Double> places = apart(ends, frame);
    for (int i = 0; i < ends.size(); i++) {
      End end = ends.get(i);
      double y = places.getOrDefault(i, end.y());
      double x = frame.right() + LEADER;
      svg.group().ink(end.style().ink());
      String leader =
          "M%s %sL%s %sH%s"
              .formatted(
                  Svg.number(end.x() + 5),
                  Svg.number(end.y()),
                  Svg.number(Math.max(frame.right(), end.x()) + LEADER / 2),
                  Svg.number(y),
                  Svg.number(x - 3));
      svg.path(leader).stroked(1).attr("stroke-opacity", 0.6);
      svg.dashed("1 2").end();
      svg.path(end.style().marker().path(x + 3, y, 3.5)).end();
      svg.end();
      svg.label(x + 12, y + 4, end.label());
    }
  }

  /** Returns each label's y by index, as close to its line as possible without overlap. */
  static Map<Integer, Double> apart(List<End> ends, Frame frame) {
    List<Integer> order = new ArrayList<>();
    for (int i = 0; i < ends.size(); i++) {
      order.add(i);
    }
    order.sort(Comparator.comparingDouble(i -> ends.get(i).y()));
    Map<Integer, Double> places = new TreeMap<>();
    double next = frame.top();
    for (int i : order) {
      double y = Math.max(ends.get(i).y(), next);
      places.put(i, y);
      next = y + LINE;
    }
    double most = frame.bottom();
    for (int at = order.size() - 1; at >= 0; at--) {
      double y = Math.min(places.getOrDefault(order.get(at), most), most);
      places.put(order.get(at), y);
      most = y - LINE;
    }
    return places;
  }
}
