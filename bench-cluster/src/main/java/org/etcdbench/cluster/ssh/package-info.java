/**
 * Managed clusters on the user's own hosts, started with the system's OpenSSH client. Everything
 * that runs on a host is in the resource {@code host.sh}. SSH carries commands, logs and counters,
 * but never load.
 */
@NullMarked
package org.etcdbench.cluster.ssh;

import org.jspecify.annotations.NullMarked;
