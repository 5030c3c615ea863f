/** The reporter of MinIO. */
@NullMarked
package dev.holdfast.reporters.databases.minio;

import org.jspecify.annotations.NullMarked;
