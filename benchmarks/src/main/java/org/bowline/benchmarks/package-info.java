/** Benchmarks each step of content processing, relative to SHA-256 in the same run. */
package org.bowline.benchmarks;
