package dev.holdfast.app.command;

import dev.holdfast.certs.Authority;
import dev.holdfast.certs.CertificateLifetimes;
import dev.holdfast.certs.CertifiedKey;
import dev.holdfast.certs.StoredAuthority;
import dev.holdfast.policy.document.Printable;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * How it stands with the certificate authority, for people.
 *
 * @param problems what is wrong, with what to do
 * @param facts which roots there are, and what is next
 */
record CertsReport(List<String> problems, List<String> facts) {
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ISO_LOCAL_DATE.withZone(ZoneOffset.UTC);

    /**
     * A webhook configuration of ours.
     *
     * @param bundles the CA bundle of each of its webhooks, PEM
     */
    record Hooks(String name, List<String> bundles) {}

    /**
     * @param data of the authority's Secret; empty when there is none
     */
    static CertsReport of(Map<String, String> data, List<Hooks> hooks, Instant now) {
        return switch (StoredAuthority.of(data)) {
            case StoredAuthority.Sound(Authority authority, boolean rotate) ->
                    of(authority, rotate, hooks, now);
            case StoredAuthority.Absent() ->
                    problem(
                            "There is no certificate authority.",
                            "The leader makes it when admission or certificates.extender is"
                                    + " configured. See its log.");
            case StoredAuthority.Damaged(String why) ->
                    problem(
                            "The Secret is damaged: " + Printable.escape(why) + ".",
                            "The leader writes it again within 10 minutes. To have a new"
                                    + " authority at once: holdfast certs repair --yes");
            case StoredAuthority.RepairRequested() ->
                    problem(
                            "A new authority was requested, and the leader has not made it yet.",
                            "If this lasts for a minute, see the log of the leader.");
        };
    }

    private static CertsReport problem(String problem, String advice) {
        return new CertsReport(List.of(problem + "\n  " + advice), List.of());
    }

    private static CertsReport of(
            Authority authority, boolean rotate, List<Hooks> hooks, Instant now) {
        List<String> problems = new ArrayList<>();
        Instant until = authority.signsUntil(CertificateLifetimes.DEFAULT);
        if (!now.isBefore(end(authority.current().certificate()))) {
            problems.add("The root that signs has expired.\n  Is an instance running that leads?");
        } else if (now.isAfter(until.plus(CertificateLifetimes.DEFAULT.settling()))) {
            problems.add(
                    "The next root was to sign from "
                            + DAY.format(until)
                            + ".\n  The leader waits until every webhook configuration has it. See"
                            + " its log.");
        }
        List<String> facts = new ArrayList<>();
        facts.add(
                "%s signs since %s"
                        .formatted(
                                name(authority.current().certificate()),
                                DAY.format(authority.since(CertificateLifetimes.DEFAULT))));
        facts.add(
                rotate
                        ? name(authority.next().certificate())
                                + " signs as soon as the webhook configurations have it"
                        : "%s signs from %s"
                                .formatted(
                                        name(authority.next().certificate()), DAY.format(until)));
        authority
                .previous()
                .forEach(root -> facts.add(name(root) + " is trusted, and signs no more"));
        for (Hooks each : hooks) {
            long right = each.bundles().stream().filter(pem -> hasRoots(pem, authority)).count();
            if (right == each.bundles().size()) {
                facts.add(
                        each.name()
                                + (right == 0 ? " has no webhooks yet" : " trusts these roots"));
            } else {
                problems.add(
                        "%s does not trust these roots in %d of %d webhooks.\n  %s"
                                .formatted(
                                        each.name(),
                                        each.bundles().size() - right,
                                        each.bundles().size(),
                                        "The leader corrects this within 10 s. See its log."));
            }
        }
        return new CertsReport(problems, facts);
    }

    private static boolean hasRoots(String pem, Authority authority) {
        return CertifiedKey.holds(pem, authority.current().certificate())
                && CertifiedKey.holds(pem, authority.next().certificate());
    }

    private static String name(X509Certificate root) {
        return "%s (valid until %s)"
                .formatted(
                        Printable.escape(
                                root.getSubjectX500Principal().getName().replace("CN=", "")),
                        DAY.format(end(root)));
    }

    private static Instant end(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    /** The answer first. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        if (problems.isEmpty()) {
            text.append("The certificates are in order.\n");
        }
        problems.forEach(problem -> text.append(problem).append('\n'));
        facts.forEach(fact -> text.append("- ").append(fact).append('\n'));
        return text.toString();
    }
}
