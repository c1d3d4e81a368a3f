/**
 * Operator requests to the members of a cluster: status, health, the member list, hashes, alarms
 * and defragmentation. Each member has its own connection, so a member that is down does not hide
 * the others.
 *
 * <p>Must not depend on the load or on how results are displayed.
 */
@NullMarked
package org.etcdbench.cluster.operate;

import org.jspecify.annotations.NullMarked;
