/**
 * Runs benchmarks from Java, starting at {@link org.etcdbench.api.EtcdBench}.
 *
 * <p>{@code docs/guides/library.md} has examples.
 */
// Must not depend on the command line or on a test framework.
@NullMarked
package org.etcdbench.api;

import org.jspecify.annotations.NullMarked;
