package org.etcdbench.report.chart;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Lays out marker labels above a chart, in a limited number of rows. */
final class SideLabels {
  static final double LANE = 15;
  private static final double SIGN = 6;
  private static final double BESIDE = 9;
  private static final double GAP = 8;

  private SideLabels() {}

  /** A labeled marker. Markers must be ordered from left to right. */
  record Mark(double x, String label) {}

  /**
   * The position of a marker and its label.
   *
   * @param lane the row index, from 0
   * @param named whether the label fits; otherwise only the marker is drawn
   * @param leftwards whether the label is left of the marker, to stay inside the chart
   */
  record Place(double x, String label, int lane, boolean named, boolean leftwards) {

    /** Draws the label vertically centered on {@code y}. */
    void draw(Svg svg, double y) {
      if (named && leftwards) {
        svg.labelBefore(x - BESIDE, y + 4, label);
      } else if (named) {
        svg.label(x + BESIDE, y + 4, label);
      }
    }
  }

  /** Puts each marker in the highest free row, or unlabeled in an extra row if none is free. */
  static List<Place> place(List<Mark> marks, double fontSize, int lanes) {
    double[] ends = new double[lanes];
    Arrays.fill(ends, Double.NEGATIVE_INFINITY);
    List<Place> places = new ArrayList<>();
    for (Mark mark : marks) {
      double width = BESIDE + TextWidth.of(mark.label(), fontSize);
      boolean leftwards = mark.x() + width > Svg.WIDTH;
      double from = mark.x() - (leftwards ? width : SIGN);
      double to = mark.x() + (leftwards ? SIGN : width);
      OptionalInt lane = IntStream.range(0, lanes).filter(i -> from >= ends[i] + GAP).findFirst();
      lane.ifPresent(i -> ends[i] = to);
      places.add(
          new Place(mark.x(), mark.label(), lane.orElse(lanes), lane.isPresent(), leftwards));
    }
    return List.copyOf(places);
  }

  /** Returns the total height of the rows in use. */
  static double height(List<Place> places) {
    return places.stream().mapToInt(place -> place.lane() + 1).max().orElse(0) * LANE;
  }
}
