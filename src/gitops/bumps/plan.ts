/** Writes the rollouts of one cluster as a ChangePlan, and traces its findings back to the bumps. */
import type { Finding } from '../../model/finding.js';
import type { Inventory } from '../../model/inventory.js';
import type { Place } from '../../model/place.js';
import type { Rollout } from '../../input/runbooks/version-declaration.js';
import { nameOf } from '../../input/read/desired-object.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { Json } from '../../model/values.js';
import { API_VERSION } from '../../input/read/native/kind.js';
import { parseInput } from '../../input/read/parse.js';
import type { Bump } from './find.js';

const BUMP_PLAN = 'version-bump';
export const BUMP_LABEL = 'starts the rollout';

export const isAtBump = ({ evidence }: Finding): boolean => evidence[0].label === BUMP_LABEL;

/** These rules ask for steps that a version field cannot express, so they are only notes here. */
const PROCEDURE_RULES: ReadonlySet<string> = new Set(['plan/no-rollback', 'etcd/no-snapshot']);

export interface SimulatedBump {
  readonly bump: Bump;
  readonly rollout: Exclude<Rollout, { readonly notSimulated: string }>;
  readonly precedesControlPlane?: boolean | undefined;
}

export interface BumpPlan {
  readonly inputs: readonly Parsed[];
  readonly relocate: (finding: Finding) => Finding;
}

/** OS upgrades and early pools run one after another, then the control plane, then the other pools. A stage runs in parallel. */
function stagesOf(bumps: readonly SimulatedBump[]): SimulatedBump[][] {
  const early = bumps.filter(({ bump, precedesControlPlane }) => bump.scope === 'os' || precedesControlPlane);
  const pools = bumps.filter((one) => one.bump.scope === 'nodes' && !one.bump.concurrent && !early.includes(one));
  const first = bumps.filter((bump) => !early.includes(bump) && !pools.includes(bump));
  return [...early.map((bump) => [bump]), first, pools].filter(({ length }) => length > 0);
}

const generated = (file: string, document: Json): Parsed => parseInput({ file, text: JSON.stringify(document, undefined, 2) });

export function bumpPlan(bumps: readonly SimulatedBump[], inventory: Inventory): BumpPlan {
  const file = `drill:${BUMP_PLAN}@${encodeURIComponent(inventory.name)}`;
  const manifests: Parsed[] = [];
  const origins = new Map<Place, Bump>();
  const withUniqueId = uniqueIds();
  const branch = ({ bump, rollout }: SimulatedBump, pointer: string): Json => {
    origins.set({ file, pointer }, bump);
    if ('steps' in rollout) return { sequence: rollout.steps.map(withUniqueId) };
    const manifest = `${file}-${manifests.length + 1}.json`;
    manifests.push(generated(manifest, rollout.manifest));
    origins.set({ file: manifest, pointer: '' }, bump);
    return { sequence: [withUniqueId({ id: `apply-${nameOf({ value: rollout.manifest })}`, action: 'apply', manifest })] };
  };
  const stages = stagesOf(bumps);
  const steps = stages.map((stage, index) => {
    const pointer = `/0/spec/steps/${index}`;
    return stage.length === 1
      ? branch(stage[0]!, pointer)
      : { parallel: stage.map((bump, position) => branch(bump, `${pointer}/parallel/${position}`)) };
  });
  const plan = generated(file, { apiVersion: API_VERSION, kind: 'ChangePlan', metadata: { name: BUMP_PLAN }, spec: { steps } });
  const target = { inventory: [...inventory.files], cluster: inventory.name };
  return {
    inputs: [{ ...plan, ...target }, ...manifests],
    relocate(finding) {
      const isOwn = finding.plan === BUMP_PLAN && finding.cluster === inventory.name;
      const bump = originOf(finding, origins) ?? (isOwn ? stages[0]![0]!.bump : undefined);
      return bump ? atBump(finding, bump, file) : finding;
    },
  };
}

function uniqueIds(): (step: Json) => Json {
  const counts = new Map<unknown, number>();
  const rename = (step: Json): Json => {
    const count = (counts.get(step.id) ?? 0) + 1;
    counts.set(step.id, count);
    return {
      ...step,
      ...(count > 1 && { id: `${String(step.id)}.${count}` }),
      ...(Array.isArray(step.steps) && { steps: step.steps.map(rename) }),
    };
  };
  return rename;
}

function originOf({ evidence }: Finding, origins: ReadonlyMap<Place, Bump>): Bump | undefined {
  for (const { place } of evidence)
    for (const [{ file, pointer }, bump] of origins) if (place.file === file && `${place.pointer}/`.startsWith(`${pointer}/`)) return bump;
  return undefined;
}

function atBump(finding: Finding, { place, version }: Bump, generatedFile: string): Finding {
  // The provider chooses the patch release, which need not have the known bugs of the first one.
  const dependsOnPatch = finding.rule === 'upgrade/regression' && /^v?\d+\.\d+$/.test(version);
  const isNote = dependsOnPatch || PROCEDURE_RULES.has(finding.rule);
  const facts = finding.evidence.filter((evidence) => !evidence.place.file.startsWith(generatedFile));
  return { ...finding, ...(isNote && { severity: 'info' }), evidence: [{ place, label: BUMP_LABEL }, ...facts] };
}
