package dev.holdfast.oracle;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One role of a policy, with the defaults filled in. */
final class Role {
    private static final Pattern ORDINAL = Pattern.compile("-(\\d+)$");

    /** One entry of {@code survive}. */
    record Goal(Map<String, Integer> lose, List<String> keep, boolean failover) {}

    /** The votes and the data units that members give. */
    record Units(int votes, int data) implements Comparable<Units> {
        static final Units NONE = new Units(0, 0);

        Units and(Units more) {
            return new Units(votes + more.votes, data + more.data);
        }

        @Override
        public int compareTo(Units other) {
            return votes != other.votes
                    ? Integer.compare(votes, other.votes)
                    : Integer.compare(data, other.data);
        }
    }

    private final Tree tree;
    final String name;
    final String by;

    /** The size of a group in units. */
    final int factor;

    final int external;
    final int unitsPerMember;
    final int dataUnits;
    final int read;
    final int write;
    final int acks;
    final String rackDomain;
    final String rackLabel;
    final int rackMax;
    final boolean localityRequired;
    final boolean evictionsKeepGoals;
    final List<Goal> goals = new ArrayList<>();

    /** The most members by domain, where spread is Required. */
    final Map<String, Integer> spread = new LinkedHashMap<>();

    private final Selector selector;
    private final Optional<Selector> witness;
    private final Optional<Selector> nonVoting;

    Role(Tree tree) {
        this(tree, tree.at("replication", "factor").number(0));
    }

    private Role(Tree tree, int factor) {
        this.tree = tree;
        this.factor = factor;
        name = tree.at("name").text("");
        Tree replication = tree.at("replication");
        boolean special =
                Stream.of("erasure", "witness", "nonVoting", "votes", "unitsPerMember", "external")
                        .anyMatch(field -> replication.at(field).present());
        by = replication.at("by").text(special ? "All" : "Any");
        external = replication.at("external").number(0);
        unitsPerMember = replication.at("unitsPerMember").number(1);
        int parity = replication.at("erasure", "parity").number(0);
        boolean erasure = replication.at("erasure").present();
        dataUnits = replication.at("erasure", "data").number(1);
        read = threshold("read", erasure ? dataUnits : factor / 2 + 1);
        write =
                threshold(
                        "write",
                        !erasure
                                ? factor / 2 + 1
                                : dataUnits == parity ? dataUnits + 1 : dataUnits);
        acks = tree.at("quorum", "acks").number(1);
        rackDomain = replication.at("rack", "domain").text("");
        rackLabel = replication.at("rack", "label").text("");
        rackMax = replication.at("rack", "max").number(0);
        localityRequired = tree.at("dataLocality", "mode").text("").equals("Required");
        evictionsKeepGoals = tree.at("disruption", "keep").text("").equals("Survive");
        selector = Selector.of(tree.at("selector"));
        witness =
                replication
                        .at("witness")
                        .maybe()
                        .map(any -> Selector.of(replication.at("witness")));
        nonVoting =
                replication
                        .at("nonVoting")
                        .maybe()
                        .map(any -> Selector.of(replication.at("nonVoting")));
        for (Tree goal : tree.at("survive").items()) {
            goals.add(goal(goal));
        }
        if (goals.isEmpty()) {
            goals.add(goal(Tree.yaml("lose: {node: 1}")));
        }
        for (Tree rule : tree.at("spread").items()) {
            if (rule.at("mode").text("Required").equals("Required")
                    && rule.at("max").number(0) > 0) {
                spread.merge(rule.at("domain").text(""), rule.at("max").number(0), Math::min);
            }
        }
    }

    private int threshold(String operation, int otherwise) {
        Tree quorum = tree.at("quorum", operation);
        return switch (quorum.text("")) {
            case "" -> otherwise;
            case "One" -> 1;
            case "Majority" -> factor / 2 + 1;
            case "All" -> factor;
            default -> quorum.number(0);
        };
    }

