package org.etcdbench.core.disturb;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.etcdbench.cluster.LeaseClient;
import org.etcdbench.core.result.LeaseAudit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaseLedgerTest {
  private static final long SECOND_NS = 1_000_000_000;
  private static final long REVISION = 50;

  private final LeaseLedger ledger = new LeaseLedger(1);

  @BeforeEach
  void grantALeaseOfEightSeconds() {
    ledger.granted("m1", new LeaseClient.Granted(7, Duration.ofSeconds(8), REVISION), 0);
  }

  private LeaseAudit audit() {
    return ledger.audit(List.of());
  }

  @ParameterizedTest
  @CsvSource({"5, 5, 12, true", "5, 5, 13, false", "5, 7, 14, false", "7, 9, 10, false"})
  void aLeaseIsLostOnlyWithinATtlOfSendingATimelyRenewal(
      long sent, long acknowledged, long missing, boolean lost) {
    ledger.renewed("m1", sent * SECOND_NS, acknowledged * SECOND_NS);
    ledger.ended("m1", missing * SECOND_NS);

    assertThat(audit().expired())
        .containsExactly(
            new LeaseAudit.Expiry("m1", 1, (double) missing, (double) (missing - sent), lost));
    assertThat(audit().clean()).isEqualTo(!lost);
  }

  @Test
  void aFailedRenewalDoesNotExcuseAnEarlyExpiry() {
    ledger.renewalFailed();
    ledger.listed(new LeaseClient.Listing(REVISION + 1, Set.of()), 4 * SECOND_NS);

    assertThat(audit().failed()).isOne();
    assertThat(audit().clean()).isFalse();
  }

  @Test
  void aLeaseThatSurvivedALateRenewalCanStillBeLost() {
    ledger.renewed("m1", 9 * SECOND_NS, 9 * SECOND_NS);
    ledger.renewed("m1", 16 * SECOND_NS, 16 * SECOND_NS);
    ledger.ended("m1", 18 * SECOND_NS);

    assertThat(audit().clean()).isFalse();
  }

  @Test
  void aMemberThatHasNotYetAppliedTheKeyProvesNothing() {
    ledger.listed(new LeaseClient.Listing(REVISION - 1, Set.of()), SECOND_NS);
    ledger.listed(new LeaseClient.Listing(REVISION, Set.of(7L)), SECOND_NS);

    assertThat(audit().expired()).isEmpty();
    assertThat(ledger.lease("m1")).contains(7L);
  }

  @Test
  void anExpiryThatSeveralClientsSeeCountsOnce() {
    ledger.listed(new LeaseClient.Listing(REVISION + 1, Set.of()), SECOND_NS);
    ledger.ended("m1", 2 * SECOND_NS);

    assertThat(audit().expired()).hasSize(1);
    assertThat(ledger.lease("m1")).isEmpty();
  }

  @Test
  void stallsOfTheLeaderAndFailedListingsAreCountedApart() {
    LeaseLedger counting = new LeaseLedger(1);
    counting.listingFailed(0);
    counting.listingFailed(0);

    assertThat(
            counting.audit(
                List.of(
                    new CompletedStall(Duration.ofSeconds(11), false),
                    new CompletedStall(Duration.ofSeconds(3), true))))
        .extracting(
            LeaseAudit::longestStallSeconds,
            LeaseAudit::leaderStallSeconds,
            LeaseAudit::failedListings,
            LeaseAudit::failed)
        .containsExactly(11.0, 3.0, 2L, 0L);
  }

  @Test
  void aStaleListingDoesNotCountAsACheck() {
    LeaseLedger listing = new LeaseLedger(1);
    listing.listed(new LeaseClient.Listing(10, Set.of()), Duration.ofSeconds(1).toNanos());
    listing.listed(new LeaseClient.Listing(10, Set.of()), Duration.ofSeconds(3).toNanos());
    listing.listingFailed(Duration.ofSeconds(6).toNanos());

    assertThat(listing.audit(List.of()).unlistedSeconds()).isEqualTo(5);
  }
}
