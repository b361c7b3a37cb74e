/** The steps that act on Node objects and workloads. They are the same on every platform. */
import { milliseconds } from '../../model/duration.js';
import type { ActionStep } from '../../model/plan.js';
import type { Site, SiteWorkload } from '../../model/site.js';
import { manualStep, type Command, NODE, OLD_BOOT_IDS, timeoutFlag, timeoutOf } from '../platforms/command.js';
import { NODE_BOOT_ID } from './node-commands.js';
import { shellWord, kubectlIn } from '../../model/shell-words.js';

/** The flags of a drain step, as kubectl takes them. */
export const drainFlags = (flags: ActionStep['flags'] = {}): string[] =>
  Object.entries(flags).map(([name, value]) =>
    shellWord(`--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}${value === true ? '' : `=${String(value)}`}`),
  );

/** A Node stays Ready for a while after its host has gone down, so it must not have the boot ID from before a reboot either. */
const UNCORDON_IF_READY: Command = {
  title: `Uncordon ${NODE} if it is Ready`,
  helper: 'uncordon_if_ready',
  text: [
    `if kubectl wait --for=condition=Ready node/${NODE} --timeout=10s && current_id=$(${NODE_BOOT_ID}) &&`,
    `  case " ${OLD_BOOT_IDS} " in *" \${current_id:-none} "*) false ;; esac && kubectl uncordon ${NODE}; then :;`,
    `else printf '%s is left cordoned. When it is Ready, run: kubectl uncordon %s\\n' ${NODE} ${NODE} >&2; false; fi`,
  ].join('\n'),
};

const UNCORDON: Command = {
  title: `Uncordon ${NODE}`,
  text: `kubectl uncordon ${NODE}`,
  releases: 'cordon',
  unattended: UNCORDON_IF_READY,
};

export const uncordon = (): Command[] => [UNCORDON];

export const cordon = (_step: ActionStep, site: Site, node: string): Command[] => [
  { title: `Cordon ${NODE}`, text: `kubectl cordon ${NODE}`, ...(!site.cordoned.includes(node) && { undo: UNCORDON, holds: 'cordon' }) },
];

export function drain(step: ActionStep, site: Site, node: string): Command[] {
  const { timeout, ...flags } = step.flags ?? (site.drainFlags as NonNullable<ActionStep['flags']>);
  // Zero means no limit.
  const limit = typeof timeout === 'string' && milliseconds(timeout) ? drainFlags({ timeout }) : [timeoutFlag(step)];
  const text = ['kubectl drain', NODE, ...drainFlags(flags), ...limit].join(' ');
  return [
    { ...cordon(step, site, node)[0], title: `Drain ${NODE}`, text, drains: true, ...(step.repeats && { timeout: timeoutOf(step) }) },
  ];
}

/** Labels and taints. An abort removes a taint, but the previous value of a label is not known. */
export function mark({ action, operation = '' }: ActionStep): Command[] {
  const marks = operation.startsWith('[') ? (JSON.parse(operation) as string[]) : [operation];
  const command = (one: string): Command => ({
    title: `${one.endsWith('-') ? 'Remove' : 'Set'} the ${action} ${one.replace(/-$/, '')} on ${NODE}`,
    text: `kubectl ${action} node ${NODE} ${shellWord(one)}${one.endsWith('-') ? '' : ' --overwrite'}`,
  });
  return marks.map((one) => {
    const name = `taint ${/^[^=:]*/.exec(one.replace(/-$/, ''))![0]} `;
    if (action === 'label') return command(one);
    return one.endsWith('-') ? { ...command(one), releases: name } : { ...command(one), undo: command(`${one}-`), holds: name };
  });
}

export const findWorkload = ({ workloads }: Site, name: string | undefined): SiteWorkload | undefined =>
  workloads.find(({ reference }) => reference === name);

type Rolled = Omit<SiteWorkload, 'reference'>;

export const rolloutTimeoutFlag = (step: ActionStep, minutes = 0): string => `--timeout=${Math.max(timeoutOf(step) / 60, minutes)}m`;

/** `kubectl rollout status` fails at once unless the strategy is RollingUpdate (kubectl `pkg/polymorphichelpers/rollout_status.go`). */
export function rolloutStatus(
  step: ActionStep,
  { namespace, object, isOnDelete, pod, selector, replicas, rolloutMinutes }: Rolled,
): Command {
  const title = `Wait until ${object} is ready`;
  if (!isOnDelete)
    return { title, text: `${kubectlIn(namespace)} rollout status ${shellWord(object)} ${rolloutTimeoutFlag(step, rolloutMinutes)}` };
  const count = step.replicas ?? replicas;
  const isStatefulSet = object.startsWith('statefulset/');
  // Only a StatefulSet gives the replacement the same name.
  const names = pod === undefined ? Array.from({ length: count ?? 0 }, (_, index) => `${object.split('/')[1]}-${index}`) : [pod];
  const pods =
    isStatefulSet && names.length > 0
      ? names.map((name) => shellWord(`pod/${name}`)).join(' ')
      : selector && `pod -l ${shellWord(selector)}`;
  if (!pods) return { title, text: '', manual: true };
  return { title, text: `${kubectlIn(namespace)} wait --for=condition=Ready ${pods} --timeout=10s`, timeout: timeoutOf(step) };
}

export function rollOut(step: ActionStep, workload: Rolled): Command[] {
  const [verb, title] = step.operation === 'undo' ? ['undo', 'Roll back'] : [`restart${workload.restartFlags ?? ''}`, 'Restart'];
  const text = `${kubectlIn(workload.namespace)} rollout ${verb} ${shellWord(workload.object)}`;
  return [{ title: `${title} ${workload.object}`, text }, rolloutStatus(step, workload)];
}

export function rollout(step: ActionStep, site: Site): Command[] {
  const name = step.workload ?? step.component;
  const workload = findWorkload(site, name);
  return workload ? rollOut(step, workload) : [manualStep(step, `Restart ${name}`)];
}

/** An abort restores the replicas that were taken away, and keeps those that were added. */
export function scale(step: ActionStep, site: Site): Command[] {
  const { replicas = 0 } = step;
  const workload = findWorkload(site, step.workload);
  if (!workload) return [manualStep(step, `Scale ${step.workload} to ${replicas}`)];
  const { namespace, object, replicas: before } = workload;
  const to = (count: number): Command => ({
    title: `Scale ${object} to ${count}`,
    text: `${kubectlIn(namespace)} scale --replicas=${count} ${shellWord(object)}`,
  });
  const name = `replicas ${namespace}/${object} `;
  const change = before === undefined ? {} : { undo: to(before), ...(replicas < before ? { holds: name } : { releases: name }) };
  return [{ ...to(replicas), ...change }, ...(replicas > 0 ? [rolloutStatus(step, workload)] : [])];
}

export function deletion(step: ActionStep, { namespace, pod, selector = '' }: Omit<SiteWorkload, 'reference'>, isOnNode: boolean): string {
  const pods = pod === undefined ? `-l ${shellWord(selector)}${isOnNode ? ` --field-selector spec.nodeName=${NODE}` : ''}` : shellWord(pod);
  return `${kubectlIn(namespace)} delete pod ${pods} ${timeoutFlag(step)}`;
}

export const apply = (step: ActionStep): Command[] => [
  { title: `Apply ${step.manifest}`, text: `kubectl apply -f ${shellWord(step.manifest ?? '')}`, declares: step },
];
