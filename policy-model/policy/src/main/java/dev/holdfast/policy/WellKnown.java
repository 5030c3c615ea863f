package dev.holdfast.policy;

import java.util.List;
import java.util.Locale;

/** Every label, annotation and resource that Holdfast reads or writes. */
public final class WellKnown {
    /** Label of a member: the name of its policy, see {@link DataPlacementPolicy#label}. */
    public static final String POLICY = "holdfast.dev/policy";

    /** What every label and annotation of Holdfast has in its key. */
    public static final String OWN = "holdfast.dev/";

    /**
     * Extended resource with the quantity 0. kube-scheduler calls the extender only for pods that
     * request it.
     */
    public static final String MEMBER = "holdfast.dev/member";

    /** The kube-scheduler that Holdfast brings along. It asks about all of its pods. */
    public static final String SCHEDULER = "holdfast-scheduler";

    /** The longest value of a label, in characters. */
    public static final int LONGEST_VALUE = 63;

    /**
     * Annotation: when copies of the pod's volumes last changed. kube-scheduler retries a waiting
     * pod when it is written.
     */
    public static final String COPIES_CHANGED_AT = "holdfast.dev/copies-changed-at";

    /** Annotation: the node that Holdfast nominated for the pod. */
    public static final String NOMINATED = "holdfast.dev/nominated";

    /**
     * Label of the ledger by whose dry run the leader probes the webhooks, and of the pod by which
     * it probes kube-scheduler.
     */
    public static final String PROBE = "holdfast.dev/probe";

    /** The value that the webhook gives to that label. */
    public static final String PROBE_ANSWER = "answered";

    /** Label of a placeholder pod: the uid of the member that it stands for. */
    public static final String PLACEHOLDER = "holdfast.dev/placeholder";

    /** Annotation of a placeholder pod: that member, as {@code namespace/name}. */
    public static final String PLACEHOLDER_FOR = "holdfast.dev/placeholder-for";

    /**
     * Label or annotation that a person writes on a pod, with any value but false: advise names
     * this member first for removal.
     */
    public static final String LEAVING = "holdfast.dev/leaving";

    /** Label that Kubernetes gives a StatefulSet's pod: its ordinal. */
    public static final String POD_INDEX = "apps.kubernetes.io/pod-index";

    /** Annotation: the node that a binding was allowed to, after another one to another node. */
    public static final String LET_TO = "holdfast.dev/let-to";

    /**
     * Annotation: when the guard refused a node that kube-scheduler may have chosen before another
     * member was placed, and a digest of where the other members were then.
     */
    public static final String CHOOSE_AGAIN_SINCE = "holdfast.dev/choose-again-since";

    /**
     * Annotation: the resourceVersion that an object had when Holdfast wrote it. It makes sure that
     * the write changes the object, and so its version.
     */
    public static final String REPLACES = "holdfast.dev/replaces-version";

    /**
     * Annotation that a person writes on a pod: until when it may be taken away although its policy
     * says no, for example {@code 2026-12-17T15:00:00Z}.
     */
    public static final String MAY_GO_UNTIL = "holdfast.dev/may-go-until";

    /** Annotation beside {@link #MAY_GO_UNTIL}: the reason. */
    public static final String MAY_GO_BECAUSE = "holdfast.dev/may-go-because";

    /**
     * Annotation that a person writes on a StatefulSet: the ordinals of members that are to stay
     * away, as in {@link Role.Members}. The pods of these have a label and a scheduling gate of the
     * same name.
     */
    public static final String PARKED = "holdfast.dev/parked";

    /**
     * What the annotation begins with that {@code holdfast move} keeps on a StatefulSet while it
     * gives a member new claims. The member's ordinal follows.
     */
    public static final String MOVING = "holdfast.dev/moving-";

    /**
     * Annotation: since when a pod may restart that could not before. The StatefulSet controller
     * tries again when it is written.
     */
    public static final String MAY_RESTART_SINCE = "holdfast.dev/may-restart-since";

    /**
     * Annotation: when the leader found that the pod's StatefulSet lacks a member. The StatefulSet
     * controller tries again when it is written.
     */
    public static final String WOKEN_AT = "holdfast.dev/woken-at";

    /** On a node: how far {@code holdfast drain} has come with it. */
    public static final String DRAIN = "holdfast.dev/drain";

    /**
     * On a node: the members that are to start again in its zone and rack, as {@code
     * namespace/name} with commas between them.
     */
    public static final String DRAINED_MEMBERS = "holdfast.dev/drained-members";

    /** On a node: the time at which {@link #DRAINED_MEMBERS} ends. */
    public static final String DRAINED_UNTIL = "holdfast.dev/drained-until";

    /**
     * On a workload or a namespace. With {@code false}, its generated policy has no moveBack. With
     * {@code true} on a workload, members move without the cautions of a move that nobody asked
     * for.
     */
    public static final String MOVE_BACK = "holdfast.dev/move-back";

