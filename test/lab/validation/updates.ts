/** Updates of existing objects to manifests that are valid as new objects. The API server refuses only those of immutable fields. */
import { type Case, MANIFESTS, NEVER_STORED } from './cases.js';
import { fieldEdits } from './field-edits.js';
import type { Apply } from './server.js';

const named = (manifest, name: string) => ({ ...manifest, metadata: { ...manifest.metadata, name } });

/** A Job, a suspended Job and a Pod with the pod template of a workload. */
function withTemplateOf({ spec: workload }): object[] {
  const template = (workload?.jobTemplate?.spec ?? workload)?.template;
  if (!template) return [];
  const metadata = { namespace: 'plain' };
  const spec = { ...template.spec, restartPolicy: 'Never' };
  const job = (fields: object) => ({ apiVersion: 'batch/v1', kind: 'Job', metadata, spec: { ...fields, template: { ...template, spec } } });
  return [job({}), job({ suspend: true }), { apiVersion: 'v1', kind: 'Pod', metadata, spec }];
}

/** The pod templates of the other workloads are mutable. */
const isMutable = (kind: string, title: string) => kind !== 'Job' && /^\/spec\/(?:t|jobT)emplate\//.test(title);

/** Manifests that the server refuses as they are give no case. */
export async function updateCases(apply: Apply, manifests = MANIFESTS): Promise<Case[]> {
  const objects = [...manifests.filter(({ kind }) => !NEVER_STORED.test(kind)), ...manifests.flatMap(withTemplateOf)];
  const cases: Case[] = [];
  for (const [index, object] of objects.entries()) {
    const base = named(object, `stored-${index}`);
    const { stored } = await apply(base, { dryRun: false });
    if (!stored) continue;
    for (const { title, value } of fieldEdits(base, stored)) {
      const name = `update-${cases.length}`;
      if (isMutable(base.kind, title) || (await apply(named(value, name), { dryRun: true })).verdict !== 'accepted') continue;
      const reply = await apply(value, { dryRun: true });
      cases.push({ title: `${base.kind}: ${title}`, base: named(base, name), head: named(value, name), reply });
    }
  }
  return cases;
}
