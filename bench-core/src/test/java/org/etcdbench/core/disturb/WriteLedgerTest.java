package org.etcdbench.core.disturb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.etcdbench.core.result.WriteAudit;
import org.etcdbench.core.scenario.Outcome;
import org.junit.jupiter.api.Test;

class WriteLedgerTest {
  private static BitSet of(int... numbers) {
    BitSet set = new BitSet();
    for (int number : numbers) {
      set.set(number);
    }
    return set;
  }

  private static WriteLedger ledger() {
    WriteLedger ledger = new WriteLedger();
    ledger.ended(0, Outcome.OK);
    ledger.ended(1, Outcome.TIMEOUT);
    ledger.ended(2, Outcome.OK);
    ledger.ended(3, Outcome.REJECTED);
    return ledger;
  }

  @Test
  void isCleanWhetherAWriteWithoutAnAnswerIsThereOrNot() {
    WriteLedger ledger = ledger();
    ledger.found("m1", of(0, 1, 2));
    ledger.found("m2", of(0, 2));

    WriteAudit audit = ledger.audit();
    assertThat(audit.clean()).isTrue();
    assertThat(audit.acknowledged()).isEqualTo(2);
    assertThat(audit.unknown()).isEqualTo(1);
    assertThat(audit.asked()).containsExactly("m1", "m2");
  }

  @Test
  void reportsLostWritesByMemberAndAppliedRejections() {
    WriteLedger ledger = ledger();
    ledger.found("m1", of(0, 2));
    ledger.found("m2", of(0, 3));

    WriteAudit audit = ledger.audit();
    assertThat(audit.clean()).isFalse();
    assertThat(audit.lost()).isEqualTo(Map.of("m2", 1L));
    assertThat(audit.ghosts()).isEqualTo(1);
    assertThat(audit.examples()).isEqualTo(List.of("write 2 is missing on m2"));
  }

  /** At its quota, etcd applies a write and then returns an error. */
  @Test
  void aRefusedWriteThatWasAppliedIsNotALostWrite() {
    WriteLedger applied = new WriteLedger();
    applied.ended(0, Outcome.REJECTED);

    applied.found("m1", BitSet.valueOf(new long[] {1}));

    assertThat(applied.audit().ghosts()).isEqualTo(1);
    assertThat(applied.audit().clean()).isTrue();
  }
}
