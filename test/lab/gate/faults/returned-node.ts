/** Faults that leave a returned node Ready and its pods healthy. They show only in what describes the node. */
import { timestamp } from '../api.js';
import { ADDRESS_ANNOTATION, type Records, reportIds, STATE_ANNOTATION } from '../node-agents.js';
import type { Fault, Faults, Scene } from './fault.js';

/** The agents find something else after the reboot. */
const found = ({ host, agents }: Scene, what: string, change: (records: Records) => unknown, shows: () => unknown): Fault => ({
  what: `on ${host.name}, ${what}`,
  names: [host.name],
  whileOff: true,
  inject: () => agents.faults.set(host.name, change),
  shows,
});

const annotated = (scene: Scene, what: string, key: string, value: string | null) =>
  found(
    scene,
    what,
    ({ annotations }) => (annotations[key] = value),
    () => (scene.lab.api.get('Node', scene.host.name)!.metadata.annotations![key] ?? null) === value,
  );

/** The status of one of the node's HostReports, as JSON. */
const statusOf = ({ lab, host }: Scene, part: keyof ReturnType<typeof reportIds>) =>
  JSON.stringify(lab.api.get('HostReport', reportIds(host)[part])?.status ?? null);

const notReady = (reason: string) => ({ conditions: [{ type: 'Ready', status: 'False', reason, lastTransitionTime: timestamp() }] });

export const RETURNED_NODE_FAULTS: Faults = {
  'annotation-lost': (scene) => annotated(scene, 'the network plugin detects no address', ADDRESS_ANNOTATION, null),

  'wrong-interface': (scene) =>
    annotated(
      scene,
      'the network plugin chooses another interface',
      ADDRESS_ANNOTATION,
      scene.dice.pick(['172.17.0.1/16', '192.0.2.99/24']),
    ),

  'configuration-degraded': (scene) => annotated(scene, 'the machine configuration is not applied', STATE_ANNOTATION, 'Degraded'),

  'runtime-handler-lost'({ host, lab, dice }) {
    const [what, handlers, lost] = dice.pick([
      ['the handler runsc', host.runtimeHandlers.slice(0, 1), 'runsc'],
      ['user namespaces', host.runtimeHandlers.map(({ name }) => ({ name })), 'userNamespaces'],
    ] as const);
    return {
      what: `the runtime of ${host.name} returns without ${what}`,
      names: [host.name],
      whileOff: true,
      inject: () => (host.runtimeHandlers = handlers),
      shows: () => !JSON.stringify(lab.api.get('Node', host.name)!.status).includes(lost),
    };
  },

  'disk-fails'(scene) {
    const isLost = scene.dice.chance(1 / 3);
    return found(
      scene,
      `the data disk ${isLost ? 'is gone' : 'is not Ready'}, by an object that is named after the node`,
      ({ disks }) => (disks.diskStatus.data = isLost ? null : notReady('DiskFilesystemChanged')),
      () => !statusOf(scene, 'disks').includes('"True"'),
    );
  },

  'link-fails'(scene) {
    const [what, change, sign] = scene.dice.pick([
      ['has the default MTU', { mtu: 1500 }, '1500'],
      ['is down', { state: 'down' }, 'down'],
      ['is not Ready', notReady('NoCarrier'), 'NoCarrier'],
    ] as const);
    return found(
      scene,
      `the bond ${what}, by an object that the node owns`,
      ({ links }) => Object.assign(links!.interfaces[0]!, change),
      () => statusOf(scene, 'links').includes(sign),
    );
  },

  'node-object-lost': (scene) =>
    found(
      scene,
      'the network agent deletes its object and creates no other',
      (records) => (records.links = undefined),
      () => statusOf(scene, 'links') === 'null',
    ),

  'replica-fails': (scene) =>
    found(
      scene,
      'a replica of a volume fails, by an object that names the node',
      ({ replica }) => (replica.state = 'error'),
      () => statusOf(scene, 'replica').includes('error'),
    ),

  'certificate-not-issued'(scene) {
    const result = scene.dice.pick(['Pending', 'Pending', 'Denied', 'Approved'] as const);
    const requests = () => scene.lab.api.all('CertificateSigningRequest');
    return found(
      scene,
      `the kubelet's request for a serving certificate stays ${result}`,
      (records) => (records.certificate = result),
      () => requests().some(({ spec, status }) => spec.username === `system:node:${scene.host.name}` && !status?.certificate),
    );
  },
};
