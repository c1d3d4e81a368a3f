/**
 * Generates the content of each request. Operation, key and value are a pure function of the seed
 * and the request index, so a run can be reproduced byte for byte.
 *
 * <p>Must not depend on when a request is scheduled, how it is sent, or its outcome.
 */
@NullMarked
package org.etcdbench.core.workload;

import org.jspecify.annotations.NullMarked;
