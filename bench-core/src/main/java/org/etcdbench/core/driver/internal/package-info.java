/** Internal. Configures and tries clients: the load's TLS provider, and jetcd for custom code. */
@NullMarked
package org.etcdbench.core.driver.internal;

import org.jspecify.annotations.NullMarked;
