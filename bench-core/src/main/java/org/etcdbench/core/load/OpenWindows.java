package org.etcdbench.core.load;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.etcdbench.core.observe.GeneratorProbe;

/**
 * The consecutive windows of an open load. Confined to the pacer, except for {@link #indexOf} and
 * {@link #of}.
 */
final class OpenWindows {
  private final List<OpenWindow> all = new ArrayList<>();
  private final long[] fromNs;
  private final GeneratorProbe probe;
  private int now;

  OpenWindows(List<OpenWindow.Span> spans, GeneratorProbe probe) {
    this.probe = probe;
    this.fromNs = spans.stream().mapToLong(OpenWindow.Span::fromNs).toArray();
    for (int i = 0; i < spans.size(); i++) {
      all.add(new OpenWindow(i, spans.get(i), new RequestSample(spans.size())));
    }
  }

  List<OpenWindow> all() {
    return all;
  }

  /** The index of the window that contains this time. A gap belongs to the preceding window. */
  int indexOf(long ns) {
    if (fromNs.length == 1) {
      return 0;
    }
    int found = Arrays.binarySearch(fromNs, ns);
    return Math.max(0, found >= 0 ? found : -found - 2);
  }

  OpenWindow of(long ns) {
    return all.get(indexOf(ns));
  }

  /**
   * Returns the current or most recent window, and closes those that have ended. CPU time in a gap
   * is charged to no window.
   */
  OpenWindow now(long nowNs) {
    int index = indexOf(nowNs);
    while (now < index) {
      close(all.get(now));
      now++;
      probe.lap();
    }
    OpenWindow window = all.get(now);
    if (nowNs >= window.span().toNs()) {
      close(window);
    }
    return window;
  }

  private void close(OpenWindow window) {
    if (!window.closed()) {
      window.close(probe.lap());
    }
  }

  /** Closes all windows that started before the load stopped. */
  void end(long stopNs) {
    close(now(stopNs));
  }
}
