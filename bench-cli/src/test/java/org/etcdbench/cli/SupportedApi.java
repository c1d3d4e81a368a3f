package org.etcdbench.cli;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.etcdbench.api.EtcdBench;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.scenario.Slo;

/** The supported API as CONTRIBUTING.md defines it, apart from the JUnit annotation. */
final class SupportedApi {
  private SupportedApi() {}

  /** Whether all public members of the type are supported, and not only its accessors. */
  static boolean isEntryPoint(JavaClass type) {
    return isPublic(type)
        && type.getEnclosingClass()
            .map(SupportedApi::isEntryPoint)
            .orElse(
                type.getPackageName().equals(EtcdBench.class.getPackageName())
                    || type.isEquivalentTo(Access.class)
                    || type.isEquivalentTo(Slo.class));
  }

  /** Returns the entry points, and all types that their members and those types' accessors name. */
  static Set<JavaClass> types() {
    Set<JavaClass> reached = new HashSet<>();
    ProductClasses.CLASSES.stream()
        .filter(SupportedApi::isEntryPoint)
        .forEach(type -> reach(type, reached));
    return reached;
  }

  private static void reach(JavaClass type, Set<JavaClass> reached) {
    if (type.getPackageName().startsWith("org.etcdbench.") && isPublic(type) && reached.add(type)) {
      supportedMembers(type)
          .flatMap(member -> member.getAllInvolvedRawTypes().stream())
          .forEach(named -> reach(named, reached));
      // a value of a sealed interface is read through the record that implements it
      type.getSubclasses().forEach(implementation -> reach(implementation, reached));
    }
  }

  private static Stream<? extends JavaMember> supportedMembers(JavaClass type) {
    if (isEntryPoint(type)) {
      return type.getMembers().stream().filter(SupportedApi::isPublic);
    }
    if (type.isRecord()) {
      return type.getFields().stream().filter(field -> !isStatic(field));
    }
    return type.isEnum()
        ? Stream.empty()
        : type.getMethods().stream()
            .filter(
                method ->
                    isPublic(method) && !isStatic(method) && method.getParameters().isEmpty());
  }

  static boolean isPublic(HasModifiers element) {
    return element.getModifiers().contains(JavaModifier.PUBLIC);
  }

  private static boolean isStatic(HasModifiers element) {
    return element.getModifiers().contains(JavaModifier.STATIC);
  }
}
