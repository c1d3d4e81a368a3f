/**
 * Records the response time and service time of each request, in one histogram per outcome and
 * second. Any number of threads can record without locking.
 *
 * <p>Must not depend on the request type, the target member or how the numbers are interpreted. A
 * recorder is used for one iteration and is never reset.
 */
@NullMarked
package org.etcdbench.core.load.record;

import org.jspecify.annotations.NullMarked;
