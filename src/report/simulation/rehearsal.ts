import { actionsWith } from '../../model/actions.js';
import { approximateDuration } from '../../model/duration.js';
import { holdOf } from '../../model/impacts/holds.js';
import type { Impact, Timeline } from '../../model/timeline.js';
import { type Triggers, triggersOf } from './triggers.js';
import { titled } from '../text/frame.js';
import { type Line, line } from '../text/paint.js';
import { probeCommands, type Probed } from '../../kubernetes/procedure/probes.js';
import { conditions, endOf, interval, isPart, nounOf, portion } from '../text/phrases.js';
import { formatOffset } from '../../model/offset.js';
import { hang, wrapCommand } from '../text/wrap.js';

/** The smallest experiment on a test cluster that could prove a prediction wrong. */
export interface Rehearsal {
  /** The prediction it is about. */
  readonly of: string;
  readonly needs: string;
  readonly do: readonly string[];
  readonly expect: readonly string[];
  /** What would refute the prediction. */
  readonly refuted: string;
  readonly commands: readonly string[];
}

type Recipe = (impact: Impact, timeline: Timeline, acts: Triggers) => Omit<Rehearsal, 'of' | 'commands'>;

const at = (impact: Impact, hazard: string): number | undefined => impact.cause.find((cause) => cause.hazard === hazard)?.at;

/** From the beginning of a chain to one of its links: what the experiment's own clock will show. */
const after = (impact: Impact, time: number | null | undefined): string =>
  time === null || time === undefined ? 'not at all' : approximateDuration(Math.max(0, time - (impact.cause[0]?.at ?? impact.from)));

/** When an impact occurs, relative to the start of the experiment, and its worst-case duration. */
function when(impact: Impact, { from }: Triggers): string {
  const { to, worst } = impact;
  const end = endOf(impact);
  const expected = interval(impact.from - from, to === null ? null : to - from, end);
  const [lasts, longest] = [to === null ? Infinity : to - impact.from, worst.to === null ? Infinity : worst.to - worst.from];
  const given = worst.when === undefined ? '' : `when ${conditions(worst)}`;
  if (longest <= lasts || approximateDuration(longest) === approximateDuration(lasts))
    return given === '' ? expected : `${expected}, ${given}`;
  return `${expected}, worst case ${longest === Infinity ? (end === 'no end' ? 'indefinitely' : end) : `for ${approximateDuration(longest)}`}${given === '' ? '' : ` (${given})`}`;
}

/** How long the host of an API server is away in the step that an impact begins with. */
function away(impact: Impact, { steps }: Timeline): string {
  const [first] = impact.cause;
  const step = first && steps.findLast(({ from, action }) => from <= first.at && STOPS.has(action));
  return step ? `for ${approximateDuration(step.to - step.from)}` : "as long as the plan's step takes";
}

const STOPS = actionsWith('stopsHost', 'restartsProcess');

const endedByPlan = ({ cause, to }: Impact, { planFile }: Timeline): boolean =>
  cause.some(({ at: when, place }) => when === to && place.file === planFile);

