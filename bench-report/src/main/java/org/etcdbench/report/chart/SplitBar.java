package org.etcdbench.report.chart;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A stacked horizontal bar chart with each row's total at its end.
 *
 * @param rows from top to bottom; may be empty
 * @param divider a line between two rows; null for none
 */
public record SplitBar(String title, Unit unit, List<Row> rows, @Nullable Divider divider)
    implements Chart {
  private static final double BAR = 24;
  private static final double STEP = 36;
  private static final double MAX_LABEL = 240;
  private static final double GAP = 12;
  private static final double BELOW = 24;
  private static final double DIVIDER = 20;

  /**
   * A labelled line across the chart.
   *
   * @param rowsAbove at least 1
   */
  public record Divider(int rowsAbove, String label) {}

  /** One stacked bar. */
  public record Row(String label, List<Part> parts) {
    public Row {
      parts = List.copyOf(parts);
    }

    private double whole() {
      return parts.stream().mapToDouble(Part::value).sum();
    }
  }

  /**
   * One segment of a bar. Segments of 0 are hidden.
   *
   * @param name selects the color; colors match across charts that list the same names in the same
   *     order
   * @param shortName the name without an explanation, for the text beside a bar
   * @param value finite, at least 0
   */
  public record Part(String name, String shortName, double value) {
    public Part {
      if (!(value >= 0 && Double.isFinite(value))) {
        throw new IllegalArgumentException("value must be finite, at least 0, got: " + value);
      }
    }

    public Part(String name, double value) {
      this(name, name, value);
    }
  }

  public SplitBar {
    rows = List.copyOf(rows);
  }

  @Override
  public String description() {
    return rows.isEmpty()
        ? "No data."
        : rows.stream().map(this::sentence).collect(Collectors.joining(" "))
            + (divider == null
                ? ""
                : " After "
                    + rows.get(divider.rowsAbove() - 1).label()
                    + ": "
                    + divider.label()
                    + ".");
  }

  private String sentence(Row row) {
    String parts =
        row.parts().stream()
            .filter(part -> part.value() > 0)
            .map(this::text)
            .collect(Collectors.joining(", "));
    return "%s: %s, made up of %s.".formatted(row.label(), text(row.whole()), parts);
  }

  private String text(Part part) {
    return part.name() + " " + text(part.value());
  }

  /** Formats all values in one unit, so that they visibly add up. */
  private String text(double value) {
    return unit.textBeside(greatest(), value);
  }

  private double greatest() {
    return rows.stream().mapToDouble(Row::whole).max().orElse(0);
  }

  @Override
  public String svg(String id) {
    return svg(id, List.of());
  }

  @Override
  public String svg(String id, List<Chart> neighbors) {
    List<SplitBar> alike =
        Neighbors.alike(SplitBar.class, this, neighbors).filter(one -> one.unit == unit).toList();
    List<Row> all = alike.stream().flatMap(one -> one.rows.stream()).toList();
    List<String> names =
        rows.stream().flatMap(row -> row.parts().stream()).map(Part::name).distinct().toList();
    List<Legend.Entry> entries =
        names.stream()
            .filter(this::isShown)
            .map(n -> new Legend.Entry(n, LineStyle.of(names.indexOf(n)), Legend.Kind.BOX))
            .toList();
    Legend legend = new Legend(entries);
    double top = legend.height() + 4;
    double bottom = top + Math.max(1, rows.size()) * STEP + (divider == null ? 0 : DIVIDER);
    double labels = TextWidth.widest(all.stream().map(Row::label).toList(), Svg.PHONE_FONT);
    List<String> wholes =
        alike.stream().flatMap(one -> one.rows.stream().map(row -> one.text(row.whole()))).toList();
    double right = Svg.WIDTH - TextWidth.widest(wholes, Svg.PHONE_FONT) - GAP;
    Frame frame = new Frame(Math.min(MAX_LABEL, labels) + GAP, top, right, bottom);
    Svg svg = Svg.of(this, id, Svg.WIDTH, bottom + BELOW);
    Scale scale =
        Scale.fromZero(
            all.stream().mapToDouble(Row::whole),
            frame.left(),
            frame.right(),
            (int) Math.max(3, frame.width() / 70));
    legend.draw(svg, 0);
    new Axes(svg, frame).bottom(scale, unit.ticks(scale));
    for (int i = 0; i < rows.size(); i++) {
      double gap = divider != null && i >= divider.rowsAbove() ? DIVIDER : 0;
      draw(svg, rows.get(i), names, top + (i + 0.5) * STEP + gap, frame, scale);
    }
    if (divider != null) {
      TargetLine.draw(
          svg,
          divider.label(),
          frame,
          top + divider.rowsAbove() * STEP + DIVIDER - 2,
          frame.right());
    }
    return svg.finish();
  }

  private boolean isShown(String name) {
    return rows.stream()
        .flatMap(row -> row.parts().stream())
        .anyMatch(part -> part.name().equals(name) && part.value() > 0);
  }

  private void draw(Svg svg, Row row, List<String> names, double y, Frame frame, Scale scale) {
    RowLabel.draw(svg, row.label(), y, frame.left() - GAP);
    double before = 0;
    boolean labeled = false;
    for (Part part : row.parts()) {
      if (part.value() == 0) {
        continue;
      }
      double from = scale.at(before);
      before += part.value();
      double width = scale.at(before) - from;
      Ink ink = LineStyle.of(names.indexOf(part.name())).ink();
      svg.groupWithTip(row.label() + ": " + text(part));
      svg.swatch(from, y - BAR / 2, width, BAR).ink(ink).end();
      String text = fitting(part, width - 6);
      if (!text.isEmpty()) {
        svg.labelAround(from + width / 2, y + 4, text);
        labeled = true;
      }
      svg.end();
    }
    svg.textAt(scale.at(before) + 6, y + 4).attr("font-weight", "600");
    svg.text(text(row.whole())).end();
    if (!labeled) {
      listParts(svg, row, scale.at(before) + GAP, y);
    }
  }

  /** Lists the parts after the total, for a bar that is too short to hold their figures. */
  private void listParts(Svg svg, Row row, double end, double y) {
    List<String> parts =
        row.parts().stream()
            .filter(part -> part.value() > 0)
            .map(part -> part.shortName() + " " + unit.numberBeside(greatest(), part.value()))
            .toList();
    String text = String.join(", ", parts);
    double x = end + TextWidth.of(text(row.whole()), Svg.PHONE_FONT);
    if (parts.size() > 1 && x + TextWidth.of(text, Svg.FONT) <= Svg.WIDTH) {
      svg.group().ink(Ink.MUTED).attr("font-size", Svg.SMALL_FONT);
      svg.label(x, y + 4, text);
      svg.end();
    }
  }

  /** Returns the longest label that fits: name and value, value, bare number or nothing. */
  private String fitting(Part part, double room) {
    String value = text(part.value());
    String number = unit.numberBeside(greatest(), part.value());
    return Stream.of(text(part), value, number)
        .filter(text -> TextWidth.of(text, Svg.FONT) <= room)
        .findFirst()
        .orElse("");
  }
}
