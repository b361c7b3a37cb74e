/** Edits for the findings of rules that predict no outage. */
import { parseVersion, supportedKubeletSkew } from '../../../kubernetes/versions.js';
import { type ActionStep, actionsOf, type Step } from '../../../model/plan.js';
import { insertedStep, type MitigationCandidate, type MitigationContext, propose, type Proposer } from '../mitigation.js';
import { DISRUPTIVE, withGates } from '../recovery.js';

type Remedy = (
  context: MitigationContext,
) => (Pick<MitigationCandidate, 'change' | 'cost'> & { readonly steps: readonly Step[] }) | undefined;

const upgradesServer = ({ action, component }: ActionStep): boolean =>
  action === 'upgrade' && (component === 'control-plane' || component === 'kube-apiserver');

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