/** One experiment a mechanism, by the hazard that is a link of the chain; the first that fits is taken. */
const BY_HAZARD: readonly (readonly [hazard: Probed, recipe: Recipe])[] = [
  [
    'kube-proxy/dead-watch',
    (impact, timeline) => {
      const none = timeline.kubeProxyMode === 'none';
      return {
        needs: `one node with the same ${none ? 'network agent' : 'kube-proxy'}, one API server, and a balancer with the same settings between them`,
        do: [
          `find the node's connection of ${none ? 'the network agent' : 'kube-proxy'} to the load balancer`,
          `disconnect the API server's host abruptly (power off, or drop its traffic) ${away(impact, timeline)}; let it come back`,
          'meanwhile move one DNS pod',
        ],
        expect: [
          `the load balancer marks the member down after ${after(impact, at(impact, 'balancer/keeps-dead-connections'))}`,
          `${none ? "the agent's" : "kube-proxy's"} connection stays ESTABLISHED, and the node's rules keep the address of the deleted pod`,
          // A step of the plan that ends it is no part of the experiment.
          endedByPlan(impact, timeline)
            ? `this persists ${after(impact, impact.to)} after the disconnect`
            : `it ends ${after(impact, impact.worst.to ?? impact.to)} after the disconnect`,
        ],
        refuted: "the connection is gone, or the new pod's address is in the node's rules, much earlier",
      };
    },
  ],
  [
    'kubelet/dead-connection-pool',
    (impact, timeline) => ({
      needs: 'a few nodes with the same kubelet behind the same load balancer: the bug affects only some of them',
      do: [`disconnect the API server's host abruptly ${away(impact, timeline)}, repeat ten times`],
      expect: [
        `an affected kubelet logs "use of closed network connection" repeatedly, and its node is NotReady ${after(impact, impact.from)} after the disconnect`,
        'only a restart of that kubelet ends it',
      ],
      refuted: 'no kubelet is affected in about 100 attempts; the bug is then rare, but still possible',
    }),
  ],
];

