/**
 * Formats member responses for the operator commands, as etcdctl-style tables, plain lines or JSON.
 *
 * <p>Must not know how members are queried, and must not depend on benchmark results.
 */
@NullMarked
package org.etcdbench.report.operator;

import org.jspecify.annotations.NullMarked;
