package org.etcdbench.report.scaleout;

import org.etcdbench.report.internal.scaleout.MembershipPlan;

/** Deliberately violates an architecture rule, to test that violations are detected. */
public final class Offending {
  private Offending() {}

  static boolean namesMembers(MembershipPlan plan) {
    return plan.namesMembers();
  }
}
