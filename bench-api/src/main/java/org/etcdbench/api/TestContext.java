package org.etcdbench.api;

import com.google.common.primitives.Ints;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.etcdbench.cluster.Cluster;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.access.Access;
import org.etcdbench.core.driver.JetcdClients;

/** The cluster and the parameters that a {@link SetUp} prepares for. */
public final class TestContext {
  private final Cluster cluster;
  private final Map<String, String> parameters;

  TestContext(Cluster cluster, Map<String, String> parameters) {
    this.cluster = cluster;
    this.parameters = parameters;
  }

  /** Returns the client URL of each member. */
  public List<URI> endpoints() {
    return cluster.endpoints().stream().map(Endpoint::uri).toList();
  }

  /** Returns the TLS settings and the user that a client needs. */
  public Access access() {
    return cluster.access();
  }

  /**
   * Returns a jetcd builder that has the {@link #endpoints} and the {@link #access}. Its client
   * uses keys as given, so begin the keys that you write with {@link #keyPrefix}.
   */
  public ClientBuilder clientBuilder() {
    return JetcdClients.builder(endpoints(), access());
  }

  /**
   * Returns a new jetcd client that puts {@link #keyPrefix} before every key. Code that uses it
   * needs no change to be safe on an existing cluster, and sees no other client's keys.
   */
  public Client prefixedClient() {
    return clientBuilder()
        .namespace(ByteSequence.from(keyPrefix(), StandardCharsets.UTF_8))
        .build();
  }

  /**
   * Returns the prefix for the code's keys. On an existing cluster, only these keys are deleted
   * afterwards. It is empty for managed members.
   */
  public String keyPrefix() {
    return cluster.keyPrefix();
  }

  /**
   * Returns this test's value of a {@linkplain Bench#param parameter}.
   *
   * @throws IllegalArgumentException if there is no such parameter
   */
  public String param(String name) {
    String value = parameters.get(name);
    if (value == null) {
      throw new IllegalArgumentException(
          "unknown parameter '" + name + "'; declared parameters: " + parameters.keySet());
    }
    return value;
  }

  /**
   * Like {@link #param}, for a whole number.
   *
   * @throws IllegalArgumentException if there is no such parameter, or its value is not an {@code
   *     int}
   */
  public int intParam(String name) {
    Integer value = Ints.tryParse(param(name));
    if (value == null) {
      throw new IllegalArgumentException(
          "parameter " + name + " must be a whole number, got: '" + param(name) + "'");
    }
    return value;
  }
}