/** A minimal experiment for each impact kind, used if no hazard in the cause chain has its own. */
const BY_KIND: Readonly<Record<Impact['kind'], Recipe>> = {
  'dns-resolution': (impact, _, acts) => ({
    needs: 'the same number of CoreDNS pods, placed the same way, and a pod that queries them',
    do: acts.do,
    expect: [`lookups fail ${when(impact, acts)}`],
    refuted: 'all lookups succeed',
  }),
  'service-routing-stale': (impact, _, acts) => ({
    needs: 'one node and one API server behind the same load balancer',
    do: [...acts.do, 'then scale a small Deployment behind a Service'],
    expect: [`the node's rules do not change ${when(impact, acts)}`],
    refuted: 'the rules follow within seconds',
  }),
  'api-unavailable': (impact, _, acts) => ({
    needs: 'the same number of API servers, behind the same load balancer',
    do: acts.do,
    expect: [
      `${portion(impact.fraction, 'requests')} to the API ${isPart(impact.fraction) ? 'hang or fail' : 'fail'} ${when(impact, acts)}`,
    ],
    refuted: 'every request is answered',
  }),
  'api-overloaded': (impact, _, acts) => ({
    needs: 'a test cluster with the same number of nodes (kubemark has hollow ones) and API servers of the same size',
    do: acts.do,
    expect: [`requests take 10s and longer, or get a 429, ${when(impact, acts)}`],
    refuted: 'requests are answered as fast as before within seconds',
  }),
  'etcd-no-quorum': (impact, _, acts) => ({
    needs: 'the same number of etcd members, with a database of the same size',
    do: acts.do,
    expect: [`writes fail ${when(impact, acts)}`],
    refuted: 'each member is healthy again before the next one stops',
  }),
  'node-not-ready': (impact, _, acts) => ({
    needs: 'one node with the same kubelet, behind the same load balancer',
    do: acts.do,
    expect: [`the node is NotReady ${when(impact, acts)}`],
    refuted: 'the node stays Ready',
  }),
  'pod-eviction': (impact, _, acts) => ({
    needs: 'one node with a pod of the same tolerations',
    do: acts.do,
    expect: [`the pod is evicted ${formatOffset(Math.max(0, impact.from - acts.from))} after that`],
    refuted: 'the pod stays',
  }),
  'workload-below-budget': (impact, _, acts) => ({
    needs: 'the same workload with the same budget and the same number of replicas, placed the same way',
    do: acts.do,
    expect: [`fewer pods than the PodDisruptionBudget requires, ${when(impact, acts)}`],
    refuted: 'the PodDisruptionBudget is always met',
  }),
  'data-unavailable': (impact, _, acts) => ({
    needs: 'the same add-on with the same replication settings, a similar amount of data, and a client that writes',
    do: acts.do,
    expect: [`writes fail or hang ${when(impact, acts)}`],
    refuted: 'they succeed all the time',
  }),
  'workload-no-majority': (impact, _, acts) => ({
    needs: 'the same program with the same number of replicas, placed the same way, and a client that writes',
    do: acts.do,
    expect: [`writes fail ${when(impact, acts)}`],
    refuted: 'they succeed all the time: the program needs no majority',
  }),
  'pod-network': (impact, _, acts) => ({
    needs: 'two nodes whose routes are reflected in the same way, with a pod on each',
    do: acts.do,
    expect: [`the pods do not reach each other ${when(impact, acts)}`],
    refuted: 'they always reach each other',
  }),
  'client-stale': (impact, _, acts) => ({
    needs: 'one node with the same client and one API server, joined in the same way',
    do: [...acts.do, 'then change an object that the client acts on'],
    expect: [`the client does nothing ${when(impact, acts)}`],
    refuted: 'it acts within seconds',
  }),
  'service-unreachable': (impact, _, acts) => ({
    needs: 'a Service with the same number of pods, with the same volumes and placed the same way, and a client pod on another node',
    do: acts.do,
    expect: [`new connections fail ${when(impact, acts)}`],
    refuted: 'every connection is answered',
  }),
  'admission-refused': (impact, _, acts) => ({
    needs: 'the same webhook configuration, with the same number of pods behind it, placed the same way',
    do: [...acts.do, 'then create a pod that it matches'],
    expect: [`the API refuses the pod, "failed calling webhook", ${when(impact, acts)}`],
    refuted: 'the pod is created',
  }),
  'dependency-unavailable': (impact, _, acts) => ({
    needs: 'the same registry, CNI and CSI controllers, placed the same way',
    do: acts.do,
    expect: [`pods stay in ImagePullBackOff or ContainerCreating ${when(impact, acts)}`],
    refuted: 'they become Ready',
  }),
  'client-disconnected': (impact, _, acts) => ({
    needs: 'a client with the same kind of API endpoint',
    do: acts.do,
    expect: [`the client logs failed requests to the API ${when(impact, acts)}`],
    refuted: 'its requests succeed',
  }),
  'dependency-down': (impact, _, acts) => ({
    needs: 'the same workloads, with the same dependency',
    do: acts.do,
    expect: [`the workloads that need it fail or hang ${when(impact, acts)}`],
    refuted: 'they keep working',
  }),
  'irreversible-loss': (impact, _, acts) => ({
    needs: 'a disposable copy of the workload',
    do: acts.do,
    expect: [impact.cause.at(-1)?.event ?? 'it does not come back as it was'],
    refuted: 'it comes back as it was',
  }),
  'pods-pending': (impact, _, acts) => ({
    needs: 'nodes with the same free capacity, and a workload with the same requests',
    do: acts.do,
    expect: [`the new pod stays Pending ${when(impact, acts)}`],
    refuted: 'it starts on another node',
  }),
  'drain-failed': (impact, _, acts) => ({
    needs: 'one node with the same pods',
    do: acts.do.slice(0, 1),
    expect: [
      impact.class['addon']
        ? 'kubectl fails: an admission webhook "denied the request"'
        : impact.asks === undefined
          ? 'kubectl gives up: "global timeout reached"'
          : `kubectl refuses at once and asks for ${impact.asks}`,
    ],
    refuted: 'the drain ends with "drained"',
  }),
  'drain-blocked': (impact, _, acts) => ({
    needs: holdOf(impact) ? 'a pod and a node in the same state' : 'the same workload with the same budget and the same number of replicas',
    do: acts.do.slice(0, 1),
    expect: [
      `${holdOf(impact) ? 'the pod stays Terminating' : `kubectl says "Cannot evict pod as it would violate the pod's disruption budget" and tries again every 5s`}, ${impact.to === null ? 'and the drain does not end' : `for ${approximateDuration(impact.to - impact.from)}`}`,
    ],
    refuted: impact.to === null ? 'the drain ends by itself' : 'the drain ends much earlier, or not at all',
  }),
};

