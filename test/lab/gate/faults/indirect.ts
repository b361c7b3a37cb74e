/** Faults that the maintenance causes in a tenant on another node. No object shows the dependency. */
import { isTrue } from '../api.js';
import { appOf, type Trouble } from '../pods.js';
import { type Fault, type Faults, hasEvent, type Scene } from './fault.js';

const inTenant = ({ pods }: Scene, what: string, trouble: Trouble, shows: () => unknown): Fault => ({
  what,
  names: ['wiki'],
  whileOff: true,
  inject: () => pods.troubles.push((pod) => appOf(pod) === 'wiki' && trouble),
  shows,
});

const crashing = (scene: Scene, what: string, exitCode: number, reason: string) =>
  inTenant(scene, what, { at: 'run', seconds: 4, exitCode, reason }, () => hasEvent(scene, 'wiki', 'BackOff'));

export const INDIRECT_FAULTS: Faults = {
  'client-never-reconnects': (scene) =>
    inTenant(
      scene,
      'a client does not reconnect to a moved server',
      { at: 'readiness', message: 'HTTP probe failed with statuscode: 503' },
      () => scene.pods.of('wiki').every((pod) => !isTrue(pod, 'Ready')),
    ),
  'client-exits': (scene) => crashing(scene, 'a client keeps exiting because it has stored the address of a moved server', 1, 'Error'),
  'neighbour-out-of-memory': (scene) => crashing(scene, 'evicted pods take the memory of their new neighbour', 137, 'OOMKilled'),
};
