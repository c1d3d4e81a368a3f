package org.etcdbench.core.api;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The types that a user's program can name. */
public final class PublicTypes {
  private static final Pattern INTERNAL = Pattern.compile("\\.internal(\\.|$)");

  /** Compiled from the HTML templates. */
  private static final Pattern TEMPLATE = Pattern.compile("\\.report\\.html\\..*Generated$");

  private static final Set<String> SUPPORTED_PACKAGES =
      Set.of("org.etcdbench.api", "org.etcdbench.junit");

  private PublicTypes() {}

  /** Whether the type and all that enclose it are public, outside an {@code internal} package. */
  public static boolean isOffered(JavaClass type) {
    return type.getModifiers().contains(JavaModifier.PUBLIC)
        && !INTERNAL.matcher(type.getPackageName()).find()
        && !TEMPLATE.matcher(type.getName()).find()
        && type.getEnclosingClass().map(PublicTypes::isOffered).orElse(true);
  }

  /** Whether the type is offered in a package whose public members are all supported. */
  public static boolean isInSupportedPackage(JavaClass type) {
    return isOffered(type) && SUPPORTED_PACKAGES.contains(type.getPackageName());
  }

  /** Asserts that the list in {@code config/api} has exactly the supported packages' types. */
  public static void requireListed(String list, JavaClasses classes) throws IOException {
    Map<String, Set<String>> offered = new TreeMap<>();
    classes.stream()
        .filter(PublicTypes::isInSupportedPackage)
        .forEach(
            type ->
                offered
                    .computeIfAbsent(type.getPackageName(), name -> new TreeSet<>())
                    .add(type.getName().substring(type.getPackageName().length() + 1)));
    ApiList.named(list).requireMatch(offered, offered, "Keep the type: it is supported.");
  }
}