    private Goal goal(Tree goal) {
        Map<String, Integer> lose = new LinkedHashMap<>();
        goal.at("lose").texts().forEach((domain, n) -> lose.put(domain, Integer.parseInt(n)));
        List<String> keep =
                goal.at("keep").present() ? goal.at("keep").strings() : List.of("Read", "Write");
        String after = goal.at("after").text(factor == 1 ? "Failover" : "Now");
        return new Goal(lose, keep, after.equals("Failover"));
    }

    /** The same role for groups that are larger than declared. */
    Role ofSize(int size) {
        return size > factor ? new Role(tree, size) : this;
    }

    boolean any() {
        return by.equals("Any");
    }

    boolean has(Member member) {
        if (!selector.matches(member.labels())) {
            return false;
        }
        String ordinals = tree.at("members", "ordinals").text("");
        Matcher ordinal = ORDINAL.matcher(member.name());
        return ordinals.isEmpty()
                || (ordinal.find() && among(ordinals, Integer.parseInt(ordinal.group(1))));
    }

    private static boolean among(String ordinals, int ordinal) {
        for (String part : ordinals.split(",", -1)) {
            String[] ends = part.split("-", -1);
            if (Integer.parseInt(ends[0]) <= ordinal
                    && ordinal <= Integer.parseInt(ends[ends.length - 1])) {
                return true;
            }
        }
        return false;
    }

    Units unitsOf(Member member) {
        if (member.kind() == Member.Kind.MISSING) {
            return new Units(unitsPerMember, unitsPerMember);
        }
        if (member.kind() == Member.Kind.CLAIM && !any()) {
            // The factor says how many are absent, not who.
            return Units.NONE;
        }
        boolean arbiter = witness.isPresent() && witness.get().matches(member.labels());
        boolean silent = nonVoting.isPresent() && nonVoting.get().matches(member.labels());
        String labelled =
                member.labels().getOrDefault(tree.at("replication", "votes", "label").text(""), "");
        int votes =
                labelled.isEmpty() ? (arbiter ? 1 : unitsPerMember) : Integer.parseInt(labelled);
        return new Units(silent ? 0 : votes, arbiter ? 0 : unitsPerMember);
    }

    Units unitsOf(List<Member> members) {
        return members.stream().map(this::unitsOf).reduce(Units.NONE, Units::and);
    }

    /** Whether a group has no vote, or no unit of data, to spare for the member. */
    boolean needsAll(String operation, List<Member> group, Member member) {
        boolean reads = operation.equals("Read");
        Units present = unitsOf(group);
        int absent = Math.max(0, factor - external - present.votes());
        int data = external + present.data() + absent;
        return (unitsOf(member).votes() > 0 && (reads ? read : write) >= factor)
                || (unitsOf(member).data() > 0
                        && (reads ? dataUnits : Math.max(dataUnits, acks)) >= data);
    }

    /** How many units of a group of the declared size an operation can do without. */
    int spare(String operation) {
        return factor
                - Math.max(dataUnits, operation.equals("Read") ? read : Math.max(write, acks));
    }

    /** How many current copies a volume needs to attach. */
    int usable(int wanted) {
        int copies = tree.at("volume", "copies").number(wanted);
        return switch (tree.at("volume", "usable").text("Any")) {
            case "Majority" -> copies / 2 + 1;
            case "All" -> copies;
            default -> 1;
        };
    }

    /** What members of one group have in common; empty if a member is in no group. */
    Optional<Object> groupOf(Member member) {
        Tree replication = tree.at("replication");
        return switch (by) {
            case "Labels" -> {
                List<String> labels = replication.at("labels").strings();
                yield member.labels().keySet().containsAll(labels)
                        ? Optional.of(labels.stream().map(member.labels()::get).toList())
                        : Optional.empty();
            }
            case "Pattern" -> {
                Matcher found =
                        Pattern.compile(replication.at("pattern").text("")).matcher(member.name());
                yield found.find()
                        ? Optional.of(
                                found.toMatchResult().groupCount() == 0 ? "" : captures(found))
                        : Optional.empty();
            }
            default -> Optional.of("all");
        };
    }

    private static List<String> captures(Matcher found) {
        List<String> captures = new ArrayList<>();
        for (int group = 1; group <= found.groupCount(); group++) {
            captures.add(String.valueOf(found.group(group)));
        }
        return captures;
    }
}
