package org.etcdbench.diagnose.status;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.etcdbench.diagnose.status.Observation.AtAddress;
import org.etcdbench.diagnose.status.Observation.Change;
import org.etcdbench.diagnose.status.Observation.Hash;
import org.etcdbench.diagnose.status.Observation.Listed;
import org.etcdbench.diagnose.status.Observation.Page;
import org.etcdbench.diagnose.status.Observation.Status;
import org.etcdbench.diagnose.status.Timeline.Seen;
import org.jspecify.annotations.Nullable;

/**
 * Assigns each observation to its member. A member is its ID within its cluster. An observation
 * that has only an address belongs to the ID that was seen at this address, if there is just one.
 */
final class Members {
  /** The ways to tell on which machine a command ran, from the most to the least exact. */
  private static final List<Function<Context, Object>> PLACES =
      List.of(Context::transcript, Context::directory);

  /** A loop with more lines than this repeats its check over time. */
  private static final int MAX_PODS = 9;

  private final Map<List<Object>, Member> members = new LinkedHashMap<>();
  private final SetMultimap<String, String> clustersOfId = LinkedHashMultimap.create();
  private final Map<String, String> spellings = new HashMap<>();

  /** The members that were seen at an address, or at an address on one machine. */
  private final SetMultimap<List<Object>, Member> holders = LinkedHashMultimap.create();

  /** Addresses that reach one member from everywhere, since an output has them beside others. */
  private final Set<String> distinct = new HashSet<>();

  /** Addresses that several members have in one output, or in outputs of one row. */
  private final Set<String> shared = new HashSet<>();

  private final Membership membership;

  Members(Timeline timeline) {
    List<Seen<Observation>> all = timeline.all(Observation.class);
    all.forEach(this::noteIds);
    for (Seen<Observation> one : all) {
      idOf(one.what()).ifPresent(id -> addById(id, one));
    }
    findSharedAddresses(timeline);
    membership = new Membership(timeline, this);
    addByAddress(timeline.all(AtAddress.class));
    members.values().forEach(member -> member.named(nameOf(member)));
  }

  List<Member> all() {
    return List.copyOf(members.values());
  }

  Membership membership() {
    return membership;
  }

  /** The member with this ID, in any cluster. */
  Optional<Member> withId(String id) {
    return Optional.ofNullable(members.get(key(id, null)));
  }

  /** The member of a status or of a row of the member list. */
  Member of(Observation row) {
    return Objects.requireNonNull(members.get(key(idOf(row).orElseThrow(), clusterOf(row))));
  }

  /** Whether another member took over an address, as when a member is replaced. */
  boolean isTakenOver(Member member, Status other) {
    String address = Addresses.plain(other.address());
    return !isShared(address)
        && holders.containsEntry(List.of(address), member)
        && !of(other).equals(member)
        && mayReplace(of(other), member);
  }

  /**
   * Whether news of one member can show that another has gone. It cannot if that had another
   * cluster ID, unless as a stray among the members of this cluster.
   */
  boolean mayReplace(Member witness, Member member) {
    if (!differ(witness.clusterId(), member.clusterId())) {
      return true;
    }
    String own = Addresses.key(member.clusterId().orElseThrow());
    List<Output> outputs =
        member.all(Observation.class).stream()
            .map(one -> one.when().output())
            .filter(output -> Identifiers.clusterIds(output).contains(own))
            .toList();
    return outputs.stream()
            .noneMatch(one -> one.rows().size() > 1 || ClusterLinks.showsCluster(one))
        || outputs.stream().anyMatch(output -> Identifiers.clusterIds(output).size() > 1);
  }

  /** The cluster ID of the member that answered; empty if no output states it. */
  Optional<String> clusterAt(Seen<Observation> one) {
    Observation row = one.what();
    if (idOf(row).isPresent()) {
      return of(row).clusterId();
    }
    return row instanceof AtAddress asked
        ? only(Addresses.plain(asked.address())).flatMap(Member::clusterId)
        : Optional.empty();
  }

  static boolean differ(Optional<String> clusterId, Optional<String> other) {
    return clusterId.isPresent() && other.isPresent() && !clusterId.equals(other);
  }

  static Optional<String> idOf(Observation row) {
    if (row instanceof Status status) {
      return Optional.of(status.state().id());
    } else if (row instanceof Hash hash) {
      return Optional.ofNullable(hash.id());
    } else if (row instanceof Listed listed) {
      return Optional.of(listed.entry().id());
    } else if (row instanceof Change change) {
      return Optional.of(change.id());
    }
    return row instanceof Page page ? Optional.of(page.id()) : Optional.empty();
  }

  static @Nullable String clusterOf(Observation row) {
    if (row instanceof Status status) {
      return status.clusterId();
    }
    return row instanceof Hash hash ? hash.clusterId() : null;
  }

  private void noteIds(Seen<Observation> one) {
    idOf(one.what())
        .ifPresent(
            id -> {
              String cluster = clusterOf(one.what());
              if (cluster != null) {
                clustersOfId.put(Addresses.key(id), Addresses.key(cluster));
                spellings.putIfAbsent(Addresses.key(cluster), cluster);
              }
            });
  }

  private List<Object> key(String id, @Nullable String clusterId) {
    String key = Addresses.key(id);
    return List.of(
        key,
        clusterId == null
            ? Iterables.getFirst(clustersOfId.get(key), "")
            : Addresses.key(clusterId));
  }

