/**
 * Assigns tests to tiers. A test without one of these annotations runs in {@code mvn verify}. The
 * profiles {@code lint}, {@code system}, {@code system-quick} and {@code timing} in the root {@code
 * pom.xml} select the others by tag.
 */
// Without an annotation, this file has no class, and Maven recompiles all tests in every build.
@NullMarked
package org.etcdbench.testing.tier;

import org.jspecify.annotations.NullMarked;
