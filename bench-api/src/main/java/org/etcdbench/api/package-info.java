/**
 * For users: benchmarks from Java. {@link org.etcdbench.api.EtcdBench} is the entrance, and {@code
 * docs/guides/library.md} has examples. Wires plans to runs and results to comparisons; knows no
 * command line and no test framework.
 */
@NullMarked
package org.etcdbench.api;

import org.jspecify.annotations.NullMarked;
