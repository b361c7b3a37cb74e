import { placeOf } from '../../../model/place.js';
import { apiServers } from '../facts/api-path.js';
import { relation } from '../relation.js';
import { groupOfDns } from '../facts/pod-groups.js';
import { ANOTHER_NODE } from '../facts/pods.js';

export const dnsPod = relation({
  name: 'dnsPod',
  what: 'A cluster DNS pod. One row of unknowns if the pods are not listed.',
  example: 'stop.node == dnsPod.node',
  fields: {
    name: { type: 'string', what: 'its name', fact: 'dns/pods' },
    node: { type: 'string', what: 'the node that it or its replacement runs on; empty if there is none', fact: 'dns/pods' },
    initialNode: { type: 'string', what: 'the same before the plan', fact: 'dns/pods' },
    ip: { type: 'string', what: 'its address', fact: 'dns/pods' },
    controlPlane: { type: 'bool', what: 'whether that node serves the API', fact: 'dns/pods' },
    ready: { type: 'bool', what: 'whether it is ready', fact: 'dns/pods' },
  },
  podFields: ['node', 'controlPlane'],
  rows({ inventory }) {
    const given = inventory.dns?.pods;
    if (!given) {
      const place = inventory.dns ? placeOf(inventory.dns, 'pods') : placeOf(inventory, 'dns');
      return [
        {
          values: { name: undefined, node: undefined, initialNode: undefined, ip: undefined, controlPlane: undefined, ready: undefined },
          place,
          unlisted: true,
        },
      ];
    }
    const serves = apiServers(inventory);
    return given.map((pod) => ({
      values: {
        name: pod.name,
        node: pod.node,
        initialNode: pod.node,
        ip: pod.ip,
        controlPlane: pod.node === undefined ? undefined : serves(pod.node),
        ready: pod.ready,
      },
      place: placeOf(pod, pod.node === undefined ? undefined : 'node'),
      places: { ip: placeOf(pod, 'ip'), name: placeOf(pod, 'name') },
      pods: {
        groups: () => [groupOfDns(inventory)],
        valuesOf(pods) {
          const { node } = pods.find(({ listed }) => listed?.name === pod.name) ?? { node: '' };
          if (node === '' || node === ANOTHER_NODE) return { node, controlPlane: false };
          return { node, controlPlane: node === undefined ? undefined : serves(node) };
        },
      },
      of: pod.name,
    }));
  },
});
