/**
 * Connections to members: endpoints, TLS, tokens, gRPC channels and their failures. The queries of
 * a cluster and the drivers of a load share them.
 *
 * <p>Part of the request path; see {@code config/jvm/load.args}.
 */
@NullMarked
package org.etcdbench.cluster.grpc;

import org.jspecify.annotations.NullMarked;
