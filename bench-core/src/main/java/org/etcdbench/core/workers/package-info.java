/**
 * Several processes that send one load. They meet at an etcd; the first decides all that is done,
 * and merges what the others report, so that the rest of a run knows of one load alone. Starts no
 * process, and knows no plan.
 *
 * <p>Internal.
 */
@NullMarked
package org.etcdbench.core.workers;

import org.jspecify.annotations.NullMarked;
