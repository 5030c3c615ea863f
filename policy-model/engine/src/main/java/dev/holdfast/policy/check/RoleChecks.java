package dev.holdfast.policy.check;

import com.google.re2j.PatternSyntaxException;
import dev.holdfast.policy.Amount;
import dev.holdfast.policy.NamePattern;
import dev.holdfast.policy.PolicySpec;
import dev.holdfast.policy.Replication;
import dev.holdfast.policy.Role;
import dev.holdfast.reason.PolicyCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What a role says about its members, replica groups and quorum must fit together. */
final class RoleChecks {
    private RoleChecks() {}

    static void check(PolicySpec spec, ClusterFacts facts, PolicyFinding.Collector found) {
        Set<String> names = new HashSet<>();
        for (int i = 0; i < spec.roles().size(); i++) {
            Role role = spec.roles().get(i);
            String path = "spec.roles[" + i + "]";
            if (!names.add(role.name())) {
                found.add(
                        PolicyCode.TWICE,
                        path + ".name",
                        "role " + role.name() + " is there twice; rename one");
            }
            List<ClusterFacts.Owner> owners = facts.owners().getOrDefault(role.name(), List.of());
            role.members()
                    .ifPresent(its ->
                            ordinals(its.ordinals(), owners, path + ".members.ordinals", found));
            key(role.replication(), path + ".replication", found);
            sizes(role.replication(), path + ".replication", found);
            quorum(role, path + ".quorum", found);
        }
    }

    private static void ordinals(
            String ordinals,
            List<ClusterFacts.Owner> owners,
            String path,
            PolicyFinding.Collector found) {
        for (String part : ordinals.split(",", -1)) {
            String[] ends = part.split("-", 2);
            if (ends.length == 2 && Integer.parseInt(ends[1]) < Integer.parseInt(ends[0])) {
                found.add(
                        PolicyCode.ORDINALS,
                        path,
                        "range " + part + " ends before it starts; turn it round");
            }
        }
        for (ClusterFacts.Owner owner : owners) {
            if (!owner.kind().equals("StatefulSet")) {
                found.add(
                        PolicyCode.ORDINALS,
                        path,
                        "pods of %s %s have no ordinals that stay; select them by a label"
                                .formatted(owner.kind(), owner.name()));
            }
        }
        if (owners.stream().filter(owner -> owner.kind().equals("StatefulSet")).count() > 1) {
            found.add(
                    PolicyCode.ORDINALS,
                    path,
                    "the role's pods belong to several StatefulSets, each with these ordinals; select them by a label");
        }
    }

    private static void key(Replication replication, String path, PolicyFinding.Collector found) {
        Replication.By by = replication.sharing();
        if (by == Replication.By.Labels && replication.labels().isEmpty()) {
            found.add(PolicyCode.INCOMPLETE, path + ".labels", "by: Labels needs labels");
        } else if (by == Replication.By.Pattern && replication.pattern().isEmpty()) {
            found.add(PolicyCode.INCOMPLETE, path + ".pattern", "by: Pattern needs pattern");
        } else if (by == Replication.By.Annotation && replication.annotation().isEmpty()) {
            found.add(
                    PolicyCode.INCOMPLETE, path + ".annotation", "by: Annotation needs annotation");
        }
        replication.pattern().ifPresent(text -> pattern(text, path + ".pattern", found));
    }

    private static void pattern(String text, String path, PolicyFinding.Collector found) {
        try {
            if (NamePattern.compile(text).groupCount() == 0) {
                found.add(
                        PolicyCode.PATTERN,
                        path,
                        "captures nothing, so all members would be one replica group; put what names the group into parentheses");
            }
        } catch (PatternSyntaxException e) {
            found.add(
                    PolicyCode.PATTERN,
                    path,
                    "is not a regular expression in RE2 syntax: " + e.getDescription());
        }
    }

    private static void sizes(Replication replication, String path, PolicyFinding.Collector found) {
        if (replication.sharing() == Replication.By.Any) {
            List<String> units = new ArrayList<>();
            if (replication.unitsPerMember() != 1) {
                units.add("unitsPerMember");
            }
            replication.witness().ifPresent(witness -> units.add("witness"));
            replication.nonVoting().ifPresent(nonVoting -> units.add("nonVoting"));
            replication.votes().ifPresent(votes -> units.add("votes"));
            replication.erasure().ifPresent(erasure -> units.add("erasure"));
            units.forEach(field ->
                    found.add(
                            PolicyCode.UNITS_WITH_ANY,
                            path + "." + field,
                            "%s does not go with by: Any, which counts members; remove it, or say by: All, Labels or Pattern"
                                    .formatted(field)));
        }
        int units =
                replication
                        .erasure()
                        .map(code -> code.data() + code.parity())
                        .orElse(replication.factor());
        if (units != replication.factor()) {
            found.add(
                    PolicyCode.CONTRADICTION,
                    path + ".factor",
                    "is %s, but erasure data + parity is %s; make them equal"
                            .formatted(replication.factor(), units));
        }
        if (replication.external() >= replication.factor()) {
            found.add(
                    PolicyCode.CONTRADICTION,
                    path + ".external",
                    "all %s units would be outside this cluster; external must be less than factor"
                            .formatted(replication.factor()));
        }
    }

    private static void quorum(Role role, String path, PolicyFinding.Collector found) {
        int factor = role.replication().factor();
        role.quorum().read().ifPresent(read -> amount(read, factor, path + ".read", found));
        role.quorum().write().ifPresent(write -> amount(write, factor, path + ".write", found));
        amount(new Amount.Units(role.quorum().acks()), factor, path + ".acks", found);
    }

    private static void amount(
            Amount amount, int factor, String path, PolicyFinding.Collector found) {
        if (amount instanceof Amount.Units(int count) && (count > factor || count < 1)) {
            found.add(
                    PolicyCode.TOO_MANY_UNITS,
                    path,
                    "asks for %s units of a replica group of %s; say 1 to %s"
                            .formatted(count, factor, factor));
        }
    }
}
