package org.etcdbench.report.summary;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The sentences of an answer. The role of each decides whether and where it is shown. */
public final class Sentences {
  /** The purposes of sentences, in the order in which they are shown. */
  public enum Role {
    /** Something that a reader must know before the answer, such as that it is a simulation. */
    PREMISE,
    /** The answer to the user's question. */
    ANSWER,
    /** The main reason for the answer. It is not shown without one. */
    CAUSE,
    /** Another effect, such as on fault tolerance. It is not shown without an answer. */
    CONSEQUENCE,
    /** When the answer holds. */
    CONDITION,
    /** A note on the key figures. */
    REMARK,
    /** Details of the cause. */
    EXPLANATION,
    /** A suggested action or check. */
    NEXT_STEP
  }

  private final ListMultimap<Role, String> byRole = ArrayListMultimap.create();

  /** Adds a sentence, unless it is empty. */
  public Sentences add(Role role, String sentence) {
    if (!sentence.isEmpty()) {
      byRole.put(role, sentence);
    }
    return this;
  }

  public Sentences add(Role role, Optional<String> sentence) {
    return add(role, sentence.orElse(""));
  }

  public Sentences add(Role role, List<String> sentences) {
    sentences.forEach(sentence -> add(role, sentence));
    return this;
  }

  public Sentences add(Sentences others) {
    byRole.putAll(others.byRole);
    return this;
  }

  public boolean hasAnswer() {
    return byRole.containsKey(Role.ANSWER);
  }

  /** The paragraph with which a report begins; empty without an answer. */
  public String opening() {
    return hasAnswer()
        ? String.join(" ", of(Role.PREMISE, Role.ANSWER, Role.CAUSE, Role.CONSEQUENCE))
        : "";
  }

  /** The sentences between the opening and the key figures. */
  public List<String> conditions() {
    return hasAnswer() ? of(Role.CONDITION) : of(Role.PREMISE, Role.CONDITION);
  }

  /** The sentences directly below the key figures. */
  public List<String> remarks() {
    return of(Role.REMARK);
  }

  /** The last sentences of the answer. */
  public List<String> explanation() {
    return of(Role.EXPLANATION, Role.NEXT_STEP);
  }

  private List<String> of(Role... roles) {
    return Stream.of(roles).flatMap(role -> byRole.get(role).stream()).toList();
  }
}
