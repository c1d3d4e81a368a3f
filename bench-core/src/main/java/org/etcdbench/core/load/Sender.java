package org.etcdbench.core.load;

import org.etcdbench.core.driver.Completion;

/** Sends one request at a time and exposes its timestamps as clock readings. */
sealed interface Sender extends Completion permits Client, Slot {
  long intendedNs();

  long sentNs();
}
