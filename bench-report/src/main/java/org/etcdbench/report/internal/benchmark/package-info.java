/**
 * The flags and the output of etcd's {@code benchmark} tool, which {@code import} reads and the
 * {@code benchmark} command imitates.
 *
 * <p>Internal; may change in any release.
 */
@NullMarked
package org.etcdbench.report.internal.benchmark;

import org.jspecify.annotations.NullMarked;
