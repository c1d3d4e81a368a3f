package org.etcdbench.core.load;

import org.etcdbench.core.driver.Completion;

/** Has one request under way at a time, and knows its times: readings of the clock. */
sealed interface Sender extends Completion permits Client, Slot {
  long intendedNs();

  long sentNs();
}
