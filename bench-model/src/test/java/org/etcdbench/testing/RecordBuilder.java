package org.etcdbench.testing;

import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Copies a record with some components changed, so that a test names only those that matter to it:
 * {@code copyOf(run).with(RunResult::findings, List.of()).build()}.
 */
public final class RecordBuilder<R extends Record> {
  /** A method reference to a component. Its serialized form has the component's name. */
  public interface Accessor<R, T> extends Function<R, T>, Serializable {}

  private final R original;
  private final Map<String, @Nullable Object> changes = new HashMap<>();

  private RecordBuilder(R original) {
    this.original = original;
  }

  public static <R extends Record> RecordBuilder<R> copyOf(R original) {
    return new RecordBuilder<>(original);
  }

  public <T> RecordBuilder<R> with(Accessor<R, T> component, @Nullable T value) {
    String name = nameOf(component);
    if (Arrays.stream(components()).noneMatch(known -> known.getName().equals(name))) {
      throw new IllegalArgumentException(name + " is not a component of " + original.getClass());
    }
    changes.put(name, value);
    return this;
  }

  /** Calls the canonical constructor, and passes on its exceptions. */
  @SuppressWarnings("unchecked") // a record is final, so its class is R
  public R build() {
    RecordComponent[] components = components();
    Class<?>[] types = new Class<?>[components.length];
    Object[] values = new Object[components.length];
    try {
      for (int i = 0; i < components.length; i++) {
        types[i] = components[i].getType();
        Object unchanged = components[i].getAccessor().invoke(original);
        values[i] = changes.getOrDefault(components[i].getName(), unchanged);
      }
      Constructor<?> canonical = original.getClass().getConstructor(types);
      return (R) canonical.newInstance(values);
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private RecordComponent[] components() {
    return original.getClass().getRecordComponents();
  }

  private static String nameOf(Accessor<?, ?> accessor) {
    try {
      Method serialize = accessor.getClass().getDeclaredMethod("writeReplace");
      serialize.setAccessible(true);
      return ((SerializedLambda) serialize.invoke(accessor)).getImplMethodName();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
