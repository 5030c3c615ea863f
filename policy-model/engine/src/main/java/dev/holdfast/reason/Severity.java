package dev.holdfast.reason;

/** What a finding does to a policy. */
public enum Severity {
    /** An error. Admission does not accept a policy in which it finds one. */
    Refused,
    /** The policy is accepted, and the person is told. */
    Warned
}
