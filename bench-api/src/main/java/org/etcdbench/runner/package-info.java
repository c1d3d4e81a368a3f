/**
 * The runner that the command line and the library share. It plans an experiment, announces it,
 * opens clusters, coordinates workers and saves the result.
 *
 * <p>Not supported API: programs use {@link org.etcdbench.api.EtcdBench}.
 */
@NullMarked
package org.etcdbench.runner;

import org.jspecify.annotations.NullMarked;
