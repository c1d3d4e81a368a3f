/**
 * Managed clusters in containers. Each cluster has its own network, starts fresh from one image,
 * and publishes its client ports on loopback. This is the only package that uses Testcontainers,
 * which locates the container engine and communicates with it. This package creates and removes the
 * containers itself; see {@code Engine}.
 *
 * <p>Must not depend on commands, options, the load or the result.
 */
@NullMarked
package org.etcdbench.cli.docker;

import org.jspecify.annotations.NullMarked;
