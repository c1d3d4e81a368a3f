package org.etcdbench.core.driver.internal.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SilentAbortTest {
  private final EmbeddedChannel channel = new EmbeddedChannel(new SilentAbort());

  private static ByteBuf bytes(String hex) {
    return Unpooled.wrappedBuffer(ByteBufUtil.decodeHexDump(hex));
  }

  @ParameterizedTest
  @ValueSource(strings = {"15030100020100", "1503030002015a15030300020100"})
  void dropsAlertsBeforeTheMemberHasAnswered(String alerts) {
    channel.writeOutbound(bytes(alerts));

    assertThat(channel.outboundMessages()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"15", "15a1b2c3d4e5f6", "1503b2c3d4e5f6", "1503030002a1b2c3"})
  void sendsTheRestOfAClientHelloThatBeginsLikeAnAlert(String rest) {
    channel.writeOutbound(bytes(rest));

    assertThat(channel.<ByteBuf>readOutbound()).isEqualTo(bytes(rest));
  }
}
