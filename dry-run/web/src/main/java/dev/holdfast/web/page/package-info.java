/** The page: answers as HTML, made on the server. */
@NullMarked
package dev.holdfast.web.page;

import org.jspecify.annotations.NullMarked;
