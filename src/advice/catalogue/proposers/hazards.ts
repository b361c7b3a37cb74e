/** Edits for the findings of rules that predict no outage. */
import { parseVersion, supportedKubeletSkew } from '../../../kubernetes/versions.js';
import { type ActionStep, actionsOf, type Step } from '../../../model/plan.js';
import { insertedStep, type MitigationCandidate, type MitigationContext, propose, type Proposer, rewriteSteps } from '../mitigation.js';
import { DISRUPTIVE, isBlamed, withGates } from '../recovery.js';

type Remedy = (
  context: MitigationContext,
) => (Pick<MitigationCandidate, 'change' | 'cost'> & { readonly steps: readonly Step[] }) | undefined;

const upgradesNodeAgent = ({ action, component }: ActionStep): boolean =>
  action === 'upgrade' && (component === 'kubelet' || component === 'kube-proxy');
const upgradesServer = ({ action, component }: ActionStep): boolean =>
  action === 'upgrade' && (component === 'control-plane' || component === 'kube-apiserver');

const controlPlaneFirst: Remedy = ({ plan: { steps } }) => {
  const early = steps.findIndex((step) => actionsOf([step]).some(upgradesNodeAgent));
  const late = steps.slice(early + 1);
  const end = late.findLastIndex((step) => actionsOf([step]).some(upgradesServer));
  if (early < 0 || end < 0) return undefined;
  // A backup stays ahead of the upgrade that it protects.
  const moved = late.slice(0, end + 1).filter((step) => actionsOf([step]).some((one) => upgradesServer(one) || one.action === 'backup'));
  return {
    change: `upgrade the control plane before ${steps[early]!.id}`,
    steps: [...steps.slice(0, early), ...moved, ...steps.slice(early).filter((step) => !moved.includes(step))],
  };
};

function drained(step: ActionStep): Step[] {
  const { nodes, batch = 1, maxUnavailable: _, ...inner } = step;
  const steps = [
    insertedStep(step, { id: `drain-before-${step.id}`, action: 'drain', flags: { ignoreDaemonsets: true } }),
    inner,
    insertedStep(step, { id: `uncordon-after-${step.id}`, action: 'uncordon' }),
  ];
  return nodes ? [{ kind: 'each', id: `drained-${step.id}`, at: step.at, gates: ['node-ready'], nodes, batch, steps }] : steps;
}

const drainBeforeUpgrade: Remedy = (context) => ({
  change: 'drain each node before its kubelet is upgraded',
  steps: rewriteSteps(context.plan.steps, (step) =>
    step.action === 'upgrade' && step.component === 'kubelet' && isBlamed(context, step) ? drained(step) : [step],
  ),
});

const backUpFirst: Remedy = ({ plan: { steps } }) => {
  const index = steps.findIndex((step) => actionsOf([step]).some(({ action }) => DISRUPTIVE.has(action)));
  const first = steps[index];
  return (
    first && {
      change: `back up etcd before ${first.id}`,
      steps: steps.toSpliced(index, 0, insertedStep(first, { id: 'back-up-etcd', action: 'backup' })),
    }
  );
};

const everyMinor: Remedy = ({ plan, inventory }) => {
  let running = parseVersion(inventory.kubernetesVersion ?? '');
  const steps = plan.steps.flatMap((step): Step[] => {
    const target = parseVersion(actionsOf([step]).find(upgradesServer)?.to ?? '');
    if (!running || !target) return [step];
    const { major, minor } = running;
    const skew = supportedKubeletSkew(running);
    running = target;
    // Beyond this, the kubelets would have to be upgraded in between.
    if (target.minor - minor > skew) return [step];
    // A command or a loop would have to be copied as text.
    if (step.kind !== 'action' || step.unwritten || step.at.fields?.['to'] === 'command') return [step];
    const skipped = Array.from({ length: Math.max(0, target.minor - minor - 1) }, (_, index) => `v${major}.${minor + index + 1}`);
    return [...skipped.map((to) => withGates({ ...step, id: `upgrade-to-${to}`, to }, ['apiserver-ready'])), step];
  });
  return { change: 'upgrade the control plane one minor version at a time', cost: 'use the latest patch release of each', steps };
};

const REMEDIES: Readonly<Record<string, Remedy>> = {
  'kubelet/newer-than-apiserver': controlPlaneFirst,
  'upgrade/kubelet-in-place': drainBeforeUpgrade,
  'etcd/no-snapshot': backUpFirst,
  'control-plane/skipped-minor': everyMinor,
};

export const hazardRemedies: Proposer = (context) =>
  [...new Set(context.hazards?.map(({ rule }) => rule))].flatMap((rule) => {
    const remedy = REMEDIES[rule]?.(context);
    if (!remedy) return [];
    const { steps, ...text } = remedy;
    return propose(context, { ...text, kind: 'step', plan: { ...context.plan, steps } });
  });
