package org.etcdbench.core.load.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class GrantedLeasesTest {
  private static final long TTL_NS = 1000;

  @Test
  void retainsUnexpiredLeases() {
    GrantedLeases leases = new GrantedLeases(TTL_NS, 0);
    LongStream.range(0, 5000).forEach(id -> leases.add(id, id / 5));

    assertThat(leases.all()).hasSize(5000).contains(0L, 4999L);
  }

  @Test
  void dropsExpiredLeases() {
    GrantedLeases leases = new GrantedLeases(TTL_NS, 0);
    LongStream.range(0, 10).forEach(id -> leases.add(id, id * TTL_NS / 2));

    assertThat(leases.all()).hasSizeLessThan(7).contains(8L, 9L).doesNotContain(1L, 2L);
  }
}
