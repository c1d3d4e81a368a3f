package org.etcdbench.testing.tier;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * A system test that every change must pass, such as a long simulation or a slow test of a side
 * path. It takes under a minute, asserts no measured figure, and needs only the default etcd,
 * OpenSSL and the archive. Runs with {@code -Psystem}, and in {@code .ci/run} instead of {@code
 * .ci/full}.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@SystemTest
@Tag("system-quick")
public @interface QuickSystemTest {}
