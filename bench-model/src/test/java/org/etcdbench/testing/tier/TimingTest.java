package org.etcdbench.testing.tier;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * An integration test of timing accuracy, which needs a quiet machine. Runs alone with {@code
 * -Ptiming}, and in CI only if {@code .ci/full} names it. Its comment names the test that checks
 * the same property in {@code mvn verify}, where the outcome must not depend on the machine's
 * speed.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("timing")
public @interface TimingTest {}
