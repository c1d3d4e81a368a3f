/**
 * What an experiment will do: its scenarios, its number of runs, the events of a disturbance, and
 * when it stops.
 *
 * <p>Must not depend on how a plan is written in a profile, or on how it is executed.
 */
@NullMarked
package org.etcdbench.core.plan;

import org.jspecify.annotations.NullMarked;
