/** Measures the steps that every byte of content takes, each beside SHA-256 in the same run. */
package org.bowline.benchmarks;
