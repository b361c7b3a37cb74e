/** Scripts of everyday kubectl commands. A script consists of jobs, each of which may lack its waits or have the wrong ones. */
import { randomOf } from '../differential/generate.js';
import { type App, appOf, nodeOf, objectsOf, type Random, workloadOf } from './cluster.js';

const MAX_COMMANDS = 10;

interface Context extends Random {
  readonly id: string;
  readonly app: App;
  readonly node: string;
  /** kubectl with the namespace. */
  readonly kubectl: string;
  /** The app as an operand. */
  readonly target: string;
  /** A number that no other job of the script has. */
  readonly serial: number;
  /** Stores a manifest beside the script, and returns its name. */
  readonly file: (manifest: object) => string;
}

type Job = (context: Context) => string[];

function waitAfterChange({ kubectl, target, app, pick, chance }: Context) {
  if (chance(0.6)) return [`${kubectl} rollout status ${target} --timeout=10m`];
  const available = app.kind === 'Deployment' ? [`${kubectl} wait --for=condition=Available ${target} --timeout=10m`] : [];
  return pick([[], [], available, available, ['sleep 2'], [`${kubectl} get pods`]]);
}

const TEMPLATE_EDITS: Job[] = [
  ({ kubectl, target, app, serial }) => [`${kubectl} set image ${target} ${app.name}=registry.example.com/${app.name}:1.${serial}`],
  ({ kubectl, target, serial }) => [`${kubectl} set env ${target} RELEASE=r${serial}`],
  ({ kubectl, target, serial, chance }) => [`${kubectl} set resources ${target} --requests=cpu=${chance(0.1) ? 8 : `${300 + serial}m`}`],
  ({ kubectl, target, serial }) => [
    `${kubectl} patch ${target} -p '{"spec":{"template":{"metadata":{"annotations":{"example.com/run":"r${serial}"}}}}}'`,
  ],
  ({ kubectl, id, app, serial, file }) => [`${kubectl} apply -f ${file(workloadOf(id, app, `2.${serial}`))}`],
];

const restart: Job = ({ kubectl, target }) => [`${kubectl} rollout restart ${target}`];
const edit: Job = (context) => context.pick(TEMPLATE_EDITS)(context);
const change: Job = (context) => [...(context.chance(0.5) ? restart : edit)(context), ...waitAfterChange(context)];
const drain: Job = ({ node }) => [`kubectl drain ${node} --ignore-daemonsets --timeout=10m`, `kubectl uncordon ${node}`];
const scale = ({ kubectl, target }: Context, replicas: number) => `${kubectl} scale ${target} --replicas=${replicas}`;

const JOBS: Job[] = [
  change,
  change,
  (context) => [...drain(context), ...waitAfterChange(context)],
  (context) => [`kubectl cordon ${context.node}`, ...change(context), ...drain(context)],
  (context) => [`kubectl cordon ${context.node}`, ...restart(context), ...waitAfterChange(context), ...drain(context)],
  (context) => [
    `kubectl cordon ${context.node}`,
    scale(context, context.app.replicas + 1),
    ...waitAfterChange(context),
    ...drain(context),
    scale(context, context.app.replicas),
  ],
  (context) => [
    scale(context, context.app.replicas + context.pick([-1, 1, 2])),
    ...waitAfterChange(context),
    scale(context, context.app.replicas),
  ],
  (context) => [
    `${context.kubectl} rollout pause ${context.target}`,
    ...(context.chance(0.85) ? edit(context) : change(context)),
    `${context.kubectl} rollout resume ${context.target}`,
    ...waitAfterChange(context),
  ],
  (context) => [...change(context), `${context.kubectl} rollout undo ${context.target}`, ...waitAfterChange(context)],
  (context) => [`${context.kubectl} rollout undo ${context.target}`, ...waitAfterChange(context)],
  ({ kubectl, serial }) => [
    `${kubectl} create configmap notes --from-literal=run=r${serial} --dry-run=client -o yaml | ${kubectl} apply -f -`,
  ],
  (context) => [
    `${context.kubectl} create pdb ${context.app.name} --selector=app=${context.app.name} --min-available=1 --dry-run=client -o yaml | ${context.kubectl} apply -f -`,
    ...drain(context),
  ],
  (context) => [
    `${context.kubectl} delete ${context.target} --cascade=orphan`,
    ...(context.chance(0.25) ? drain(context) : []),
    `${context.kubectl} apply -f ${context.file(workloadOf(context.id, context.app))}`,
    ...waitAfterChange(context),
  ],
  (context) => {
    const { kubectl, app } = context;
    const pods = app.kind === 'StatefulSet' ? `${app.name}-0` : `-l app=${app.name}`;
    return [`${kubectl} delete pod ${pods}`, ...waitAfterChange(context)];
  },
];

export function generatePlan(seed: number) {
  const random = randomOf(seed);
  const id = `p${seed}`;
  const nodes = ['a', 'b', 'c'].map((letter) => `${id}-${letter}`);
  const apps = ['api', 'web'].slice(0, random.pick([1, 2])).map((name) => appOf(random, name));
  const files: Record<string, string> = {};
  const commands: string[] = [];
  const wanted = random.pick([3, 4, 5, 6, 7]);
  for (let serial = 1; commands.length < wanted; serial++) {
    const app = random.pick(apps);
    const written: Record<string, string> = {};
    function file(manifest: object) {
      written[`${app.name}-${serial}.json`] = JSON.stringify(manifest);
      return `${app.name}-${serial}.json`;
    }
    const target = `${app.kind.toLowerCase()}/${app.name}`;
    const job = random.pick(JOBS)({ ...random, id, app, node: random.pick(nodes), kubectl: `kubectl -n ${id}`, target, serial, file });
    if (commands.length + job.length > MAX_COMMANDS) continue;
    commands.push(...job);
    Object.assign(files, written);
  }
  return {
    id,
    nodes: nodes.map((name) => nodeOf(id, name)),
    /** Applied before `objects`, so that these workloads have a revision to return to. */
    earlier: apps.filter(() => random.chance(0.5)).map((app) => workloadOf(id, { ...app, replicas: 0 }, '0.9')),
    objects: apps.flatMap((app) => objectsOf(id, app)),
    files: { ...files, 'plan.sh': ['#!/usr/bin/env bash', 'set -euo pipefail', ...commands, ''].join('\n') },
  };
}
