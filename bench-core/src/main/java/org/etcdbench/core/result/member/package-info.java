/**
 * Immutable records for the results of operator commands: member health, the member list, data
 * hashes, alarms and defragmentation results.
 *
 * <p>For users, together with {@code org.etcdbench.api}.
 */
// Must not depend on how the data is retrieved or displayed.
@NullMarked
package org.etcdbench.core.result.member;

import org.jspecify.annotations.NullMarked;
