/**
 * A worker other than the first, which generates its share of each load on the first one's orders.
 */
@NullMarked
package org.etcdbench.core.workers.secondary;

import org.jspecify.annotations.NullMarked;
