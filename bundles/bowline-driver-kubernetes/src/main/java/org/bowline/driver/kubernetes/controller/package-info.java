/** The controllers that connect Kubernetes to Bowline. They run on one control-plane node at a time. */
@NullMarked
package org.bowline.driver.kubernetes.controller;

import org.jspecify.annotations.NullMarked;
