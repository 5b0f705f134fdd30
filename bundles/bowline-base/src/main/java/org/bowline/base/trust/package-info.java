/** Decides whether code may run: releases, Kubernetes bundles, providers and applications. */
@NullMarked
package org.bowline.base.trust;

import org.jspecify.annotations.NullMarked;
