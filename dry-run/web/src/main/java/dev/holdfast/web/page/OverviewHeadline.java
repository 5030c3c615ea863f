package dev.holdfast.web.page;

import dev.holdfast.dryrun.locality.Locality;
import dev.holdfast.dryrun.overview.Overview.Database;
import dev.holdfast.dryrun.overview.Overview.Member;
import dev.holdfast.policy.PolicyStatus.Result;
import dev.holdfast.status.DatabaseHealth;
import dev.holdfast.status.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What is wrong in a cluster, as sentences. Data at risk comes first, then pods away from their
 * data, then what is unknown.
 *
 * @param all the databases, and the applications of one pod
 * @param applications the keys of the policies of the latter
 * @param partly whether some workloads with data were not judged
 */
record OverviewHeadline(
        List<Database> all,
        Set<String> applications,
        List<Locality.OfPod> pods,
        boolean hasZones,
        boolean partly) {
    List<String> sentences() {
        List<String> found = new ArrayList<>();
        Function<Database, DatabaseHealth> anyNode = each -> each.orNow(each.anyNode());
        Function<Database, DatabaseHealth> widest = hasZones ? Database::anyZone : anyNode;
        String lost = hasZones ? "zone" : "node";
        failing(Database::now, "work now").ifPresent(found::add);
        failing(widest, "survive the loss of a " + lost).ifPresent(found::add);
        if (hasZones) {
            failing(anyNode, "survive the loss of a node").ifPresent(found::add);
        }
        boolean survives = found.isEmpty();
        for (int i = 0; i < found.size(); i++) {
            found.set(i, found.get(i) + (i == 0 ? cause() : "") + ".");
        }
        List<Locality.Place> places =
                pods.stream()
                        .map(Locality.OfPod::place)
                        .filter(place -> place != Locality.Place.pending)
                        .toList();
        long away = places.stream().filter(Locality.Place::isAway).count();
        if (away > 0) {
            found.add(
                    "%d of %s with replicated volumes %s not run locally."
                            .formatted(
                                    away,
                                    Wording.count(places.size(), "pod"),
                                    away == 1 ? "does" : "do"));
        }
        List<Database> unknown = with(widest, Result.UNKNOWN);
        if (!unknown.isEmpty()) {
            found.add(
                    "It is unknown whether %s %s the loss of a %s."
                            .formatted(
                                    share(unknown),
                                    unknown.size() == 1 ? "survives" : "survive",
                                    lost));
        } else if (all.isEmpty()) {
            found.add(
                    away == 0 && !places.isEmpty() && !places.contains(Locality.Place.unknown)
                            ? "Nothing needs attention: no pod is remote, and there is no database."
                            : "There is no database to check.");
        } else if (survives) {
            String judged = partly ? "checked " : "";
            found.add(
                    (all.size() == 1
                                    ? "The %s%s survives".formatted(judged, noun(all.getFirst()))
                                    : "All "
                                            + byKind(
                                                    all,
                                                    (some, _) ->
                                                            Wording.count(
                                                                    some.size(),
                                                                    judged + noun(some.getFirst())))
                                            + " survive")
                            + " the loss of any one "
                            + lost
                            + ".");
        }
        if (away == 0
                && !places.isEmpty()
                && places.stream().allMatch(Locality.Place.beside::equals)) {
            found.add("Every running pod with a replicated volume is local.");
        }
        return found;
    }

    /**
     * Returns the end of the headline that names a pod, where only one database is at risk, and
     * nothing else is seen to be wrong with it: the others run in zones of their own.
     */
    private String cause() {
        List<Database> atRisk = all.stream().filter(Database::isAtRisk).toList();
        if (atRisk.size() != 1 || atRisk.getFirst().dependencyFails()) {
            return "";
        }
        List<Member> members = atRisk.getFirst().members();
        List<Member> down = members.stream().filter(member -> !member.running()).toList();
        long places =
                members.stream()
                        .filter(Member::running)
                        .map(hasZones ? Member::zone : Member::node)
                        .distinct()
                        .count();
        return down.size() == 1 && places == members.size() - 1
                ? ": " + down.getFirst().pod() + " does not run"
                : "";
    }

    private Optional<String> failing(Function<Database, DatabaseHealth> health, String infinitive) {
        List<Database> failing = with(health, Result.FAIL);
        return failing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "%s %s not %s"
                                .formatted(
                                        share(failing),
                                        failing.size() == 1 ? "does" : "do",
                                        infinitive));
    }

    private List<Database> with(Function<Database, DatabaseHealth> health, Result result) {
        return all.stream().filter(each -> health.apply(each).result() == result).toList();
    }

    /** For example "2 of 7 databases and 1 of 20 applications". */
    private String share(List<Database> some) {
        return byKind(
                some,
                (its, noun) ->
                        its.size()
                                + " of "
                                + Wording.count(
                                        (int)
                                                all.stream()
                                                        .filter(each -> noun(each).equals(noun))
                                                        .count(),
                                        noun));
    }

    private String byKind(List<Database> some, BiFunction<List<Database>, String, String> words) {
        return some.stream()
                .collect(Collectors.groupingBy(this::noun, TreeMap::new, Collectors.toList()))
                .descendingMap()
                .entrySet()
                .stream()
                .map(kind -> words.apply(kind.getValue(), kind.getKey()))
                .collect(Collectors.joining(" and "));
    }

    private String noun(Database one) {
        return applications.contains(one.policy()) ? "application" : "database";
    }
}
