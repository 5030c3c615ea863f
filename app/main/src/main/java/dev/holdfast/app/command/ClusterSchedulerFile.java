package dev.holdfast.app.command;

import dev.holdfast.app.config.ExtenderConfig;
import dev.holdfast.certs.ExtenderCertificates;
import dev.holdfast.dryrun.OutputFormat;
import dev.holdfast.extender.FailurePolicy;
import dev.holdfast.policy.WellKnown;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;

/**
 * A whole KubeSchedulerConfiguration for the cluster's own kube-scheduler. It is the same text for
 * as long as the Service, the certificates and the extender's settings are.
 *
 * @param kubeconfig the path at which kube-scheduler finds its kubeconfig
 */
record ClusterSchedulerFile(
        String kubeconfig,
        boolean leaderElect,
        String url,
        ExtenderConfig extender,
        ExtenderCertificates certificates) {
    String text() {
        return """
        # The configuration of the cluster's kube-scheduler, printed by holdfast scheduler-config.
        # It holds a private key, so let only root read it. Its certificates are valid until %s.
        apiVersion: kubescheduler.config.k8s.io/v1
        kind: KubeSchedulerConfiguration
        clientConnection:
          # With --config, kube-scheduler ignores its flags --kubeconfig and --profiling.
          kubeconfig: %s
        enableProfiling: false
        leaderElection:
          leaderElect: %s
        # Above 100 nodes, kube-scheduler would offer Holdfast only a sample of them.
        percentageOfNodesToScore: 100
        extenders:
        - urlPrefix: %s
          filterVerb: filter
          prioritizeVerb: prioritize
          preemptVerb: preempt
          weight: 5
          httpTimeout: %dms
          nodeCacheCapable: true
          # It must fit the Helm value failurePolicy: true for Ignore, false for Fail.
          ignorable: %s
          # Only the pods that Holdfast's webhook has marked with this resource depend on Holdfast.
          managedResources:
          - name: %s
          enableHTTPS: true
          tlsConfig:
            serverName: %s
            caData: %s
            certData: %s
            keyData: %s
        """
                .formatted(
                        LocalDate.ofInstant(certificates.expiry(), ZoneOffset.UTC),
                        quoted(kubeconfig),
                        leaderElect,
                        quoted(url),
                        extender.httpTimeout().toMillis(),
                        extender.failurePolicy() == FailurePolicy.Ignore,
                        WellKnown.MEMBER,
                        ExtenderCertificates.SERVER_NAME,
                        base64(certificates.rootPem()),
                        base64(certificates.client().certificatePem()),
                        base64(certificates.client().keyPem()));
    }

    private static String quoted(String text) {
        return OutputFormat.json.write(text).strip();
    }

    private static String base64(String pem) {
        return Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.UTF_8));
    }
}
