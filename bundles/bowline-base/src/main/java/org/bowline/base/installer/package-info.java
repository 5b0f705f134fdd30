/**
 * The files in {@code data/update} through which {@code bowline-update} and {@code bowline-installer} communicate. Each
 * file has a single writer and is replaced atomically. Both modules have their own copy of this package, so the
 * installer works even when no other module is available.
 */
@NullMarked
package org.bowline.base.installer;

import org.jspecify.annotations.NullMarked;
