/**
 * Settings for connecting to a secured cluster: TLS files, certificate verification, user and
 * password. Drivers, the control plane, metrics scraping and managed members all use the same
 * values.
 *
 * <p>For users, together with {@code org.etcdbench.api}.
 */
// Must not depend on drivers, members or a network library.
@NullMarked
package org.etcdbench.core.access;

import org.jspecify.annotations.NullMarked;
