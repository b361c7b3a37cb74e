/**
 * An API server that has lost etcd must reconnect, or be restarted, so it can refuse requests although etcd is healthy again. In
 * scality/metalk8s#4974, a call failed 29 seconds after etcd had returned.
 */
import { APISERVER_START_TIME } from '../engine/timing.js';
import type { World } from '../engine/world.js';

/** Stands for every API server, after etcd has had no quorum. */
export const ALL_SERVERS = '*';

/** Call it just before a member starts. */
export function noteEtcdReturn({ etcd, etcdReturnedAt, clock }: World, host: string): void {
  if (!etcd || etcd.isUndeclared) return;
  if (etcd.stacked) etcdReturnedAt.set(host, clock.now);
  if (!etcd.quorum().has) etcdReturnedAt.set(ALL_SERVERS, clock.now);
}

const reconnectedAt = ({ etcdReturnedAt }: World, server: string): number =>
  (etcdReturnedAt.get(server) ?? -Infinity) + APISERVER_START_TIME.most;

export const mayBeReconnecting = (world: World, server: string): boolean => world.clock.now < reconnectedAt(world, server);

/** Call it when a server has answered a wait. That proves nothing if the wait can give up first, at `deadline`. */
export function confirmReconnected(world: World, server: string, deadline = Infinity): void {
  if (reconnectedAt(world, server) <= deadline) world.etcdReturnedAt.delete(server);
}
