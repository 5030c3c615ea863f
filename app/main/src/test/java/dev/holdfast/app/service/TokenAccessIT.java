package dev.holdfast.app.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.cluster.document.UnreadableDocumentException;
import dev.holdfast.serving.ServerShell;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Who may see the page of a cluster, as an API server says that answers like a real one. */
final class TokenAccessIT {
    private final ReviewingApiServer server = new ReviewingApiServer();
    private final ServedPage page = new ServedPage(server.access(false), ServedPage.DEMO);

    TokenAccessIT() throws IOException, ServerShell.OpenFailed, UnreadableDocumentException {}

    @AfterEach
    void close() {
        page.close();
        server.close();
    }

    private HttpResponse<String> as(String user, String path)
            throws IOException, InterruptedException {
        return page.ask(path, "", "Authorization", "Bearer " + user);
    }

    @Test
    void withoutATokenOfTheClusterPeopleAreAskedForOne() throws IOException, InterruptedException {
        HttpResponse<String> none = page.ask("/nodes", "");

        assertThat(none.statusCode()).isEqualTo(401);
        assertThat(none.body())
                .contains("name=\"token\"", "kubectl create token")
                .doesNotContain("pay-");
        assertThat(as("nobody", "/").statusCode()).isEqualTo(401);
    }

    @Test
    void whoeverMayListThePodsSeesTheAnswer() throws IOException, InterruptedException {
        assertThat(as("admin", "/").statusCode()).isEqualTo(200);
        assertThat(as("admin", "/nodes").statusCode()).isEqualTo(200);
        assertThat(server.asked()).as("a review is believed for some seconds").hasSize(2);
    }

    @Test
    void whoeverMayNotIsToldWhichRightIsMissing() throws IOException, InterruptedException {
        HttpResponse<String> all = as("dba", "/");

        assertThat(all.statusCode()).isEqualTo(403);
        assertThat(all.body())
                .contains(
                        "dba may not list pods in all namespaces", "--clusterrole=view --user=dba")
                .doesNotContain("pay-");
        assertThat(as("dba", "/database?name=db%2Fpay").body())
                .contains("may not list pods in namespace db");
        assertThat(as("dba", "/?namespace=cassandra").body())
                .contains("cassandra")
                .doesNotContain("name=db%2F");
    }

    @Test
    void nothingIsShownWhileNobodyCanCheckTokens() throws IOException, InterruptedException {
        server.stop();

        HttpResponse<String> answer = as("admin", "/");

        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(answer.body()).doesNotContain("pay-");
    }

    @Test
    void theRolesAllowWhatIsAsked() throws IOException, InterruptedException {
        as("admin", "/");

        String roles = Files.readString(Path.of("../../manifests/install/holdfast.yaml"));
        assertThat(server.asked())
                .containsExactly(
                        "POST /apis/authentication.k8s.io/v1/tokenreviews",
                        "POST /apis/authorization.k8s.io/v1/subjectaccessreviews");
        for (String path : server.asked()) {
            String[] parts = path.split("/", -1);
            assertThat(roles)
                    .contains(
                            "- apiGroups: [%s]\n  resources: [%s]\n  verbs: [create]\n"
                                    .formatted(parts[2], parts[4]));
        }
    }
}
