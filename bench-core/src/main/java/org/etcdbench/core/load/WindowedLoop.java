package org.etcdbench.core.load;

import java.util.List;
import org.etcdbench.core.record.RequestListener;

/**
 * A load that tells any thread where in its windows a request lies, by the reading of the clock
 * when it was due.
 */
interface WindowedLoop extends LoadLoop {
  /** Its windows, from its beginning; one whose end is not known beforehand has the latest. */
  List<OpenWindow.Span> spans();

  /** Whether the request is one of those that are measured. */
  boolean counts(long intendedNs);

  /** In which window it lies, from 0. */
  int windowOf(long intendedNs);

  /** How long after the beginning it was due. */
  long sinceBeganNs(long intendedNs);

  /** Has it tell of each request that counts; before it runs. */
  void tell(RequestListener listener);
}
