/**
 * How {@code holdfast drain --replace} retires a node in Longhorn. It assumes the following, with
 * the files of longhorn-manager 5ddaa36 (before 1.13.0) that say so.
 *
 * <ul>
 *   <li>Longhorn does not notice that the Replica of a detached volume was wiped, and may start it
 *       as a good one ({@code controller/volume_controller.go}). The Replica then makes empty files
 *       (longhorn-engine 1.12.1, {@code app/cmd/replica.go}, {@code pkg/replica/server.go}).
 *   <li>A Node with {@code allowScheduling: false} gets no new Replica ({@code
 *       scheduler/replica_scheduler.go}).
 *   <li>A change of a Node is refused while its disks are synced ({@code
 *       webhook/resources/node/validator.go}). Version 1.13.1 also refuses to switch scheduling on
 *       once the Kubernetes Node is gone.
 *   <li>The deletion of a volume's last healthy Replica is refused, unless that has {@code
 *       evictionRequested}. So is that of the source of a linked clone ({@code
 *       webhook/resources/replica/validator.go}).
 *   <li>The drain does not wait for the deletion of a Replica on a dead node. Another manager
 *       finishes it once Longhorn sees that the node is down, and leaves the data on the disk
 *       ({@code controller/replica_controller.go}, {@code controller/controller_manager.go}).
 *   <li>A detached volume gets new Replicas only if it has none, and may be called faulted until
 *       then ({@code controller/volume_controller.go}).
 * </ul>
 */
@NullMarked
package dev.holdfast.operations.longhorn;

import org.jspecify.annotations.NullMarked;