    /** The Lease that {@code holdfast drain} holds while it runs. */
    public static final String DRAIN_LEASE = "holdfast-drain";

    /** The annotation of that Lease with the copies that drains have wiped. */
    public static final String WIPED = "holdfast.dev/wiped";

    /**
     * The label of a node by which a person vouches for its copies. Its value is the time of the
     * wipe.
     */
    public static final String COPIES_INTACT = "holdfast.dev/copies-intact";

    /**
     * Begins a value of {@link #COPIES_INTACT} that vouches for the node's copies which may have
     * been filled from a wiped one. The time until which they were filled follows.
     */
    public static final String FILLED_UNTIL = "filled-until-";

    /** Its namespace. */
    public static final String DRAIN_LEASE_NAMESPACE = "kube-system";

    /** On a workload or its pods: what its data needs, for those who want no policy. */
    public static final String DATA = "holdfast.dev/data";

    /**
     * What the labels and annotations begin with that say where a member runs: {@code
     * topology.holdfast.dev/zone} has the node's value of the policy's domain {@code zone}.
     */
    public static final String DOMAIN = "topology.holdfast.dev/";

    /**
     * Annotation that a person writes on a StorageClass or a PersistentVolume: where volumes are
     * stored of which nothing else tells. On a workload it says where its hostPaths are.
     */
    public static final String STORED = "holdfast.dev/stored";

    /**
     * Annotation of a node: the annotations for autoscalers that a drain has added, and will
     * remove.
     */
    public static final String DRAIN_ADDED = "holdfast.dev/drain-added";

    /**
     * On a Node of Longhorn: a drain has switched its scheduling off, and must switch it on again.
     */
    public static final String SCHEDULING_OFF = "holdfast.dev/scheduling-off";

    /**
     * Annotation of a workload or of its operator's resource. With {@code true} it may be down
     * until its node is back.
     */
    public static final String MAY_PAUSE = "holdfast.dev/may-pause";

    /**
     * Annotation of a workload or of its pods. With any value but {@code true}, also as a label,
     * {@code holdfast move --to-copies --unattended} restarts none of them.
     */
    public static final String MOVE_TO_COPIES = "holdfast.dev/move-to-copies";

    /** Its value for storage that outlives every node and zone of the cluster. */
    public static final String STORED_OUTSIDE = "outside";

    /**
     * Annotation that a person writes on a pod or a StatefulSet, like the following ones: the
     * reporter that asks its database.
     */
    public static final String REPORTER = "holdfast.dev/reporter";

    /** Its value for a database that nothing asks. */
    public static final String NO_REPORTER = "none";

    /** Annotation: pods with the same value are one database, and its report has this name. */
    public static final String REPORT_NAME = "holdfast.dev/report-name";

    /** Annotation: the number or name of the port that the reporter connects to. */
    public static final String REPORT_PORT = "holdfast.dev/report-port";

    /** Annotation: whether the reporter uses TLS. */
    public static final String REPORT_TLS = "holdfast.dev/report-tls";

    /** Annotation: the name that the members' certificates are verified against. */
    public static final String REPORT_SERVER_NAME = "holdfast.dev/report-server-name";

    /** Annotation: {@code SECRET/KEY} of the authority that signs the members' certificates. */
    public static final String REPORT_AUTHORITY = "holdfast.dev/report-authority-secret";

    /** Annotation: {@code SECRET/KEY} of the reporter's certificate. */
    public static final String REPORT_CERTIFICATE = "holdfast.dev/report-certificate-secret";

    /** Annotation: {@code SECRET/KEY} of that certificate's private key. */
    public static final String REPORT_KEY = "holdfast.dev/report-key-secret";

    /** Annotation: the user that the reporter signs in as. */
    public static final String REPORT_USER = "holdfast.dev/report-user";

    /** Annotation: {@code SECRET/KEY} of that user's name. */
    public static final String REPORT_USER_SECRET = "holdfast.dev/report-user-secret";

    /** Annotation: {@code SECRET/KEY} of the password. */
    public static final String REPORT_PASSWORD = "holdfast.dev/report-password-secret";

    /** Annotation: options of the reporter, {@code NAME=VALUE} with commas between them. */
    public static final String REPORT_OPTIONS = "holdfast.dev/report-options";

    /** Velero puts this label on each object that it restores. */
    public static final String VELERO_RESTORE = "velero.io/restore-name";

    /** Label of a DataReport: who wrote it. */
    public static final String WRITTEN_BY = "app.kubernetes.io/managed-by";

    /** Its value for {@code holdfast report}, which changes no other report. */
    public static final String OWN_REPORTER = "holdfast-report";

    /** Label of a member whose policy routes: {@link #LEADER} or {@link #FOLLOWER}. */
    public static final String ROLE = "holdfast.dev/role";

