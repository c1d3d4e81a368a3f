package org.etcdbench.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Provides the tests of a class with a cluster on this machine, through parameters of type {@link
 * org.etcdbench.api.Bench} or {@link org.etcdbench.api.Members}. The cluster starts when the first
 * test needs it, and stops after the last test of the class.
 *
 * <p>After a test, {@link org.etcdbench.api.Result#assertTargets} is called on each result of
 * {@link org.etcdbench.api.Bench#run} on that cluster that has targets, unless the test has called
 * it or {@link org.etcdbench.api.Result#targets}. Runs outside a test are checked after the class.
 *
 * <p>A test with an inconclusive measurement, for example on a busy machine, fails, unless {@link
 * #failIfInconclusive} is false. No other test in the same process runs concurrently.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Isolated
@ExtendWith(BenchExtension.class)
public @interface EtcdBench {
  /** Cluster size, 1..9. */
  int members() default 3;

  /** The etcd version, or a prefix such as {@code 3.5}; empty for the default version. */
  String version() default "";

  /**
   * Whether an assertion that cannot decide fails the test. Otherwise it aborts the test, which
   * build tools count as skipped.
   */
  boolean failIfInconclusive() default true;
}
