package org.etcdbench.diagnose.fault;

import org.etcdbench.core.observe.log.Phrases;
import org.jspecify.annotations.Nullable;

/**
 * One way in which a fault shows in etcd's output.
 *
 * @param advice null if the fault's own advice applies
 */
public record Symptom(Fault fault, String title, @Nullable String advice, Phrases phrases) {
  public static Symptom of(Fault fault, Phrases... phrases) {
    return new Symptom(fault, fault.title(), null, Phrases.of(phrases));
  }

  public Symptom titled(String other) {
    return new Symptom(fault, other, advice, phrases);
  }

  public Symptom advising(String other) {
    return new Symptom(fault, title, other, phrases);
  }
}
