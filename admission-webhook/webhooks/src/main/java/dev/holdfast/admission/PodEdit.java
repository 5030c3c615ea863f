package dev.holdfast.admission;

/**
 * One change to a pod that is being created. The API server <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#reinvocation-policy">may
 * call a webhook twice</a>, so an edit must change nothing the second time.
 */
@FunctionalInterface
interface PodEdit {
    void applyTo(PodDraft pod);
}
