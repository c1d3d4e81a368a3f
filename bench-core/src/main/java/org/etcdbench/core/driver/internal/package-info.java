/** Internal. Client configuration that the library offers to custom code. */
@NullMarked
package org.etcdbench.core.driver.internal;

import org.jspecify.annotations.NullMarked;
