package org.etcdbench.core.api;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a program can use of the public classes of a module, each as a line of text. */
final class Signatures {
  static final String ABSTRACT = "abstract ";

  private static final String OURS = "org.etcdbench.";
  private static final String OPEN = "may be extended";

  private final Class<?> type;

  /** Rooms whose classes are public for the rooms beside them alone, as their package-info says. */
  private static final List<String> INTERNAL =
      Stream.of(
              "capture",
              "cluster/reading",
              "coordination",
              "driver/coordination",
              "load",
              "quota",
              "verdict",
              "watch",
              "workers")
          .map(room -> "org/etcdbench/core/" + room + "/")
          .toList();

  private Signatures(Class<?> type) {
    this.type = type;
  }

  /** The public classes below this directory of class files, which the class path has too. */
  static List<Class<?>> publicClasses(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .map(file -> directory.relativize(file).toString())
          .filter(name -> name.endsWith(".class") && !name.endsWith("-info.class"))
          .filter(name -> INTERNAL.stream().noneMatch(name::startsWith))
          // made from templates
          .filter(name -> !name.endsWith("Generated.class"))
          .map(name -> name.substring(0, name.length() - ".class".length()).replace('/', '.'))
          .sorted()
          .<Class<?>>map(Signatures::load)
          .filter(Signatures::reachable)
          .toList();
    }
  }

  private static Class<?> load(String name) {
    try {
      return Class.forName(name, false, Signatures.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new AssertionError(e);
    }
  }

  private static boolean reachable(Class<?> type) {
    Class<?> outer = type.getEnclosingClass();
    return usable(type.getModifiers())
        && !type.isAnonymousClass()
        && !type.isSynthetic()
        && (outer == null || reachable(outer));
  }

  private static boolean usable(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  static Set<String> declaredBy(Class<?> type) {
    return new Signatures(type).lines(false);
  }

  /** With all that it inherits: what is pulled up into a parent can be used as before. */
  static Set<String> usableOf(Class<?> type) {
    return new Signatures(type).lines(true);
  }

  private Set<String> lines(boolean inherited) {
    Set<String> lines = new LinkedHashSet<>(Set.of(kind()));
    Stream<Class<?>> parents = inherited ? ancestors(type, new HashSet<>()) : parents(type);
    parents.map(parent -> "is " + parent.getName()).sorted().forEach(lines::add);
    if (open()) {
      lines.add(OPEN);
    }
    Arrays.stream(type.getDeclaredConstructors())
        .filter(this::offered)
        .map(constructor -> "new" + parameters(constructor))
        .sorted()
        .forEach(lines::add);
    family(inherited)
        .flatMap(member -> Arrays.stream(member.getDeclaredFields()))
        .filter(this::offered)
        .map(Signatures::text)
        .sorted()
        .forEach(lines::add);
    family(inherited)
        .flatMap(member -> Arrays.stream(member.getDeclaredMethods()))
        .filter(method -> offered(method) && (inherited || !method.isBridge()))
        .filter(method -> !madeByTheCompiler(method))
        .map(this::text)
        .sorted()
        .forEach(lines::add);
    if (inherited) {
      // whoever had to write a method that has a default now still may
      List.copyOf(lines).forEach(line -> lines.add(ABSTRACT + line));
    }
    return lines;
  }

  private String kind() {
    if (type.isAnnotation()) {
      return "annotation";
    }
    if (type.isInterface()) {
      return "interface";
    }
    if (type.isEnum()) {
      return "enum";
    }
    return type.isRecord() ? "record" : "class";
  }

  private static Stream<Class<?>> parents(Class<?> type) {
    return Stream.concat(
            Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()))
        .filter(parent -> !List.of(Object.class, Record.class, Enum.class).contains(parent));
  }

  private static Stream<Class<?>> ancestors(Class<?> type, Set<Class<?>> seen) {
    return parents(type)
        .filter(seen::add)
        .flatMap(parent -> Stream.concat(Stream.of(parent), ancestors(parent, seen)));
  }

  /** Whether a program can have a class of its own below this one. */
  private boolean open() {
    if (type.isSealed() || Modifier.isFinal(type.getModifiers()) || type.isEnum()) {
      return false;
    }
    return type.isInterface()
        || Arrays.stream(type.getDeclaredConstructors())
            .anyMatch(constructor -> usable(constructor.getModifiers()));
  }

  /** The class, and those of ours above it whose members it alone shows to the outside. */
  private Stream<Class<?>> family(boolean inherited) {
    return Stream.concat(
        Stream.of(type),
        ancestors(type, new HashSet<>())
            .filter(parent -> parent.getName().startsWith(OURS))
            .filter(parent -> inherited || !Modifier.isPublic(parent.getModifiers())));
  }

  private boolean offered(Member member) {
    boolean synthetic = member.isSynthetic() && !(member instanceof Method m && m.isBridge());
    return !synthetic
        && (Modifier.isPublic(member.getModifiers())
            || (Modifier.isProtected(member.getModifiers()) && open()));
  }

  private boolean madeByTheCompiler(Method method) {
    List<String> names =
        type.isEnum()
            ? List.of("values", "valueOf")
            : type.isRecord() ? List.of("toString", "hashCode", "equals") : List.of();
    return names.contains(method.getName());
  }

  private static String text(Field field) {
    return shared(field) + shortened(field.getGenericType()) + " " + field.getName();
  }

  private String text(Method method) {
    boolean left = Modifier.isAbstract(method.getModifiers()) && open();
    return (left ? ABSTRACT : "")
        + shared(method)
        + typeParameters(method)
        + shortened(method.getGenericReturnType())
        + " "
        + method.getName()
        + parameters(method);
  }

  private static String shared(Member member) {
    return Modifier.isStatic(member.getModifiers()) ? "static " : "";
  }

  private static String typeParameters(Method method) {
    TypeVariable<Method>[] variables = method.getTypeParameters();
    return variables.length == 0
        ? ""
        : Arrays.stream(variables)
            .map(TypeVariable::getName)
            .collect(Collectors.joining(", ", "<", "> "));
  }

  private static String parameters(Executable executable) {
    String thrown =
        Arrays.stream(executable.getGenericExceptionTypes())
            .map(Signatures::shortened)
            .sorted()
            .collect(Collectors.joining(", "));
    return Arrays.stream(executable.getGenericParameterTypes())
            .map(Signatures::shortened)
            .collect(Collectors.joining(", ", "(", ")"))
        + (thrown.isEmpty() ? "" : " throws " + thrown);
  }

  private static String shortened(Type type) {
    return type.getTypeName().replaceAll("\\bjava\\.(lang|util)\\.(?=[A-Z])", "");
  }
}
