package org.etcdbench.testing.tier;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.ArgumentsSource;

/**
 * Passes an etcd version to a parameterized test or class: the default version in {@code mvn
 * verify}, and the others with {@code -Psystem}.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag(EachEtcdVersion.TAG)
@ArgumentsSource(EtcdVersions.class)
public @interface EachEtcdVersion {
  String TAG = "versions";
}
