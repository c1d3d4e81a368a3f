/**
 * The flags and the output of etcd's {@code benchmark} tool, which {@code import} reads and the
 * {@code benchmark} command imitates.
 */
@NullMarked
package org.etcdbench.imports.benchmark;

import org.jspecify.annotations.NullMarked;
