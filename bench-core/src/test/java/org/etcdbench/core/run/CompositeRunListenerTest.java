package org.etcdbench.core.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.etcdbench.core.load.record.RequestListener;
import org.junit.jupiter.api.Test;

class CompositeRunListenerTest {
  private final List<String> told = new ArrayList<>();

  private RunListener listener(String name) {
    return (RunListener)
        Proxy.newProxyInstance(
            RunListener.class.getClassLoader(),
            new Class<?>[] {RunListener.class},
            (proxy, method, args) -> {
              told.add(name + " " + method.getName());
              return RequestListener.NONE;
            });
  }

  private static Object[] anything(Method method) {
    Object[] args = new Object[method.getParameterCount()];
    for (int i = 0; i < args.length; i++) {
      args[i] = method.getParameterTypes()[i].isPrimitive() ? 1 : null;
    }
    return args;
  }

  @Test
  void forwardsEveryEventToBothListenersInOrder() throws ReflectiveOperationException {
    RunListener both = RunListener.both(listener("first"), listener("second"));

    for (Method method : RunListener.class.getMethods()) {
      boolean event = !Modifier.isStatic(method.getModifiers());
      if (event && !method.isAnnotationPresent(Deprecated.class)) {
        told.clear();
        method.invoke(both, anything(method));
        assertThat(told).containsExactly("first " + method.getName(), "second " + method.getName());
      }
    }
  }
}
