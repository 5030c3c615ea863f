package dev.holdfast.app.service;

import dev.holdfast.controller.access.AccessReviews;
import dev.holdfast.web.access.Accounts;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;
import java.util.function.Supplier;

/** Lets the page ask the API server about its callers. */
final class ClusterAccounts implements Accounts {
    private final AccessReviews reviews;

    /**
     * @param client may create TokenReviews and SubjectAccessReviews
     */
    ClusterAccounts(KubernetesClient client) {
        this.reviews = new AccessReviews(client, System::nanoTime);
    }

    @Override
    public Optional<Account> ofToken(String token) throws CheckFailed {
        return checked(() -> reviews.userOf(token)).map(user -> new User(user, reviews));
    }

    private record User(UserInfo user, AccessReviews reviews) implements Account {
        @Override
        public String name() {
            return user.getUsername();
        }

        @Override
        public boolean mayListPods(String namespace) throws CheckFailed {
            return checked(() -> reviews.mayListPods(user, namespace));
        }
    }

    private static <T> T checked(Supplier<T> review) throws CheckFailed {
        try {
            return review.get();
        } catch (KubernetesClientException e) {
            throw new CheckFailed(e.getCode() == 403, e);
        }
    }
}
