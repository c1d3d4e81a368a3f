package org.etcdbench.diagnose.capture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.etcdbench.core.scenario.Operation;
import org.junit.jupiter.api.Test;

/** Tests the operation rates derived from one minute of changes. */
class SetLoadTest {
  private static final WriteMix CREATED_BY_PUT = new WriteMix(1, false);

  private static Map<Operation, Double> perSec(WriteMix by, int created, int updated, int deleted) {
    KeySet set = Sets.of("/a/b", 1000, created, updated, deleted, 10);
    return SetLoad.of(set, by, 60, 0).perSec();
  }

  @Test
  void preservesObservedWriteRates() {
    assertThat(perSec(WriteMix.PUT, 0, 600, 0)).isEqualTo(Map.of(Operation.PUT, 10.0));
    assertThat(perSec(WriteMix.TXN, 0, 600, 0)).isEqualTo(Map.of(Operation.TXN, 10.0));
    assertThat(perSec(CREATED_BY_PUT, 60, 600, 0))
        .isEqualTo(Map.of(Operation.PUT, 1.0, Operation.TXN, 10.0));
  }

  @Test
  void createsAsManyKeysAsItDeletes() {
    assertThat(perSec(WriteMix.TXN, 62, 600, 60))
        .isEqualTo(Map.of(Operation.TXN, 10.0, Operation.CREATE, 1.0, Operation.REMOVE, 1.0));
    assertThat(perSec(CREATED_BY_PUT, 58, 600, 60))
        .isEqualTo(Map.of(Operation.TXN, 10.0, Operation.PUT, 1.0, Operation.DELETE, 1.0));
    assertThat(perSec(WriteMix.PUT, 0, 0, 60))
        .as("a cluster that is emptied")
        .isEqualTo(Map.of(Operation.PUT, 1.0, Operation.DELETE, 1.0));
  }

  @Test
  void preservesTheWriteRateOfAGrowingSet() {
    assertThat(perSec(WriteMix.TXN, 360, 600, 60))
        .isEqualTo(Map.of(Operation.TXN, 15.0, Operation.CREATE, 1.0, Operation.REMOVE, 1.0));
  }

  /** Puts that create keys for deletion cannot also update other keys. */
  @Test
  void leavesPutsToTheUpdatesWhereTheyDoBoth() {
    assertThat(perSec(WriteMix.PUT, 60, 600, 60))
        .isEqualTo(Map.of(Operation.PUT, 10.0, Operation.CREATE, 1.0, Operation.REMOVE, 1.0));
  }
}
