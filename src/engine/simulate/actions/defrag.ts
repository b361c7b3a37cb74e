import { hangApiserver, startApiserver } from '../control-plane/apiserver.js';
import { EVENT_RANK } from '../engine/clock.js';
import type { Etcd } from '../control-plane/etcd.js';
import type { World } from '../engine/world.js';
import type { ActionHandler } from './handler.js';
import { targetedEtcdHosts } from './etcd.js';

/**
 * A member serves neither reads nor writes during defragmentation, but still counts toward quorum (etcd maintenance guide). Named members
 * are blocked together. Otherwise all are blocked in turn, as by `etcdctl defrag --cluster`.
 */
export const defrag: ActionHandler = {
  begin(world, step, batch, { duration }) {
    const { etcd, clock } = world;
    if (!etcd) return undefined;
    const targeted = targetedEtcdHosts(world, step, batch);
    const atOnce = targeted.length > 0;
    const hosts = atOnce ? targeted : etcd.members();
    const each = atOnce ? duration : Math.round(duration / hosts.length);
    for (const [index, host] of hosts.entries()) {
      const begins = clock.now + (atOnce ? 0 : index * each);
      clock.schedule(begins, EVENT_RANK.world, () => {
        if (!etcd.members().includes(host)) return;
        etcd.blocked.add(host);
        for (const apiserver of hangingApiservers(world, etcd)) {
          if (!world.machines.get(apiserver)?.serving) continue;
          etcd.hangingApiservers.add(apiserver);
          hangApiserver(world, apiserver, step, 'is blocked by the defragmentation');
        }
      });
      clock.schedule(begins + each, EVENT_RANK.world, () => {
        etcd.blocked.delete(host);
        const still = hangingApiservers(world, etcd);
        for (const freed of [...etcd.hangingApiservers]) {
          if (still.includes(freed)) continue;
          etcd.hangingApiservers.delete(freed);
          if (world.machines.get(freed)?.up) startApiserver(world, freed);
        }
      });
    }
    return undefined;
  },
};

/** With stacked etcd, the API server next to each blocked member. With external etcd, all API servers once every member is blocked. */
function hangingApiservers(world: World, { stacked, blocked, members }: Etcd): readonly string[] {
  if (stacked) return [...blocked];
  if (members().some((member) => !blocked.has(member))) return [];
  return [...world.population.hosts.values()].filter(({ controlPlane }) => controlPlane).map(({ name }) => name);
}
