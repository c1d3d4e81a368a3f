package org.etcdbench.core.disturb;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * How bad the figures of one operation get without a step. Each time is the 95th percentile over
 * windows of about {@link Attribution#WINDOW}, which is the worst window if there are fewer than
 * 20.
 *
 * @param lengthNs of all windows together
 * @param errors in all windows together
 */
record Variation(long lengthNs, long gapNs, long longestNs, long medianNs, long errors) {

  private static final double QUANTILE = 0.95;

  /** The requests of one undisturbed window. */
  private static final class Window {
    private final LongStream.Builder successesNs = LongStream.builder();
    private long gapNs;
    private long longestNs;
    private long errors;
  }

  static Variation of(Symptoms symptoms, List<Span> undisturbed) {
    List<Window> all = new ArrayList<>();
    LongStream.Builder mediansNs = LongStream.builder();
    long lengthNs = 0;
    for (Span period : undisturbed) {
      List<Window> windows = windows(symptoms, period);
      for (Window window : windows) {
        long[] successesNs = window.successesNs.build().toArray();
        // an observed load may have been paused for the whole window
        if (successesNs.length > 0 || window.errors > 0) {
          all.add(window);
          mediansNs.add(quantile(Arrays.stream(successesNs), 0.5));
          lengthNs += period.lengthNs() / windows.size();
        }
      }
    }
    return new Variation(
        lengthNs,
        quantile(all.stream().mapToLong(window -> window.gapNs), QUANTILE),
        quantile(all.stream().mapToLong(window -> window.longestNs), QUANTILE),
        quantile(mediansNs.build(), QUANTILE),
        all.stream().mapToLong(window -> window.errors).sum());
  }

  /** Whatever ends after the period is left out, because the next step may have caused it. */
  private static List<Window> windows(Symptoms symptoms, Span period) {
    long count = Math.max(1, Math.round((double) period.lengthNs() / Attribution.WINDOW.toNanos()));
    long eachNs = period.lengthNs() / count + 1;
    List<Window> windows = Stream.generate(Window::new).limit(count).toList();
    LongFunction<Window> at = ns -> windows.get((int) ((ns - period.fromNs()) / eachNs));
    symptoms
        .gaps(period)
        .filter(gap -> gap.fromNs() >= period.fromNs() && gap.toNs() <= period.toNs())
        .forEach(
            gap -> {
              Window window = at.apply(gap.fromNs());
              window.gapNs = Math.max(window.gapNs, gap.lengthNs());
            });
    symptoms.read(
        period,
        (member, dueNs, ok, responseNs) -> {
          if (dueNs + responseNs <= period.toNs()) {
            Window window = at.apply(dueNs);
            window.longestNs = Math.max(window.longestNs, responseNs);
            if (ok) {
              window.successesNs.add(responseNs);
            } else {
              window.errors++;
            }
          }
        });
    return windows;
  }

  /** The nearest-rank quantile; 0 if there are no values. */
  static long quantile(LongStream values, double quantile) {
    long[] ascending = values.sorted().toArray();
    return ascending.length == 0 ? 0 : ascending[(int) Math.ceil(quantile * ascending.length) - 1];
  }
}
