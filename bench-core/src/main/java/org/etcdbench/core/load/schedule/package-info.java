/**
 * Computes the scheduled send time of each request in an open load. The time is a pure function of
 * the load, the seed and the request index, so generators agree without communicating and a run can
 * be reproduced.
 *
 * <p>Arrivals are generated at unit rate (evenly spaced, or as a Poisson process) and mapped
 * through the inverse of the cumulative rate Λ(t) = ∫λ. Intervals are never rounded or summed.
 *
 * <p>Must not depend on the content of a request, how it is sent, or the current time.
 */
@NullMarked
package org.etcdbench.core.load.schedule;

import org.jspecify.annotations.NullMarked;
