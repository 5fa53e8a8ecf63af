/**
 * The assembly of a node from its parts. {@link coffer.node.start.Node} runs the phases of a start.
 * Each is a class, and takes the results of those before it:
 *
 * <ol>
 *   <li>{@link coffer.node.start.LockedFolder} locks the data folder, once for each of the {@link
 *       coffer.node.start.StartAttempts}.
 *   <li>{@link coffer.node.start.OpenedFolder} opens the root key, and upgrades the folder.
 *   <li>{@link coffer.node.start.OpenedStore} opens index and drives, in {@link
 *       coffer.node.start.StandaloneStart} or {@link coffer.node.start.MemberStart}.
 *   <li>{@link coffer.node.start.NodeServices} starts keys, objects and health.
 *   <li>{@link coffer.node.start.NodeGateway} puts the protocols over them.
 *   <li>{@link coffer.node.start.BackgroundTasks} starts the periodic work.
 *   <li>{@link coffer.node.start.ClientEndpoint} opens the port for clients.
 *   <li>{@link coffer.node.start.StartCompletion} turns the node ready.
 * </ol>
 *
 * <p>One thread runs them, and their results do not change afterwards. What does change is in
 * {@link coffer.node.start.NodeRun}. {@link coffer.node.start.Platform} is what a node is given,
 * and {@link coffer.node.start.NodeRole} says whether it is standalone or a member.
 */
@NullMarked
package coffer.node.start;

import org.jspecify.annotations.NullMarked;
