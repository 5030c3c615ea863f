package dev.holdfast.policy;

import java.util.Optional;

/** The service account that an operator runs as. */
@Doc(
        "The service account of the database's operator. Under `Enforce`, Holdfast checks whether"
                + " this account may safely delete a database pod.")
@Schema.Rule(
        value = "!has(self.__namespace__) || self.__namespace__ != 'kube-system'",
        message = "a policy may not name an account of kube-system")
public record ServiceAccount(
        @Doc(
                        "The account's namespace, which must not be `kube-system`. Default: the"
                                + " policy's namespace.")
                @Schema.Matches("[a-z0-9]([-a-z0-9]*[a-z0-9])?")
                @Schema.Size(min = 1, max = 63)
                Optional<String> namespace,
        @Doc("The account's name.")
                @Schema.Required
                @Schema.Matches("[a-z0-9]([-a-z0-9.]*[a-z0-9])?")
                @Schema.Size(min = 1, max = 253)
                String name) {
    /** What the user names of all service accounts begin with. */
    public static final String PREFIX = "system:serviceaccount:";

    /** The user name by which the API server knows an account. */
    public static String user(String namespace, String name) {
        return PREFIX + namespace + ":" + name;
    }

    /** Kubernetes' own controllers run as such accounts. To refuse them does harm. */
    public boolean isOfTheSystem(DataPlacementPolicy policy) {
        return namespace.orElse(policy.namespace()).equals("kube-system");
    }
}
