/** Hooks as Argo CD reads them: `Types` and `DeletePolicies` in argoproj/argo-cd `gitops-engine/pkg/sync/hook`. */
import { type Json, recordAt } from '../model/values.js';
import type { DeployedObject } from './delivery.js';

const annotationsOf = (value: Json, name: string): string[] =>
  ['argocd.argoproj.io', 'helm.sh'].map((prefix) => String(recordAt(value, 'metadata.annotations')[`${prefix}/${name}`] ?? ''));

/** Whether Argo CD creates the object as a hook of each sync. Its own annotation has precedence over Helm's. */
export function isSyncHook(value: Json): boolean {
  const [own, helm] = annotationsOf(value, 'hook');
  return own ? /Sync\b/.test(own) : /(?:pre|post)-(?:install|upgrade)/.test(helm!);
}

/** Whether the object is a hook that a successful sync does not apply: `Skip`, `SyncFail`, a test, or a hook of a deletion. */
export const isIdleHook = (value: Json): boolean =>
  !isSyncHook(value) && annotationsOf(value, 'hook').some((types) => types !== '' && types !== 'crd-install');

/** Whether the hook is deleted when its sync has succeeded. By default, a hook stays until the next sync creates it again. */
const isTransientHook = (value: Json): boolean =>
  isSyncHook(value) && /hook-?succeeded/i.test(annotationsOf(value, 'hook-delete-policy').join());

/** Whether an Application deploys the object as a hook that is gone after each sync. */
export const isGoneAfterSync = ({ value, delivery }: DeployedObject): boolean =>
  delivery.deployer.kind === 'Application' && isTransientHook(value);
