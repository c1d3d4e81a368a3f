package org.etcdbench.core.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ForwardingListenerTest {

  @Test
  void forwardsEveryEventThatListenersHave() {
    assertThat(names(ForwardingListener.class))
        .containsAll(
            names(RunListener.class).stream()
                .filter(name -> !List.of("both", "generatorWarmupCut").contains(name))
                .toList());
  }

  private static List<String> names(Class<?> type) {
    return Stream.of(type.getDeclaredMethods())
        .filter(method -> !method.isSynthetic())
        .map(Method::getName)
        .toList();
  }
}
