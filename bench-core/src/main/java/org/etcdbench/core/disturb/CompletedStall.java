package org.etcdbench.core.disturb;

import java.time.Duration;

/**
 * A stall that ran to its end.
 *
 * @param leader whether the member was the leader when the stall began
 */
record CompletedStall(Duration length, boolean leader) {}
