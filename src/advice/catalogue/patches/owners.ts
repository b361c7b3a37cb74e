/** The tools that deploy an object, and would therefore undo a live patch. */
import { nameOfEntity } from '../../../kubernetes/dependencies/entity.js';
import { qualifiedName } from '../../../model/resource.js';
import { child, quietCursor } from '../../../model/cursor.js';
import { ownerReferences } from '../../../read/kubectl/references/owners.js';
import type { InputObject } from './objects.js';

const TOOLS: ReadonlyMap<string, string> = new Map([
  ['Kustomization.kustomize.toolkit.fluxcd.io', 'Flux Kustomization'],
  ['HelmRelease.helm.toolkit.fluxcd.io', 'Flux HelmRelease'],
  ['Application.argoproj.io', 'Argo CD Application'],
  ['Release', 'Helm release'],
  ['Addon', 'add-on'],
]);

/** As noun phrases. */
export const deployersOf = ({ kind, namespace, name, value }: InputObject): string[] =>
  ownerReferences(child(quietCursor(value), 'metadata')!, kind, namespace, name).flatMap(({ target }) => {
    const owner = nameOfEntity(target);
    return TOOLS.has(owner.kind) ? `${TOOLS.get(owner.kind)} ${qualifiedName(owner)}` : [];
  });

/** Whether a noun phrase of `deployersOf` stands for a chart, so that no plain manifest declares the object. */
export const isChart = (owner: string): boolean => /^(?:Helm release|Flux HelmRelease) /.test(owner);
