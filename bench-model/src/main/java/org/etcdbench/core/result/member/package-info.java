/**
 * Immutable records for the results of operator commands: member health, the member list, data
 * hashes, alarms and defragmentation results.
 *
 * <p>The library returns some of these types. Their accessors are supported, but their constructors
 * and other methods are not.
 */
// Must not depend on how the data is retrieved or displayed.
@NullMarked
package org.etcdbench.core.result.member;

import org.jspecify.annotations.NullMarked;
