/**
 * Finds an etcd server binary for a local cluster, or downloads one into the user's cache, and
 * reports its version and origin.
 *
 * <p>Must not depend on how members are started, what is measured or how messages are displayed.
 */
@NullMarked
package org.etcdbench.cluster.binary;

import org.jspecify.annotations.NullMarked;
