package org.etcdbench.core.run.loopback;

import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmResponse;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.BindableService;
import io.grpc.stub.StreamObserver;
import java.util.List;

/**
 * Fake services of a healthy cluster with one member. With them, the run that creates the class
 * archive passes the checks of an existing cluster, and so loads their classes.
 */
final class LoopbackMembership {
  private LoopbackMembership() {}

  static List<BindableService> services(ResponseHeader header) {
    return List.of(new Members(header), new Maintenance(header));
  }

  private static final class Members extends ClusterGrpc.ClusterImplBase {
    private final ResponseHeader header;

    Members(ResponseHeader header) {
      this.header = header;
    }

    @Override
    public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> to) {
      Member.Builder member = Member.newBuilder().setID(header.getMemberId()).setName("m1");
      LoopbackLeases.answer(
          to, MemberListResponse.newBuilder().setHeader(header).addMembers(member).build());
    }
  }

  private static final class Maintenance extends MaintenanceGrpc.MaintenanceImplBase {
    private final ResponseHeader header;

    Maintenance(ResponseHeader header) {
      this.header = header;
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> to) {
      LoopbackLeases.answer(
          to,
          StatusResponse.newBuilder()
              .setHeader(header)
              .setVersion("3.5.0")
              .setLeader(header.getMemberId())
              .setRaftTerm(header.getRaftTerm())
              .build());
    }

    @Override
    public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> to) {
      LoopbackLeases.answer(to, AlarmResponse.newBuilder().setHeader(header).build());
    }

    @Override
    public void hashKV(HashKVRequest request, StreamObserver<HashKVResponse> to) {
      LoopbackLeases.answer(to, HashKVResponse.newBuilder().setHeader(header).build());
    }
  }
}
