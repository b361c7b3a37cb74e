import { hasTrait } from '../../../model/actions.js';
import { milliseconds } from '../../../model/duration.js';
import { placeOf } from '../../../model/place.js';
import { apiServers, serversOf } from '../facts/api-path.js';
import { placesOf, relation, type World } from '../relation.js';
import { allNodeNames, ANOTHER_NODE, type LocatedPod, mayHavePodOn, nodesOfPods } from '../facts/pods.js';
import { groupOfDns } from '../facts/pod-groups.js';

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
    startsOnControlPlane: { type: 'bool', what: 'whether all pods run on control-plane nodes before the plan', fact: 'dns/pods' },
    leavesControlPlane: {
      type: 'bool',
      what: 'whether pods start on control-plane nodes, and none can still run on one when the first of them stops',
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
    initialNodes: { type: 'list<string>', what: 'the same before the plan', fact: 'dns/pods' },
    version: { type: 'string', what: 'its version', fact: 'dns/version' },
  },
  podFields: ['nodes', 'podsOnControlPlane'],
  rows(world) {
    const { inventory } = world;
    const given = inventory.dns;
    const serves = apiServers(inventory);
    const valuesOf = (pods: readonly Partial<Pick<LocatedPod, 'node'>>[] | undefined) => {
      const serving = pods?.map(({ node }) => (node === undefined ? undefined : node !== ANOTHER_NODE && serves(node)));
      const podsOnControlPlane = serving && !serving.includes(undefined) ? serving.filter(Boolean).length : undefined;
      return { podsOnControlPlane, nodes: nodesOfPods(pods) };
    };
    const initial = valuesOf(given?.pods);
    const declared =
      given?.lameduck ?? (given?.corefile === undefined ? undefined : (/\blameduck\s+(\S+)/.exec(given.corefile)?.[1] ?? '0'));
    const lameduck = declared === undefined ? undefined : milliseconds(declared);
    return [
      {
        values: {
          provider: given?.provider,
          replicas: given?.replicas ?? given?.pods?.length,
          pods: given?.pods?.length,
          ...initial,
          initialNodes: initial.nodes,
          startsOnControlPlane: initial.podsOnControlPlane === undefined ? undefined : initial.podsOnControlPlane === given?.pods?.length,
          leavesControlPlane: leavesControlPlane(world.whole ?? world),
          spreading: given?.spreading,
          nodeLocalCache: given?.nodeLocalCache,
          lameduck: lameduck === undefined ? undefined : lameduck / 1000,
          plugins: given?.corefile === undefined ? undefined : pluginsIn(given.corefile),
          transferOption: given?.corefile === undefined ? undefined : /^\s*transfer[ \t]+to\s/m.test(given.corefile),
          version: given?.version,
        },
        place: given ? placeOf(given) : placeOf(inventory, 'dns'),
        pods: { groups: () => [groupOfDns(inventory)], valuesOf },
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

/** Whether all DNS pods leave the control plane before one of its hosts stops. A replacement that tolerates the taint may return there. */
function leavesControlPlane(world: World): boolean {
  const { inventory, timeline } = world;
  const serves = apiServers(inventory);
  const has = (node: string | undefined): boolean => node !== undefined && serves(node) === true;
  if (!inventory.dns?.pods?.some(({ node }) => has(node))) return false;
  const stops = timeline.steps.filter(({ action }) => hasTrait(action, 'stopsHost') || action === 'run');
  const first = stops.find((execution) => serversOf(execution, inventory).length > 0) ?? timeline.steps.at(-1);
  const controlPlane = { names: allNodeNames(inventory).filter(has), has };
  return first !== undefined && !mayHavePodOn(world, groupOfDns(inventory), first, controlPlane);
}
