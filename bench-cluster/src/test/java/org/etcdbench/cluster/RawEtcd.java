package org.etcdbench.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmType;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthRoleGrantPermissionRequest;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserChangePasswordRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.Permission;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.access.Credentials;
import org.etcdbench.core.access.Tls;
import org.etcdbench.testing.Await;

/** A client for one member that is independent of the product, to verify its effects. */
public final class RawEtcd implements AutoCloseable {
  /** Selects all keys when used as both key and range end. */
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  private static final long LIMIT_SECONDS = 20;
  private static final int MAX_INBOUND_BYTES = 128 << 20;

  private final Endpoint endpoint;
  private final Access access;
  private final ManagedChannel channel;

  /** Connects without TLS or credentials. */
  public RawEtcd(Endpoint endpoint) {
    this(endpoint, Access.OPEN);
  }

  /** Connects with the given TLS files and credentials. */
  public RawEtcd(Endpoint endpoint, Access access) {
    this.endpoint = endpoint;
    this.access = access;
    NettyChannelBuilder builder =
        NettyChannelBuilder.forAddress(endpoint.uri().getHost(), endpoint.uri().getPort())
            .maxInboundMessageSize(MAX_INBOUND_BYTES);
    if (endpoint.secured()) {
      builder.sslContext(context(access.tls().files()));
    } else {
      builder.usePlaintext();
    }
    this.channel = builder.build();
  }

  private static SslContext context(Tls files) {
    try {
      return GrpcSslContexts.forClient()
          .trustManager(files.caCert().toFile())
          .keyManager(files.cert().toFile(), files.key().toFile())
          .build();
    } catch (SSLException e) {
      throw new AssertionError(e);
    }
  }

  private <S extends AbstractStub<S>> S as(S stub) {
    S limited = stub.withDeadlineAfter(LIMIT_SECONDS, TimeUnit.SECONDS);
    if (access.user().isEmpty()) {
      return limited;
    }
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token());
    return limited.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  /** Logs in on every call, so that the token is never stale. */
  private String token() {
    return AuthGrpc.newBlockingStub(channel)
        .withDeadlineAfter(LIMIT_SECONDS, TimeUnit.SECONDS)
        .authenticate(
            AuthenticateRequest.newBuilder()
                .setName(access.user().orElseThrow().user())
                .setPassword(access.user().orElseThrow().password())
                .build())
        .getToken();
  }

  /** Adds a user who may read and write the keys under a prefix; none if the prefix is empty. */
  public void addUser(String user, String password, String prefix) {
    addUser(user, password, prefix, Permission.Type.READWRITE);
  }

  /** Adds a user who has this permission on the keys under a prefix. */
  public void addUser(String user, String password, String prefix, Permission.Type permission) {
    auth().userAdd(AuthUserAddRequest.newBuilder().setName(user).setPassword(password).build());
    if (!prefix.isEmpty()) {
      byte[] end = prefix.getBytes(StandardCharsets.UTF_8);
      end[end.length - 1]++;
      auth().roleAdd(AuthRoleAddRequest.newBuilder().setName(user).build());
      auth()
          .roleGrantPermission(
              AuthRoleGrantPermissionRequest.newBuilder()
                  .setName(user)
                  .setPerm(
                      Permission.newBuilder()
                          .setPermType(permission)
                          .setKey(ByteString.copyFromUtf8(prefix))
                          .setRangeEnd(ByteString.copyFrom(end)))
                  .build());
      auth()
          .userGrantRole(AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(user).build());
    }
  }

  /** Gives a user the root role. */
  public void grantRoot(String user) {
    auth()
        .userGrantRole(AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole("root").build());
  }

  /** Sets a user's password. This invalidates the user's tokens even if it is unchanged. */
  public void setPassword(Credentials user) {
    auth()
        .userChangePassword(
            AuthUserChangePasswordRequest.newBuilder()
                .setName(user.user())
                .setPassword(user.password())
                .build());
  }

  private AuthGrpc.AuthBlockingStub auth() {
    return as(AuthGrpc.newBlockingStub(channel));
  }

  private KVGrpc.KVBlockingStub kv() {
    return as(KVGrpc.newBlockingStub(channel));
  }

  private MaintenanceGrpc.MaintenanceBlockingStub maintenance() {
    return as(MaintenanceGrpc.newBlockingStub(channel));
  }

  public void put(String key, String value) {
    kv().put(
            PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build());
  }

  /** Writes the same value under each of these keys, in as few transactions as etcd accepts. */
  public void putAll(List<String> keys, String value) {
    Lists.partition(keys, 128).forEach(part -> putAtOnce(part, value));
  }

  private void putAtOnce(List<String> keys, String value) {
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    for (String key : keys) {
      txn.addSuccess(
          RequestOp.newBuilder()
              .setRequestPut(
                  PutRequest.newBuilder()
                      .setKey(ByteString.copyFromUtf8(key))
                      .setValue(ByteString.copyFromUtf8(value))));
    }
    kv().txn(txn.build());
  }

  public void delete(String key) {
    kv().deleteRange(DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
  }

  public void deleteAll() {
    kv().deleteRange(DeleteRangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).build());
  }

  /** Drops the history before this revision, and waits until that is done. */
  public void compact(long revision) {
    kv().compact(CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build());
  }

