package org.etcdbench.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Gives the tests of a class a cluster on this machine, as parameters of the types {@link
 * org.etcdbench.api.Bench} and {@link org.etcdbench.api.Members}. It is started when the first
 * asks, and ends with the class.
 *
 * <p>A test whose measurement cannot tell, as on a busy machine, is aborted and not failed. No
 * other test of the same process runs meanwhile.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Isolated
@ExtendWith(BenchExtension.class)
public @interface EtcdBench {
  /** Cluster size, 1..9. */
  int members() default 3;

  /** A version of etcd, or its beginning like {@code 3.5}; empty for the default one. */
  String version() default "";
}
