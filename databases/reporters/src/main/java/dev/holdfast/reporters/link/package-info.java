/** Connections to the members of a database: routes, names, TLS, logins and limits. */
@NullMarked
package dev.holdfast.reporters.link;

import org.jspecify.annotations.NullMarked;