  /** The pair under a key, at most one, read linearizably. */
  public List<KeyValue> get(byte[] key) {
    return kv().range(RangeRequest.newBuilder().setKey(ByteString.copyFrom(key)).build())
        .getKvsList();
  }

  /** The value under a key as text, at most one, read linearizably. */
  public List<String> get(String key) {
    return get(key.getBytes(StandardCharsets.UTF_8)).stream()
        .map(pair -> pair.getValue().toStringUtf8())
        .toList();
  }

  /** Returns a key's value from a serializable read, which may be stale. */
  public List<String> getStale(String key) {
    return kv()
        .range(
            RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setSerializable(true)
                .build())
        .getKvsList()
        .stream()
        .map(pair -> pair.getValue().toStringUtf8())
        .toList();
  }

  /** All pairs, in the order of their keys, read linearizably. */
  public List<KeyValue> all() {
    return kv().range(RangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).build())
        .getKvsList();
  }

  /** All pairs whose keys begin with this, read linearizably. */
  public List<KeyValue> under(String prefix) {
    byte[] end = prefix.getBytes(StandardCharsets.UTF_8);
    end[end.length - 1]++;
    return kv().range(
            RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(ByteString.copyFrom(end))
                .build())
        .getKvsList();
  }

  /** How many keys there are, read linearizably. */
  public long count() {
    return kv().range(
            RangeRequest.newBuilder().setKey(ZERO).setRangeEnd(ZERO).setCountOnly(true).build())
        .getCount();
  }

  /** The latest revision, confirmed by the leader. */
  public long revision() {
    return kv().range(RangeRequest.newBuilder().setKey(ZERO).build()).getHeader().getRevision();
  }

  /** The member's own hash over all keys at this revision. */
  public int hash(long revision) {
    return maintenance().hashKV(HashKVRequest.newBuilder().setRevision(revision).build()).getHash();
  }

  /** Raises the NOSPACE alarm for this member. */
  public void raiseNoSpace() {
    alarm(AlarmType.NOSPACE_VALUE, AlarmRequest.AlarmAction.ACTIVATE);
  }

  /** Disarms the NOSPACE alarm for this member. */
  public void clearNoSpace() {
    alarm(AlarmType.NOSPACE_VALUE, AlarmRequest.AlarmAction.DEACTIVATE);
  }

  /** Whether the member reports any leader. */
  public boolean knowsLeader() {
    return maintenance().status(StatusRequest.getDefaultInstance()).getLeader() != 0;
  }

  /** Whether the member reports itself as the leader. */
  public boolean leads() {
    StatusResponse status = maintenance().status(StatusRequest.getDefaultInstance());
    return status.getLeader() == status.getHeader().getMemberId();
  }

  /** Raises the alarm CORRUPT, for which jetcd has no constant. */
  public void raiseCorrupt() {
    alarm(2, AlarmRequest.AlarmAction.ACTIVATE);
  }

  private void alarm(int type, AlarmRequest.AlarmAction action) {
    StatusResponse status = maintenance().status(StatusRequest.getDefaultInstance());
    maintenance()
        .alarm(
            AlarmRequest.newBuilder()
                .setAction(action)
                .setAlarmValue(type)
                .setMemberID(status.getHeader().getMemberId())
                .build());
  }

  /** Returns how many calls of this KV method the member has received. */
  public long started(String method) throws IOException, InterruptedException {
    return counter(
        "grpc_server_started_total{grpc_method=\""
            + method
            + "\",grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"}");
  }

  /** How many leases there are, as far as this member knows. */
  public long leases() throws IOException, InterruptedException {
    return counter("etcd_debugging_lease_granted_total")
        - counter("etcd_debugging_lease_revoked_total");
  }

  /** Waits until a member other than the named one, which is not asked, is the leader. */
  public static void awaitAnotherLeader(List<Endpoint> members, String leader)
      throws InterruptedException {
    List<RawEtcd> others =
        members.stream().filter(one -> !one.member().equals(leader)).map(RawEtcd::new).toList();
    try {
      Await.until("another leader than " + leader, () -> others.stream().anyMatch(RawEtcd::leads));
    } finally {
      others.forEach(RawEtcd::close);
    }
  }

  /**
   * Waits until the cluster version is this member's own. A new cluster writes it up to four
   * seconds after it starts, which changes the raft index.
   */
  public void awaitClusterVersion() throws IOException, InterruptedException {
    Await.until(
        "the cluster version",
        () -> {
          JsonNode versions = new ObjectMapper().readTree(page("/version"));
          String minor = versions.path("etcdserver").asText().replaceFirst("\\d+$", "");
          return versions.path("etcdcluster").asText().startsWith(minor);
        });
  }

  private String page(String path) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(endpoint.uri().resolve(path)).build();
    return HttpClient.newBuilder()
        .sslContext(access.tls().sslContext())
        .build()
        .send(request, HttpResponse.BodyHandlers.ofString())
        .body();
  }

  /** The value of a counter, named with its labels as the metrics page has them. */
  public long counter(String name) throws IOException, InterruptedException {
    String metrics = page("/metrics");
    String counter = name + " ";
    return metrics
        .lines()
        .filter(line -> line.startsWith(counter))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(counter.length())))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no " + counter + " among the member's metrics"));
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
