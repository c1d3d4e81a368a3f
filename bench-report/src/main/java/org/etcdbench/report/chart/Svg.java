package org.etcdbench.report.chart;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;

/** A streaming SVG writer that escapes text and rejects non-finite numbers. */
final class Svg {

  /** The width of a half-page chart. */
  static final double WIDTH = 540;

  /** The width of a full-page chart. */
  static final double WIDE = 1080;

  /** The width of a chart on a phone. */
  static final double NARROW = 360;

  static final double FONT = 12;
  static final double SMALL_FONT = 11;

  /** The page enlarges {@link #FONT} to this size on a phone, where the chart itself shrinks. */
  static final double PHONE_FONT = 16;

  private static final double TINT = 0.28;
  private static final Pattern ID = Pattern.compile("[A-Za-z][A-Za-z0-9_-]*");

  private final StringBuilder out = new StringBuilder();
  private final Deque<String> open = new ArrayDeque<>();
  private boolean inTag;

  /** Begins a chart; {@link #finish} ends it. */
  static Svg of(Chart chart, String id, double width, double height) {
    if (!ID.matcher(id).matches()) {
      throw new IllegalArgumentException(
          "id must be a letter, then letters, digits, _ or -, got: '" + id + "'");
    }
    return new Svg()
        .start("svg")
        .attr("xmlns", "http://www.w3.org/2000/svg")
        .attr("role", "img")
        .attr("aria-labelledby", id + "-title " + id + "-desc")
        .attr("width", width)
        .attr("height", height)
        .attr("viewBox", "0 0 " + number(width) + " " + number(height))
        .attr("class", width > WIDTH ? "chart wide label" : "chart label")
        .attr("color", Ink.LABEL.onWhite())
        .attr("fill", "currentColor")
        .attr("font-family", "system-ui,sans-serif")
        .attr("font-size", FONT)
        .start("title")
        .attr("id", id + "-title")
        .text(chart.title())
        .end()
        .start("desc")
        .attr("id", id + "-desc")
        .text(chart.description())
        .end();
  }

  Svg start(String name) {
    closeTag();
    if (!open.isEmpty() && !"tspan".equals(name) && !"title".equals(name)) {
      out.append('\n');
    }
    out.append('<').append(name);
    open.push(name);
    inTag = true;
    return this;
  }

  Svg attr(String name, double value) {
    return attr(name, number(value));
  }

  Svg attr(String name, String value) {
    if (!inTag) {
      throw new IllegalStateException("attribute '" + name + "' after content");
    }
    out.append(' ').append(name).append("=\"");
    escape(value);
    out.append('"');
    return this;
  }

  /** Sets the color of the current element and its children. */
  Svg ink(Ink ink) {
    return attr("class", ink.cssClass()).attr("color", ink.onWhite());
  }

  /** Draws the current element as an outline without fill. */
  Svg stroked(double width) {
    return attr("fill", "none").attr("stroke", "currentColor").attr("stroke-width", width);
  }

  /** Sets the dash pattern of the current element; an empty pattern leaves it solid. */
  Svg dashed(String pattern) {
    return pattern.isEmpty() ? this : attr("stroke-dasharray", pattern);
  }

  Svg text(String content) {
    closeTag();
    escape(content);
    return this;
  }

  /** Ends the innermost element. */
  Svg end() {
    String name = open.pop();
    if (inTag) {
      out.append("/>");
      inTag = false;
    } else {
      out.append("</").append(name).append('>');
    }
    return this;
  }

  /** Adds a tooltip to the current element and ends the element. */
  Svg endWithTip(String tip) {
    return start("title").text(tip).end().end();
  }

  String finish() {
    end();
    if (!open.isEmpty()) {
      throw new IllegalStateException("unclosed elements: " + open);
    }
    return out.append('\n').toString();
  }

  Svg group() {
    return start("g");
  }

  Svg groupWithTip(String tip) {
    return group().start("title").text(tip).end();
  }

  Svg path(String commands) {
    return start("path").attr("d", commands);
  }

  Svg rect(double x, double y, double width, double height) {
    return start("rect").attr("x", x).attr("y", y).attr("width", width).attr("height", height);
  }

  /** Starts an outlined, tinted box, on which text is readable in light and dark themes. */
  Svg swatch(double x, double y, double width, double height) {
    return rect(x, y, width, height).attr("fill-opacity", TINT).attr("stroke", "currentColor");
  }

  /** Starts a text element with its baseline at y. The caller must end it. */
  Svg textAt(double x, double y) {
    return start("text").attr("x", x).attr("y", y);
  }

  /** Writes text that is left-aligned at x. */
  Svg label(double x, double y, String content) {
    return textAt(x, y).text(content).end();
  }

  /** Writes text that is right-aligned at x. */
  Svg labelBefore(double x, double y, String content) {
    return textAt(x, y).attr("text-anchor", "end").text(content).end();
  }

  /** Writes text that is centered on x. */
  Svg labelAround(double x, double y, String content) {
    return textAt(x, y).attr("text-anchor", "middle").text(content).end();
  }

  /** Returns the path data of a horizontal line. */
  static String horizontal(double x, double y, double toX) {
    return "M" + number(x) + " " + number(y) + "H" + number(toX);
  }

  /** Returns the path data of a vertical line. */
  static String vertical(double x, double y, double toY) {
    return "M" + number(x) + " " + number(y) + "V" + number(toY);
  }

  /** Formats a coordinate rounded to 0.1 pixel. */
  static String tenths(double value) {
    return number(Math.round(value * 10) / 10.0);
  }

  /** Formats a number with at most two decimals and no trailing zeros. */
  static String number(double value) {
    if (!Double.isFinite(value)) {
      throw new IllegalArgumentException("a coordinate must be finite, got: " + value);
    }
    long hundredths = Math.round(Math.abs(value) * 100);
    String sign = value < 0 && hundredths > 0 ? "-" : "";
    long rest = hundredths % 100;
    String decimals =
        rest == 0 ? "" : "." + (rest % 10 == 0 ? rest / 10 : (rest < 10 ? "0" : "") + rest);
    return sign + hundredths / 100 + decimals;
  }

  private void closeTag() {
    if (inTag) {
      out.append('>');
      inTag = false;
    }
  }

  private void escape(String text) {
    text.codePoints().forEach(this::escape);
  }

  private void escape(int c) {
    switch (c) {
      case '&' -> out.append("&amp;");
      case '<' -> out.append("&lt;");
      case '>' -> out.append("&gt;");
      case '"' -> out.append("&quot;");
      case '\'' -> out.append("&#39;");
      case '\n', '\t', '\r' -> out.append(' ');
      default -> out.appendCodePoint(isXml(c) ? c : 0xfffd);
    }
  }

  /** Whether XML 1.0 allows this character. */
  private static boolean isXml(int c) {
    return (c >= 0x20 && c <= 0xd7ff) || (c >= 0xe000 && c <= 0xfffd) || c >= 0x10000;
  }
}
