/** Patches that make Cluster API replace machines (https://cluster-api.sigs.k8s.io/tasks/updating-machine-templates). */
import type { Arguments } from '../../../input/runbooks/commands/flags.js';
import { described, type Reading } from '../../../input/runbooks/commands/program.js';
import { rolloutOf, upgrade } from '../../../input/runbooks/commands/programs/node-pools.js';
import type { KubectlPart } from '../../../input/runbooks/subject-parts.js';

const CONTROL_PLANE = /^(?:kcp|\w+controlplanes?)\b/i;
const DEPLOYMENT = /^(?:md|machinedeployments?)\b/i;
const VERSION =
  /^\{spec:(?:\{template:\{spec:)?\{version:([^,{}]+)\}+$|^\[\{op:replace,path:\/spec\/(?:template\/spec\/)?version,value:([^,{}]+)\}\]$/;

/** `body` is the patch without quotes and spaces. The workers of a MachineDeployment are unknown, so all workers are assumed. */
function patchedMachines(body: string, { operands: [kind = ''] }: Arguments): Reading | undefined {
  const isControlPlane = CONTROL_PLANE.test(kind);
  const isCluster = /^(?:cl|clusters?)\b/i.test(kind) && body.includes('topology');
  if (!(isControlPlane || isCluster || DEPLOYMENT.test(kind)) || !/version|infrastructureRef|rollout/i.test(body)) return undefined;
  const version = VERSION.exec(body)?.slice(1).join('');
  if (version === undefined) return described('makes Cluster API replace machines', true);
  const rollout = rolloutOf('cluster-api', {});
  return isControlPlane
    ? upgrade('kubernetes', version, { role: 'control-plane', rollout })
    : upgrade('kubelet', version, { role: 'worker', rollout });
}

const pausesRemediation = (kind: string, sets: (field: RegExp) => boolean): boolean =>
  /^(?:cl|clusters?|mhc|machine\w*)\b/i.test(kind) && sets(/(?:paused|skip-remediation)(?:,value)?:(?!false|null)/);

export const kubectl: KubectlPart = { patch: patchedMachines, pausesRemediation };
