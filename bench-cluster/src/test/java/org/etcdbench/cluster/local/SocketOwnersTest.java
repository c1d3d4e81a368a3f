package org.etcdbench.cluster.local;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.etcdbench.cluster.ClusterException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SocketOwnersTest {

  @Test
  void refusesACutOffOnASystemWithoutProc(@TempDir Path empty) {
    assertThatThrownBy(() -> SocketOwners.require(empty))
        .isInstanceOf(ClusterException.class)
        .hasMessageStartingWith("cut-off requires Linux");
    assertThatCode(LocalClusters::requireCutOff).doesNotThrowAnyException();
  }
}
