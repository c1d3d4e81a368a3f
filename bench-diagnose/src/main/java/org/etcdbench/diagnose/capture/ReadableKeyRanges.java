package org.etcdbench.diagnose.capture;

import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleGetRequest;
import io.etcd.jetcd.api.AuthUserGetRequest;
import io.etcd.jetcd.api.Permission;
import io.grpc.ManagedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.etcdbench.cluster.ClusterException;

/** Determines which keys a user may read. etcd lets users look up their own roles. */
final class ReadableKeyRanges {
  private static final long LIMIT_SECONDS = 5;

  private ReadableKeyRanges() {}

  /** Returns the union of the ranges that the user's roles may read. */
  static List<KeySpan> to(String user, BlockingMemberCall member)
      throws ClusterException, InterruptedException {
    List<KeySpan> permitted = new ArrayList<>();
    for (String role : roles(user, member)) {
      for (Permission permission : permissions(role, member)) {
        if (permission.getPermType() != Permission.Type.WRITE) {
          permitted.add(KeySpan.of(permission));
        }
      }
    }
    return KeySpan.union(permitted);
  }

  private static List<String> roles(String user, BlockingMemberCall member)
      throws ClusterException, InterruptedException {
    AuthUserGetRequest request = AuthUserGetRequest.newBuilder().setName(user).build();
    return member
        .ask("get the roles of user " + user, channel -> auth(channel).userGet(request))
        .getRolesList();
  }

  private static List<Permission> permissions(String role, BlockingMemberCall member)
      throws ClusterException, InterruptedException {
    AuthRoleGetRequest request = AuthRoleGetRequest.newBuilder().setRole(role).build();
    return member
        .ask("get the permissions of role " + role, channel -> auth(channel).roleGet(request))
        .getPermList();
  }

  private static AuthGrpc.AuthBlockingStub auth(ManagedChannel channel) {
    return AuthGrpc.newBlockingStub(channel).withDeadlineAfter(LIMIT_SECONDS, TimeUnit.SECONDS);
  }
}
