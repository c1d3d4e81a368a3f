/**
 * Internal. Netty handlers that the TLS clients of members share.
 *
 * <p>Must not depend on any other package.
 */
@NullMarked
package org.etcdbench.core.driver.internal.tls;

import org.jspecify.annotations.NullMarked;
