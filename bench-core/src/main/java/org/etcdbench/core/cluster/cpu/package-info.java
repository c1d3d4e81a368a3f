/**
 * How much CPU time processes of this machine may use: reads the limits that hold for them, and
 * gives each managed member the same share, by the first means that this machine allows.
 *
 * <p>Must not know how a member is started, nor the load or the result.
 *
 * <p>Internal; what was released of it stays.
 */
@NullMarked
package org.etcdbench.core.cluster.cpu;

import org.jspecify.annotations.NullMarked;
