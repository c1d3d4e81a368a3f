/**
 * Assigns tests to tiers. A test without one of these annotations runs in {@code mvn verify}. The
 * profiles {@code lint}, {@code system} and {@code timing} in the root {@code pom.xml} select the
 * others by tag.
 */
package org.etcdbench.core.tier;
