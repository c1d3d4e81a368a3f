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

/** The types that a user's program can name, and that therefore must stay. */
public final class PublicTypes {
  private static final Pattern INTERNAL = Pattern.compile("\\.internal(\\.|$)");

  /** Compiled from the HTML templates. The compatibility check omits them too. */
  private static final Pattern TEMPLATE = Pattern.compile("\\.report\\.html\\..*Generated$");

  private PublicTypes() {}

  /** Whether the type and all that enclose it are public, outside an {@code internal} package. */
  public static boolean isOffered(JavaClass type) {
    return type.getModifiers().contains(JavaModifier.PUBLIC)
        && !INTERNAL.matcher(type.getPackageName()).find()
        && !TEMPLATE.matcher(type.getName()).find()
        && type.getEnclosingClass().map(PublicTypes::isOffered).orElse(true);
  }

  /** Asserts that the list in {@code config/api} has exactly the offered types, by package. */
  public static void requireListed(String list, JavaClasses classes) throws IOException {
    Map<String, Set<String>> offered = new TreeMap<>();
    classes.stream()
        .filter(PublicTypes::isOffered)
        .forEach(
            type ->
                offered
                    .computeIfAbsent(type.getPackageName(), name -> new TreeSet<>())
                    .add(type.getName().substring(type.getPackageName().length() + 1)));
    ApiList.named(list)
        .requireMatch(
            offered, offered, "Keep the type. A class that moves leaves a deprecated forwarder.");
  }
}
