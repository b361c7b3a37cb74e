/** Mutated manifests, each with the verdict of the API server. */
import { readFileSync } from 'node:fs';
import { loadAll } from 'js-yaml';
import { randomIntegers } from '../../property.js';
import { mutator } from './mutations.js';
import type { Apply, Reply } from './server.js';

const fixture = (name: string) => loadAll(readFileSync(new URL(`fixtures/${name}.yaml`, import.meta.url), 'utf8')) as object[];

export const CONTEXT = fixture('context');
export const MANIFESTS = [...fixture('workloads'), ...fixture('others')];

/** These would change the answers to other cases, so they are only tried as new objects. */
export const NEVER_STORED = /^(?:\w+WebhookConfiguration|APIService|ResourceQuota|LimitRange|CustomResourceDefinition)$/;

export interface Case {
  readonly title: string;
  /** Undefined if the change adds the object. */
  readonly base: object | undefined;
  readonly head: object;
  readonly reply: Reply;
}

function numbered(manifest, id: string) {
  const text = JSON.stringify(manifest);
  if (text.includes('CASE')) return JSON.parse(text.replaceAll('CASE', id));
  return { ...manifest, metadata: { ...manifest.metadata, name: `${manifest.metadata.name}-${id}` } };
}

/** Half of the cases update an object that exists, and the others create one. */
export async function mutatedCases(apply: Apply, seed: number, count: number, manifests = MANIFESTS): Promise<Case[]> {
  const random = randomIntegers(seed);
  const mutate = mutator(manifests, random);
  const cases: Case[] = [];
  for (let index = 0; index < count; index++) {
    const valid = numbered(manifests[random(manifests.length)], `s${seed}n${index}`);
    const { value: head, title } = mutate(valid);
    const exists = random(2) === 0 && !NEVER_STORED.test(valid.kind);
    const before = await apply(valid, { dryRun: !exists });
    if (before.verdict !== 'accepted') throw new Error(`${valid.kind} ${valid.metadata.name} is not valid: ${before.text}`);
    const reply = await apply(head, { dryRun: true });
    cases.push({ title: `${exists ? 'update' : 'create'} ${valid.kind}: ${title}`, base: exists ? valid : undefined, head, reply });
  }
  return cases;
}
