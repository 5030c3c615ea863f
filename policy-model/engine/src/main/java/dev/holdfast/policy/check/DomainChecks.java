package dev.holdfast.policy.check;

import dev.holdfast.policy.Domain;
import dev.holdfast.policy.Goal;
import dev.holdfast.policy.PolicySpec;
import dev.holdfast.policy.Role;
import dev.holdfast.reason.PolicyCode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Names of domains: declared once, in order, and everything else refers to them. */
final class DomainChecks {
    private DomainChecks() {}

    static void check(PolicySpec spec, PolicyFinding.Collector found) {
        declarations(spec.domains(), found);
        for (int i = 0; i < spec.roles().size(); i++) {
            role(spec, spec.roles().get(i), "spec.roles[" + i + "]", found);
        }
    }

    private static void declarations(List<Domain> domains, PolicyFinding.Collector found) {
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < domains.size(); i++) {
            String name = domains.get(i).name();
            if (!seen.add(name)) {
                found.add(
                        PolicyCode.TWICE,
                        "spec.domains[" + i + "].name",
                        "domain " + name + " is declared twice; rename one");
            }
            if (name.equals(Domain.NODE_NAME) && i < domains.size() - 1) {
                found.add(
                        PolicyCode.NODE_INNERMOST,
                        "spec.domains[" + i + "]",
                        "node must be the last domain, since nothing lies within a node; move it to the end or leave it out");
            }
            values(domains.get(i), i, found);
        }
    }

    private static void values(Domain domain, int index, PolicyFinding.Collector found) {
        String path = "spec.domains[" + index + "].values";
        if (!domain.values().isEmpty() && (index > 0 || domain.name().equals(Domain.NODE_NAME))) {
            found.add(
                    PolicyCode.LISTED_VALUES,
                    path,
                    "only the first domain may list values, and node may not; remove them");
        }
        for (String value : domain.values()) {
            if (value.isEmpty() || !LabelSyntax.isValue(value)) {
                found.add(
                        PolicyCode.LISTED_VALUES,
                        path,
                        "\"%s\" cannot be a value of the label %s; write it as the nodes will have it"
                                .formatted(value, domain.key()));
            }
        }
    }

    private static void role(
            PolicySpec spec, Role role, String path, PolicyFinding.Collector found) {
        for (int g = 0; g < role.survive().size(); g++) {
            losses(spec, role.survive().get(g), path + ".survive[" + g + "].lose", found);
        }
        for (int s = 0; s < role.spread().size(); s++) {
            String domain = role.spread().get(s).domain();
            // An Auto spread may be one that the defaults made from survive.
            if (role.survive().stream().noneMatch(goal -> goal.lose().containsKey(domain))) {
                declared(spec, domain, path + ".spread[" + s + "].domain", found);
            }
        }
        role.replication()
                .rack()
                .ifPresent(rack ->
                        declared(spec, rack.domain(), path + ".replication.rack.domain", found));
        role.volume()
                .within()
                .ifPresent(domain -> declared(spec, domain, path + ".volume.within", found));
    }

    private static void losses(
            PolicySpec spec, Goal goal, String path, PolicyFinding.Collector found) {
        if (goal.lose().isEmpty()) {
            found.add(
                    PolicyCode.LOSES_NOTHING,
                    path,
                    "loses nothing, so it promises nothing; name a domain, for example zone: 1");
        }
        for (Map.Entry<String, Integer> loss : goal.lose().entrySet()) {
            declared(spec, loss.getKey(), path + "." + loss.getKey(), found);
            if (loss.getValue() < 1) {
                found.add(
                        PolicyCode.LOSES_NOTHING,
                        path + "." + loss.getKey(),
                        loss.getValue() + " is no failure; say 1 or more");
            }
        }
    }

    private static void declared(
            PolicySpec spec, String domain, String path, PolicyFinding.Collector found) {
        if (spec.domainIndex(domain).isEmpty()) {
            List<String> names = spec.domains().stream().map(Domain::name).toList();
            found.add(
                    PolicyCode.UNDECLARED_DOMAIN,
                    path,
                    "domain %s is not declared; declared are %s. Add it to spec.domains with its node label"
                            .formatted(domain, String.join(", ", names)));
        }
    }
}
