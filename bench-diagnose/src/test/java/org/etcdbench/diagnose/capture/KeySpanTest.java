package org.etcdbench.diagnose.capture;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Permission;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeySpanTest {
  private static KeySpan span(String from, String to) {
    return new KeySpan(ByteString.copyFromUtf8(from), ByteString.copyFromUtf8(to));
  }

  @Test
  void mergesOverlappingPermissions() {
    assertThat(
            KeySpan.union(List.of(span("m", "p"), span("a", "c"), span("b", "e"), span("e", "f"))))
        .containsExactly(span("a", "f"), span("m", "p"));
    assertThat(KeySpan.union(List.of(span("a", "z"), span("b", "c"))))
        .containsExactly(span("a", "z"));
    assertThat(KeySpan.union(List.of(span("c", "\0"), span("a", "d"), span("x", "y"))))
        .containsExactly(span("a", "\0"));
  }

  @Test
  void isOneKeyWhereAPermissionIsForOne() {
    Permission one = Permission.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();

    assertThat(KeySpan.of(one)).isEqualTo(span("k", "k\0"));
  }
}
