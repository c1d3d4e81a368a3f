/**
 * A thin client for unary gRPC calls to etcd over HTTP/2: frame encoding and decoding, streams,
 * flow control, HPACK, deadlines and automatic reconnection.
 *
 * <p>Must not depend on the driver SPI, the load or a clock: deadlines use the event loop's own
 * time, as its timers do. Every object here belongs to one event loop and is called only on that
 * loop.
 */
@NullMarked
package org.etcdbench.core.driver.http2;

import org.jspecify.annotations.NullMarked;
