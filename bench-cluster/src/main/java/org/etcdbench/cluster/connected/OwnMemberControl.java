package org.etcdbench.cluster.connected;

import java.util.List;
import org.etcdbench.cluster.ClusterException;
import org.etcdbench.cluster.MemberControl;

/** Pauses, resumes and kills managed members by name. */
record OwnMemberControl(List<? extends OwnMember> members) implements MemberControl {

  @Override
  public void pause(String member) throws ClusterException, InterruptedException {
    running(member).pause();
  }

  @Override
  public void resume(String member) throws ClusterException, InterruptedException {
    running(member).resume();
  }

  @Override
  public void kill(String member) throws ClusterException, InterruptedException {
    named(member).end();
  }

  private OwnMember running(String name) throws ClusterException {
    OwnMember member = named(name);
    String gone = member.gone().orElse("");
    if (!gone.isEmpty()) {
      throw new ClusterException("member " + name + " is not running: " + gone);
    }
    return member;
  }

  private OwnMember named(String name) {
    return members.stream()
        .filter(member -> member.endpoint().member().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("there is no member named " + name));
  }
}
