package dev.holdfast.web.access;

import java.util.Optional;

/** The accounts of a cluster, as its API server knows them. Each method may wait for it. */
public interface Accounts {
    /** Whose token it is; empty when it is nobody's. */
    Optional<Account> ofToken(String token) throws CheckFailed;

    /** A user or a service account. */
    interface Account {
        /** The user name of Kubernetes, for example {@code system:serviceaccount:db:viewer}. */
        String name();

        /** Whether it may list the pods of a namespace; of all namespaces when that is empty. */
        boolean mayListPods(String namespace) throws CheckFailed;
    }

    /** The API server did not answer the question. */
    final class CheckFailed extends Exception {
        private static final long serialVersionUID = 1L;

        private final boolean forbidden;

        /**
         * @param forbidden whether Holdfast itself lacks the permission to ask
         */
        public CheckFailed(boolean forbidden, Throwable cause) {
            super(cause);
            this.forbidden = forbidden;
        }

        boolean isForbidden() {
            return forbidden;
        }
    }
}
