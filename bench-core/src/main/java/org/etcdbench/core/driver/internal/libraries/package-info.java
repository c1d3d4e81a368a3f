/**
 * Internal. Which versions of jetcd, gRPC and Netty a user's project has loaded, and what differs
 * between them.
 */
@NullMarked
package org.etcdbench.core.driver.internal.libraries;

import org.jspecify.annotations.NullMarked;
