/**
 * Interprets results and presents them as tables, comparisons and machine-readable formats.
 *
 * <p>Must not depend on clocks, threads, etcd or the command line.
 */
@NullMarked
package org.etcdbench.report;

import org.jspecify.annotations.NullMarked;
