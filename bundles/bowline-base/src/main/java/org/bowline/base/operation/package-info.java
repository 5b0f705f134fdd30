/**
 * Runs long operations as a series of repeatable steps, with deadlines, retries, cancellation and takeover. A module
 * supplies a state record, the rules for each step ({@link OperationType}), and the work ({@link StepAction}):
 *
 * <pre>{@code
 * public Step<Job> step(Run<Job> run) {
 *     Job job = run.state();
 *     return switch (job.phase()) {
 *         case STOPPING -> new Step<Job>("Stopping the pods", Duration.ofMinutes(10))
 *                 .cancellable("The claims keep their current volumes")
 *                 .onFailure(job.in(Phase.REVERTING));
 *         case SWITCHING, REVERTING -> new Step<Job>("Binding the claims", Duration.ofMinutes(2)).neverGiveUp();
 *     };
 * }
 *
 * var nodes = new ReadyVoters(group, presence, "volume");
 * var log = new OperationLog<>(type, new GroupRunStore<>(group, "volume-jobs", Job.class, clusterId), nodes);
 * var runner = new OperationRunner<>(log, steps);
 * runner.start();
 * nodes.setReady(true);
 * log.start(Run.of(id, namespace, actor, nodes.self(), job));
 * }</pre>
 */
@NullMarked
package org.bowline.base.operation;

import org.jspecify.annotations.NullMarked;
