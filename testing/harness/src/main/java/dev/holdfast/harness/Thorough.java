package dev.holdfast.harness;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a slow test on a control plane that adds cases to a promise which a shorter test holds.
 * Only {@code ./verify --full} runs it, on the newest and on the oldest Kubernetes.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("full")
@Tag("old-kubernetes")
public @interface Thorough {}
