/** Finds the versions of jetcd, gRPC and Netty that a user's project has loaded. */
@NullMarked
package org.etcdbench.core.driver.libraries;

import org.jspecify.annotations.NullMarked;