/** How often something is tried that only may happen. */
const TRIES = 'repeat ten times';

/**
 * The experiments for the predicted impacts, most certain first. Impacts with the same trigger share one. Those for possible impacts are
 * repeated.
 */
export function rehearsals(timeline: Timeline): Rehearsal[] {
  const found: Found[] = [];
  const open = timeline.impacts.filter(({ covered }) => !covered);
  const isPossible = ({ certainty }: Impact) => certainty === 'possible';
  for (const impact of [...open.filter((one) => !isPossible(one)), ...open.filter(isPossible)]) {
    const own = BY_HAZARD.find(([hazard]) => impact.cause.some((cause) => cause.hazard === hazard));
    const acts = triggersOf(impact, timeline);
    const sure = {
      of: `${nounOf(impact)}${impact.target === undefined ? '' : ` (${impact.target})`}, ${interval(impact.from, impact.to, endOf(impact))}`,
      ...(own?.[1] ?? BY_KIND[impact.kind])(impact, timeline, acts),
      commands: timeline.site ? probeCommands(own?.[0] ?? impact.kind, timeline.site, acts.cause) : [],
    };
    const made = own || !isPossible(impact) ? sure : perhaps(sure);
    const by = own ? [own[0]] : acts.do.map(likeness);
    const known = found.find((one) =>
      one.kinds.has(impact.kind) || own ? one.by.at(-1) === by.at(-1) : one.by.join('\n') === by.join('\n'),
    );
    if (!known) found.push({ made, by, kinds: new Set([impact.kind]), more: 0 });
    else if (own || known.kinds.has(impact.kind)) known.more++;
    else {
      known.made = joined(known.made, made);
      known.kinds.add(impact.kind);
    }
  }
  return found.map(({ made, more }) => (more === 0 ? made : { ...made, of: `${made.of}; and ${more} more like it` }));
}

/** An experiment, what brings it about, and what it shows. */
interface Found {
  made: Rehearsal;
  readonly by: readonly string[];
  readonly kinds: Set<Impact['kind']>;
  /** Predictions that it is about as well, and that need not be shown by themselves. */
  more: number;
}

/** An act without its time and its nodes. */
const likeness = (text: string): string => text.replace(/^\S+ +/, '').replace(/ like \S+/g, '');

/** An experiment with what only may happen. */
const perhaps = (made: Rehearsal): Rehearsal => ({
  ...made,
  of: `${made.of} (possible)`,
  do: [...made.do, TRIES],
  expect: made.expect.map((text) => `sometimes ${text}`),
  refuted: `${made.refuted}, every time`,
});

/** Two predictions that one experiment shows. */
const joined = (one: Rehearsal, other: Rehearsal): Rehearsal => ({
  of: `${one.of}; ${other.of}`,
  needs: `${one.needs}; ${other.needs}`,
  do: one.do,
  expect: [...one.expect, ...other.expect],
  refuted: `${one.refuted}; or ${other.refuted}`,
  commands: [...new Set([...one.commands, ...other.commands])],
});

/** The experiments as text. */
export function rehearsalLines(timeline: Timeline, columns: number): Line[] {
  const all = rehearsals(timeline);
  if (all.length === 0) return titled('REHEARSE', 'nothing is predicted that an experiment could refute', columns);
  return all.flatMap(({ of, needs, do: todo, expect, refuted, commands }, index) => {
    const part = (head: string, texts: readonly string[]): Line[] =>
      texts.flatMap((text, i) => hang(i === 0 ? `    ${head.padEnd(12)}` : ' '.repeat(16), text, columns, 16).map((piece) => line(piece)));
    return [
      ...titled(`REHEARSE ${index + 1}`, of, columns),
      ...part('take', [needs]),
      ...part('do', todo),
      ...part('expect', expect),
      ...part('refuted if', [refuted]),
      ...commands.flatMap((command) =>
        wrapCommand(command, columns - 18).map((text, i) => line(`                ${i === 0 ? '$' : ' '} ${text}`)),
      ),
    ];
  });
}
