/**
 * Settings for connecting to a secured cluster: TLS files, certificate verification, user and
 * password. Drivers, the control plane, metrics scraping and managed members all use the same
 * values.
 *
 * <p>The library returns some of these types. Their accessors are supported, but their constructors
 * and other methods are not, except those of {@link org.etcdbench.core.access.Access}.
 */
// Must not depend on drivers, members or a network library.
@NullMarked
package org.etcdbench.core.access;

import org.jspecify.annotations.NullMarked;