    /** Its value for the member that takes the writes. */
    public static final String LEADER = "leader";

    /** Its value for the others. */
    public static final String FOLLOWER = "follower";

    /** Label of a member whose policy routes: {@code true} if it is behind in no group. */
    public static final String CURRENT = "holdfast.dev/current";

    /** Label of a member whose policy routes: the shard or replica set that it serves. */
    public static final String GROUP = "holdfast.dev/group";

    /** The labels that follow reports. */
    public static final List<String> ROUTING = List.of(ROLE, CURRENT, GROUP);

    /**
     * Label of a member that the leader has marked for autoscalers: which of the annotations it
     * wrote itself.
     */
    public static final String MARKS = "holdfast.dev/autoscaler-marks";

    /** Label that a person writes on a namespace: {@code Warn}, {@code Enforce} or {@code Off}. */
    public static final String PROTECT = "holdfast.dev/protect";

    /**
     * Label of a namespace or a pod: a {@link DataLocality.Mode}. The webhook writes it on the pods
     * that it takes.
     */
    public static final String LOCALITY = "holdfast.dev/locality";

    /**
     * Annotation of a pod that has the label Required only from its namespace, and follows that.
     */
    public static final String LOCALITY_FROM = "holdfast.dev/locality-from";

    /**
     * Annotation of a member: the nodes that admission added to its node affinity, separated by
     * commas. It tells them from the nodes that others named.
     */
    public static final String PINNED_TO = "holdfast.dev/pinned-to";

    /**
     * Annotation of the webhook configuration, by which commands know the aliases of the scheduler.
     */
    public static final String SCHEDULER_ALIASES = "holdfast.dev/scheduler-aliases";

    /**
     * The value of {@link #LOCALITY} for pods without a policy that are to start beside their
     * volumes.
     */
    public static final String PREFERRED = "Preferred";

    /** The value of {@link #PROTECT} and {@link #LOCALITY} that leaves something out. */
    public static final String OFF = "Off";

    /** Label of a policy that the leader keeps for a protected namespace: {@code true}. */
    public static final String GENERATED = "holdfast.dev/generated";

    /** Annotation of a new database's pod: until when it waits for its policy at the latest. */
    public static final String AWAITS_POLICY = "holdfast.dev/awaits-policy-until";

    /** Annotation of a member: when its last scheduling gate was removed, in RFC 3339. */
    public static final String UNGATED_AT = "holdfast.dev/ungated-at";

    /** Annotation beside {@link #AWAITS_POLICY}: the name of the policy that ended the wait. */
    public static final String PLACED_BY = "holdfast.dev/placed-by";

    /** Annotation of a generated policy: what people call the software. */
    public static final String DATABASE = "holdfast.dev/database";

    /** Annotation of a generated policy: what it assumes. */
    public static final String ASSUMED = "holdfast.dev/assumed";

    /** Annotation of a generated policy: the roles that rest on an assumption. */
    public static final String ASSUMED_ROLES = "holdfast.dev/assumed-roles";

    /** Annotation of a generated policy: the guess because of which it only warns. */
    public static final String NOT_ENFORCED = "holdfast.dev/not-enforced";

    /** Annotation of a generated policy: the objects that it goes with. */
    public static final String OWNERS = "holdfast.dev/owners";

    /** Label of a control-plane node, about the cluster's datastore where etcd is not seen. */
    public static final String DATASTORE = "holdfast.dev/datastore";

    /** Value of {@link #DATASTORE}: it runs on other machines. */
    public static final String DATASTORE_EXTERNAL = "external";

    /** Value of {@link #DATASTORE}: it may stop while this node, one of two, restarts. */
    public static final String DATASTORE_MAY_PAUSE = "may-pause";

    /** Annotation of a generated policy: the resources that Holdfast had no permission to read. */
    public static final String UNREAD = "holdfast.dev/unread";

    /** Annotation of a generated policy: the claims of members that an operator has removed. */
    public static final String FORMER_CLAIMS = "holdfast.dev/former-claims";

    /** Annotation of a generated policy: {@link GeneratedRules#withoutClaims}. */
    public static final String WITHOUT_CLAIMS = "holdfast.dev/members-without-claims";

    /** Annotation of a generated policy: {@link GeneratedRules#quorums}. */
    public static final String QUORUMS = "holdfast.dev/quorums";

    /** Annotation of a generated policy, by which an edit of its spec is noticed. */
    public static final String SPEC_DIGEST = "holdfast.dev/spec-digest";

    /** Stands in a dump for a value that no result needs, and that may be a credential. */
    public static final String LEFT_OUT = "(left out)";

    private WellKnown() {}

    /** Returns the value that a text in {@link #DATA} means. Case and outer spaces do not count. */
    public static String dataValue(String text) {
        return text.strip().toLowerCase(Locale.ROOT);
    }
}
