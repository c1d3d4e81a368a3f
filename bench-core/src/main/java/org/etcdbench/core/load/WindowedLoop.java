package org.etcdbench.core.load;

import java.util.List;
import org.etcdbench.core.load.record.RequestListener;

/** A load that maps a request's intended time to a measurement window, on any thread. */
interface WindowedLoop extends ReleasingLoop {
  /** The windows, relative to the start. An open-ended window uses its latest possible end. */
  List<OpenWindow.Span> spans();

  /** Whether a request with this intended time is measured. */
  boolean counts(long intendedNs);

  /** The zero-based index of the request's window. */
  int windowOf(long intendedNs);

  /** Whether a moment after the start of a window comes before its end. */
  boolean isWithin(int window, long atNs);

  /** Converts an intended time to an offset from the start. */
  long sinceBeganNs(long intendedNs);

  /** Sets the listener for measured requests. Must be called before the load runs. */
  void setListener(RequestListener listener);

  /** Sets how the results are built. Must be called before the load runs. */
  void setSaving(Saving saving);
}
