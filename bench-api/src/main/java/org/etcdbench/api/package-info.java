/**
 * For users: run benchmarks from Java. {@link org.etcdbench.api.EtcdBench} is the entry point, and
 * {@code docs/guides/library.md} has examples. This package connects plans to runs, and results to
 * comparisons. It does not depend on the command line or on a test framework.
 */
@NullMarked
package org.etcdbench.api;

import org.jspecify.annotations.NullMarked;
