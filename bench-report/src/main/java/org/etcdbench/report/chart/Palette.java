package org.etcdbench.report.chart;

import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * CSS for theming charts. Without it, charts are readable on a white background.
 *
 * <p>Each role has a class and a variable of the same name: {@code s1} to {@code s8} for the
 * series, {@code label}, {@code muted} (secondary text), {@code axis}, {@code grid}, {@code band},
 * {@code event}, {@code better}, {@code worse} and {@code unsure}. A class sets only {@code color};
 * shapes and text use {@code currentColor}.
 */
public final class Palette {

  /** The background color that {@link #darkVariables} assumes. */
  public static final String DARK_GROUND = "#0f1419";

  private Palette() {}

  /** Returns the CSS variable declarations for a white background. */
  public static String lightVariables() {
    return variables(Ink::onWhite);
  }

  /** Returns the CSS variable declarations for a {@link #DARK_GROUND} background. */
  public static String darkVariables() {
    return variables(Ink::onDark);
  }

  /** Returns the CSS rules that apply the variables and make charts responsive. */
  public static String rules() {
    return ".chart{max-width:100%;height:auto}\n"
        + Stream.of(Ink.values())
            .map(Ink::cssClass)
            .map(name -> "svg .%1$s,svg.%1$s{color:var(--%1$s)}\n".formatted(name))
            .collect(Collectors.joining());
  }

  private static String variables(Function<Ink, String> colour) {
    return Stream.of(Ink.values())
        .map(ink -> "--%s:%s;".formatted(ink.cssClass(), colour.apply(ink)))
        .collect(Collectors.joining());
  }
}