  private void addById(String id, Seen<Observation> one) {
    Member member =
        members.computeIfAbsent(
            key(id, clusterOf(one.what())), key -> new Member(id, spellings.get(key.get(1))));
    member.add(one);
    Context context = one.when().context();
    if (one.what() instanceof AtAddress asked) {
      String address = Addresses.plain(asked.address());
      holders.put(List.of(address), member);
      holders.put(List.of(address, "host", context.host()), member);
      PLACES.forEach(place -> holders.put(List.of(address, place.apply(context)), member));
    } else if (one.what() instanceof Listed listed && listed.entry().started()) {
      holders.put(List.of(listed.entry().name()), member);
      for (String url : listed.entry().clientUrls()) {
        holders.put(List.of(Addresses.plain(url)), member);
        distinct.add(Addresses.plain(url));
      }
    }
  }

  private void findSharedAddresses(Timeline timeline) {
    // a chart may make every member advertise the address of its service too
    for (Timeline.Moment list : timeline.with(Listed.class)) {
      Set<String> advertised = new HashSet<>();
      list.output()
          .rows(Listed.class)
          .flatMap(row -> row.entry().clientUrls().stream().map(Addresses::plain).distinct())
          .filter(address -> !advertised.add(address))
          .forEach(shared::add);
    }
    SetMultimap<String, Member> alone = HashMultimap.create();
    for (Timeline.Moment moment : timeline.with(AtAddress.class)) {
      List<String> addresses =
          moment.output().rows(AtAddress.class).map(row -> Addresses.plain(row.address())).toList();
      Multiset<String> counts = HashMultiset.create(addresses);
      if (counts.elementSet().size() > 1) {
        distinct.addAll(addresses);
      }
      SetMultimap<String, Member> answered = addresses.size() == 1 ? alone : HashMultimap.create();
      for (AtAddress row : moment.output().rows(AtAddress.class).toList()) {
        String address = Addresses.plain(row.address());
        idOf(row).ifPresent(id -> answered.put(address, of(row)));
        if (answered.get(address).size() > 1
            || (counts.count(address) > 1 && Addresses.isGeneric(address))) {
          shared.add(address);
        }
      }
    }
  }

  private boolean isShared(String address) {
    return shared.contains(address)
        || (Addresses.isGeneric(address)
            && (!distinct.contains(address) || holders.get(List.of(address)).size() > 1));
  }

  private void addByAddress(List<Seen<AtAddress>> all) {
    List<Seen<AtAddress>> unnamed = all.stream().filter(one -> idOf(one.what()).isEmpty()).toList();
    Multiset<List<Object>> perCommand =
        HashMultiset.create(Lists.transform(unnamed, Members::question));
    Multiset<List<Object>> positions = HashMultiset.create();
    for (Seen<AtAddress> one : unnamed) {
      String address = Addresses.plain(one.what().address());
      Member member;
      if (!isShared(address)) {
        member = holder(address).orElseGet(() -> anonymous(address));
      } else if (perCommand.count(question(one)) > 1
          && perCommand.count(question(one)) <= MAX_PODS) {
        // a loop over the pods prints the same address for each, so its place names a pod
        member =
            anonymous(address, perCommand.count(question(one)), positions.add(question(one), 1));
      } else if (Addresses.isGeneric(address)) {
        member = onMachine(address, one.when().context());
      } else {
        member = anonymous(address);
      }
      member.add(one);
    }
  }

  private static List<Object> question(Seen<AtAddress> one) {
    Context context = one.when().context();
    return List.of(
        context.transcript(),
        context.command(),
        Timeline.request(one.what()),
        Addresses.plain(one.what().address()));
  }

  /** After a replacement, the address belongs to the new member. */
  private Optional<Member> holder(String address) {
    Set<Member> all = holders.get(List.of(address));
    return all.stream()
        .filter(one -> !membership.hasLeft(one))
        .findFirst()
        .or(() -> all.stream().findFirst());
  }

  private Member onMachine(String address, Context context) {
    String host = context.host();
    if (!host.isEmpty()) {
      return only(address, "host", host)
          .or(() -> only(host))
          // the name of a static pod is that of its node with a prefix
          .or(() -> only(host.replaceFirst("^etcd-", "")))
          .orElseGet(() -> anonymous(address, host));
    }
    return PLACES.stream()
        .flatMap(place -> only(address, place.apply(context)).stream())
        .filter(holders.get(List.of(address, "host", ""))::contains)
        .findFirst()
        .orElseGet(() -> anonymous(address, context.transcript()));
  }

  private Optional<Member> only(Object... place) {
    Set<Member> all = holders.get(List.of(place));
    return all.size() == 1 ? all.stream().findFirst() : Optional.empty();
  }

  private Member anonymous(Object... identity) {
    return members.computeIfAbsent(List.of(List.of(identity)), first -> new Member(null, null));
  }

  private String nameOf(Member member) {
    List<Seen<AtAddress>> asked = member.all(AtAddress.class);
    String byId = "member " + member.id().orElse("");
    if (asked.isEmpty()) {
      return member.listedName().orElse(byId);
    }
    Optional<String> own =
        asked.stream()
            .map(one -> one.what().address())
            .filter(address -> !isShared(Addresses.plain(address)))
            .findFirst();
    if (own.isPresent()) {
      return own.get();
    }
    String address = asked.get(0).what().address();
    Context context = asked.get(0).when().context();
    Optional<String> host = Optional.of(context.host()).filter(name -> !name.isEmpty());
    if (member.id().isEmpty()) {
      return address + host.map(name -> " on " + name).orElse("");
    }
    return holders.get(List.of(Addresses.plain(address))).size() == 1 && host.isEmpty()
        ? address
        : byId + member.listedName().or(() -> host).map(name -> " (" + name + ")").orElse("");
  }
}
