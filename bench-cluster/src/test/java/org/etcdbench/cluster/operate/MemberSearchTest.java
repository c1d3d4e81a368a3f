package org.etcdbench.cluster.operate;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Map;
import org.etcdbench.cluster.MemberAddress;
import org.etcdbench.cluster.grpc.Endpoint;
import org.etcdbench.core.result.member.MemberEntry;
import org.junit.jupiter.api.Test;

class MemberSearchTest {
  private static final URI NAMED = URI.create("https://n1:2379");

  private static MemberEntry member(String name, String... clientUrls) {
    return new MemberEntry("id-" + name, name, List.of(), List.of(clientUrls), false);
  }

  /** Creates a search in which m1 responds at the only user-supplied URL. */
  private static MemberSearch search(boolean allowPlaintext, MemberEntry... listed) {
    return new MemberSearch(
        List.of(listed), List.of(NAMED), Map.of(NAMED, "id-m1"), allowPlaintext);
  }

  private static MemberAddress at(String name, String url) {
    return new MemberAddress(new Endpoint(name, URI.create(url)), "id-" + name);
  }

  @Test
  void findsEachMemberWhereItAnswersItself() {
    String all = "https://localhost:2379";
    MemberSearch search =
        search(
            false,
            member("m1", all, "https://n1:2379"),
            member("m2", all, "https://n2:2379", "https://n2:4001"),
            member("m3", all, "https://n3:2379"));

    assertThat(search.open())
        .containsExactly(
            URI.create(all),
            URI.create("https://n2:2379"),
            URI.create("https://n2:4001"),
            URI.create("https://n3:2379"));
    MemberAddresses found =
        search.result(Map.of(URI.create(all), "id-m3", URI.create("https://n2:4001"), "id-m2"));

    assertThat(found.addresses())
        .containsExactly(at("m1", "https://n1:2379"), at("m2", "https://n2:4001"), at("m3", all));
    assertThat(found.leftOut()).isEmpty();
  }

  @Test
  void takesTheNamedUrlOfAMemberThatAnswersNowhereElse() {
    MemberSearch search = search(false, member("m1", "https://elsewhere:2379"));

    assertThat(search.open()).containsExactly(URI.create("https://elsewhere:2379"));
    assertThat(search.result(Map.of()).addresses()).containsExactly(at("m1", "https://n1:2379"));
  }

  @Test
  void prefersWhatAMemberAdvertisesToANameThatMayLeadToAnotherNextTime() {
    URI own = URI.create("https://m1.example.org:2379");
    MemberSearch search = search(false, member("m1", own.toString()));

    assertThat(search.result(Map.of(own, "id-m1")).addresses())
        .containsExactly(at("m1", own.toString()));
  }

  @Test
  void usesAnUnresponsiveUrlForAMemberThatIsDown() {
    MemberSearch search = search(false, member("m2", "https://n1:2379", "https://n2:2379"));

    assertThat(search.result(Map.of()).addresses()).containsExactly(at("m2", "https://n2:2379"));
  }

  @Test
  void looksForAMemberThatIsDownWhereTheUserNamedIt() {
    MemberSearch search =
        new MemberSearch(
            List.of(member("m2", "https://n2:2379", "https://n1:2379")),
            List.of(NAMED),
            Map.of(),
            false);

    assertThat(search.open()).containsExactly(URI.create("https://n2:2379"));
    assertThat(search.result(Map.of()).addresses()).containsExactly(at("m2", "https://n1:2379"));
  }

  @Test
  void doesNotForgetAMemberWhoseOnlyUrlLeadsToAnother() {
    MemberSearch search = search(false, member("m2", "https://n1:2379"));

    assertThat(search.open()).isEmpty();
    assertThat(search.result(Map.of()).addresses()).containsExactly(at("m2", "https://n1:2379"));
  }

  @Test
  void triesAMembersNextUrlIfOneIsUnusable() {
    MemberSearch search = search(false, member("m2", "unix://m2:0", "not a URL", "https://n2:1"));

    assertThat(search.result(Map.of()).addresses()).containsExactly(at("m2", "https://n2:1"));
  }

  @Test
  void leavesOutOnlyTheMemberOfWhichNoUrlCanBeUsed() {
    MemberAddresses found =
        search(false, member("m2", "unix://m2:0"), member("m3", "https://n3:2379"))
            .result(Map.of());

    assertThat(found.addresses()).containsExactly(at("m3", "https://n3:2379"));
    assertThat(found.leftOut())
        .containsExactly(
            "member m2 was skipped because it advertises no usable client URL (advertised:"
                + " unix://m2:0); specify its endpoint");
  }

  @Test
  void usesAPlainUrlOnlyWhereNoPasswordCouldBeReadOnTheWay() {
    MemberEntry plain = member("m2", "http://n2:2379");

    assertThat(search(true, plain).result(Map.of()).addresses())
        .containsExactly(at("m2", "http://n2:2379"));
    assertThat(search(false, plain).open()).isEmpty();
    assertThat(search(false, plain).result(Map.of()).leftOut())
        .containsExactly(
            "member m2 was skipped because it advertises no usable client URL (advertised:"
                + " http://n2:2379): the user's password would be sent in plain text; specify its endpoint");
    assertThat(
            search(false, member("m2", "http://n2:2379", "https://n2:2380"))
                .result(Map.of())
                .addresses())
        .containsExactly(at("m2", "https://n2:2380"));
  }

  @Test
  void omitsAnUnstartedMember() {
    MemberEntry added = new MemberEntry("9", "", List.of("http://new:2380"), List.of(), false);

    assertThat(search(false, added).result(Map.of()))
        .isEqualTo(new MemberAddresses(List.of(), List.of()));
  }
}
