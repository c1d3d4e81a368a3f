/**
 * Ensures that the data written by a load fits in the members' databases.
 *
 * <p>Must not depend on how load is generated or how results are evaluated.
 */
@NullMarked
package org.etcdbench.core.quota;

import org.jspecify.annotations.NullMarked;
