import { actionsWith, hasTrait } from '../../../model/actions.js';
import type { Action } from '../../../model/plan.js';
import { milliseconds } from '../../../model/duration.js';
import type { Pod } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { apiServers } from '../facts/api-path.js';
import { placesOf, relation } from '../relation.js';
import { nodesOfPods } from '../facts/pods.js';

export const dns = relation({
  name: 'dns',
  what: 'The cluster DNS service. One row, with unknown fields if it is not described.',
  example: 'dns.podsOnControlPlane == dns.pods',
  fields: {
    provider: { type: 'string', what: 'coredns, kube-dns, ...', fact: 'dns/provider' },
    replicas: { type: 'int', what: 'how many pods it should have', fact: 'dns/replicas' },
    pods: { type: 'int', what: 'how many pods it has', fact: 'dns/pods' },
    podsOnControlPlane: {
      type: 'int',
      what: 'how many run on control-plane nodes; unknown if a pod is on an unlisted node',
      fact: 'dns/pods',
    },
    leavesControlPlane: {
      type: 'bool',
      what: 'whether all those pods move to known workers before the first host stops',
    },
    spreading: {
      type: 'string',
      what: 'how strictly the pods are spread',
      fact: 'dns/spreading',
      words: ['none', 'preferred', 'required'],
    },
    nodeLocalCache: { type: 'bool', what: 'whether nodes run a local DNS cache', fact: 'dns/nodeLocalCache' },
    lameduck: { type: 'double', what: 'seconds that a terminating pod keeps serving', fact: 'dns/lameduck' },
    plugins: { type: 'list<string>', what: 'the plugins that its Corefile names', fact: 'dns/corefile' },
    transferOption: { type: 'bool', what: 'whether its Corefile has `transfer to` as an option of another plugin', fact: 'dns/corefile' },
    nodes: { type: 'list<string>', what: 'names of the nodes that its pods run on', fact: 'dns/pods' },
    version: { type: 'string', what: 'its version', fact: 'dns/version' },
  },
  rows({ inventory, timeline, whole }) {
    const given = inventory.dns;
    const serves = apiServers(inventory);
    const serving = given?.pods?.map(({ node }) => (node === undefined ? undefined : serves(node)));
    const declared =
      given?.lameduck ?? (given?.corefile === undefined ? undefined : (/\blameduck\s+(\S+)/.exec(given.corefile)?.[1] ?? '0'));
    const lameduck = declared === undefined ? undefined : milliseconds(declared);
    return [
      {
        values: {
          provider: given?.provider,
          replicas: given?.replicas ?? given?.pods?.length,
          pods: given?.pods?.length,
          podsOnControlPlane: serving && !serving.includes(undefined) ? serving.filter(Boolean).length : undefined,
          leavesControlPlane: leavesControlPlane(given?.pods ?? [], (whole ?? { timeline }).timeline.steps, serves),
          spreading: given?.spreading,
          nodeLocalCache: given?.nodeLocalCache,
          lameduck: lameduck === undefined ? undefined : lameduck / 1000,
          plugins: given?.corefile === undefined ? undefined : pluginsIn(given.corefile),
          transferOption: given?.corefile === undefined ? undefined : /^\s*transfer[ \t]+to\s/m.test(given.corefile),
          nodes: nodesOfPods(given?.pods),
          version: given?.version,
        },
        place: given ? placeOf(given) : placeOf(inventory, 'dns'),
        // Request the Corefile, which provides the lameduck period and other facts too.
        ...(given?.corefile === undefined && { facts: { lameduck: 'dns/corefile' } }),
        ...(given && {
          places: {
            ...placesOf(given, ['provider', 'replicas', 'pods', 'spreading', 'nodeLocalCache', 'version']),
            lameduck: placeOf(given, given.lameduck === undefined ? 'corefile' : 'lameduck'),
            plugins: placeOf(given, 'corefile'),
            transferOption: placeOf(given, 'corefile'),
          },
        }),
      },
    ];
  },
});

/** The first word of each Corefile line, ignoring comments. This includes plugin options, but none shares a name with a plugin. */
function pluginsIn(corefile: string): readonly string[] {
  const words = corefile.split('\n').flatMap((line) => /^\s*([a-z_]+)\b/.exec(line.replace(/#.*/, ''))?.[1] ?? []);
  return [...new Set(words)];
}

const STOPS = new Set<Action>([...actionsWith('stopsHost'), 'run']);

/** Whether all DNS pods leave the control plane before a host stops. A replacement without a declared node may return there. */
function leavesControlPlane(pods: readonly Pod[], steps: readonly TimelineStep[], serves: (name: string) => boolean | undefined): boolean {
  const first = steps.find(({ action }) => STOPS.has(action));
  const before = steps.filter(
    (execution) => hasTrait(execution.action, 'evictsPods') && (first === undefined || execution.to <= first.from),
  );
  const moved = (pod: Pod) =>
    before.some(({ nodes, step }) => {
      const to = step.replacement?.node;
      return to !== undefined && serves(to) === false && (nodes.includes(pod.node ?? '') || (step.pods?.includes(pod.name) ?? false));
    });
  const there = pods.filter(({ node }) => node !== undefined && serves(node) === true);
  return there.length > 0 && there.every(moved);
}
