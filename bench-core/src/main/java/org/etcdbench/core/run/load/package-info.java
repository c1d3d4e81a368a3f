/** Connects a load to its target members and runs it under the guards. */
@NullMarked
package org.etcdbench.core.run.load;

import org.jspecify.annotations.NullMarked;
