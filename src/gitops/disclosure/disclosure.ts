/** What a report may show of a change, by the origin of each value. See docs/reference/gitops.md. */
import { lazy } from '../../model/memoize.js';
import type { Json } from '../../model/values.js';
import { createMaskers } from '../../source/secrets/masker.js';
import type { RenderedRepository, RepositoryChange } from '../change.js';
import type { DeployedObject } from '../delivery.js';
import { nameOf, namespaceOf } from '../../input/read/desired-object.js';
import type { Rendered, Rendering } from '../render/context.js';
import type { Tree } from '../tree.js';
import schemas from '../validation/kubernetes-schemas.json' with { type: 'json' };
import { alterUnstored } from './alter.js';
import { renderControls } from './control.js';
import { credentialsIn } from './credentials.js';
import { maskingTerms, termsIn } from './words.js';
import { textsIn } from '../desired/values.js';

export interface Disclosure {
  /** The counterpart of a changed object in the control render. */
  readonly controlOf: (object: DeployedObject) => Json | undefined;
  readonly maskText: (text: string) => string;
}

/** The archives that `helm dependency build` downloads. */
const CHART_ARCHIVE = /(?:^|\/)charts\/[^/]+\.tgz$/;

const isUnstored = (tree: Tree, file: string): boolean => tree.storedText(file) !== tree.text(file) && !CHART_ARCHIVE.test(file);

/** The files that a render has read, and the invalid manifests, whose errors may quote them. */
const readFiles = ({ tree, deployments }: RenderedRepository, { changedFiles }: RepositoryChange): Set<string> =>
  new Set([
    ...deployments.rendered,
    ...deployments.renderings.flatMap(({ context }) => context.readable),
    ...[...changedFiles].filter((file) => tree.role(file) === 'invalid'),
  ]);

/** The files whose values may reach a report, although git does not store them as they are. */
export const unstoredFiles = (side: RenderedRepository, change: RepositoryChange): string[] =>
  [...readFiles(side, change)].filter((file) => isUnstored(side.tree, file));

const outputOf = ({ objects, context }: Rendered): Set<string> =>
  textsIn([objects.map(({ value }) => value), context.charts, context.gaps.map(({ error }) => error)]);

/**
 * Runs kustomize and helm again. `hides` says what is private: the values of credentials, or also all that git does not store.
 * `wording` holds the words that a report has of its own.
 */
export function disclose(change: RepositoryChange, hides: 'credentials' | 'unstored', wording: unknown): Disclosure {
  const sides = [...new Set([change.base, change.head])];
  const vocabulary = lazy(() => {
    const stored = sides.flatMap((side) =>
      [...readFiles(side, change)].flatMap((file) => [
        file,
        (hides === 'unstored' ? side.tree.storedText(file) : side.tree.text(file)) ?? '',
      ]),
    );
    return termsIn(textsIn([stored, schemas, wording]));
  });
  const controlled = new Map<DeployedObject, Json | undefined>();
  const [privateTexts, publicTexts, errors, credentials] = [new Set<string>(), new Set<string>(), new Set<string>(), new Set<string>()];
  for (const side of sides) {
    const { tree, deployments } = side;
    const unstored = hides === 'unstored' ? unstoredFiles(side, change) : [];
    const texts = new Map<string, string>();
    const alter = (file: string): string | undefined =>
      isUnstored(tree, file)
        ? texts.getOrInsertComputed(file, () => alterUnstored(tree, file, (word) => vocabulary().has(word.toLowerCase())))
        : undefined;
    const controls = renderControls(deployments, unstored.length > 0 ? tree.withTexts(alter) : undefined);
    // A generated ConfigMap is compared with the removed one that it replaces, even if that one is not pruned.
    const changed = change.clusters.flatMap(({ base, head, changed: keys, removals }) =>
      side === change.head
        ? keys.flatMap((key) => head.get(key) ?? [])
        : [...keys, ...removals.keys()].flatMap((key) => base.get(key) ?? []),
    );
    for (const object of changed) controlled.set(object, controls.counterpart(object)?.value);
    for (const { documents, problems, source } of unstored.map((file) => tree.parsed(file)))
      textsIn(problems.length > 0 || documents.length === 0 ? source.text : documents, privateTexts);

    const deployers = new Set(changed.map(({ delivery }) => delivery.deployer));
    const mayBeQuoted = ({ deployer, context }: Rendering): boolean =>
      unstored.length > 0 || sides.length === 1 || deployers.has(deployer) || context.gaps.some(({ error }) => error);
    for (const rendering of deployments.renderings.filter(mayBeQuoted)) {
      const control = controls.of(rendering);
      if (control === rendering) continue;
      for (const value of rendering.context.received.flatMap(credentialsIn)) credentials.add(value);
      if (unstored.length === 0 && control.objects.length < rendering.objects.length) continue;
      const agreed = outputOf(control);
      for (const text of outputOf(rendering)) (agreed.has(text) ? publicTexts : privateTexts).add(text);
      for (const { error } of rendering.context.gaps) if (error && !agreed.has(error)) errors.add(error);
    }
  }
  const agreedTerms = lazy(() => termsIn(publicTexts));
  const maskTerms = maskingTerms(privateTexts, [...errors], (term) => agreedTerms().has(term) || vocabulary().has(term));
  const names = lazy(
    () => new Set(change.clusters.flatMap(({ head }) => [...head.values()].flatMap((one) => [nameOf(one), namespaceOf(one)]))),
  );
  const { mask: maskCredentials } = createMaskers(
    [...credentials].map((value) => ({ value })),
    (value) => names().has(value),
  );
  return { controlOf: (object) => controlled.get(object), maskText: (text) => maskCredentials(maskTerms(text)) };
}
