/** The encrypted resources of a kustomization. Nothing is decrypted, so each one hides itself, and the rest is still rendered. */
import { kindOf, objectsIn } from '../../input/read/desired-object.js';
import { linkedKindOf } from '../../kubernetes/linked-kinds.js';
import { type Json, listAt, recordAt, textsAt } from '../../model/values.js';
import type { Tree } from '../tree.js';
import { type RenderContext, startOf } from './context.js';

/** Whether an encrypted file still shows the names and keys of its Secrets, as SOPS can leave them. */
export function showsOnlySecrets(tree: Tree, file: string): boolean {
  const objects = objectsIn(tree.parsed(file));
  return objects.length > 0 && objects.every((object) => kindOf(object) === 'Secret');
}

/** SOPS leaves the kind, the name and the keys of a Secret readable, and those of a custom resource that generates Secrets. */
export function holdsManifests(tree: Tree, file: string): boolean {
  if (tree.role(file) !== 'encrypted') return ['manifest', 'invalid'].includes(tree.role(file));
  return showsOnlySecrets(tree, file) || generatesSecrets(tree, file);
}

/** An operator decrypts such a file in the cluster, so any tool can apply it as it is. */
export function generatesSecrets(tree: Tree, file: string): boolean {
  const objects = tree.role(file) === 'encrypted' ? objectsIn(tree.parsed(file)) : [];
  return objects.length > 0 && objects.every(({ value }) => linkedKindOf(value)?.secrets !== undefined);
}

/** Whether a file is encrypted with its kinds and names, as by git-crypt. */
export function isUnreadable(tree: Tree, file: string): boolean {
  if (tree.kind(file) !== 'file') return false;
  // Only its role needs the file to be parsed.
  if (tree.onlyDeclaresObjects(file) || tree.role(file) !== 'encrypted') return false;
  const objects = objectsIn(tree.parsed(file));
  return objects.length === 0 || objects.some((object) => kindOf(object).startsWith('ENC['));
}

/** Leaves out what `user` takes from encrypted files. */
export function skipEncrypted({ tree, used, gaps }: RenderContext, user: string, files: readonly string[], settings?: unknown): [] {
  for (const file of files) used.add(file);
  const content = [settings, files.map((file) => tree.text(file))];
  gaps.push({
    place: startOf(user),
    kind: 'skipped',
    reason: 'encrypted resources are not read',
    isEncrypted: true,
    content,
    inputs: files,
  });
  return [];
}

/** KSOPS emits its `files` decrypted, and a Secret for each entry of `secretFrom` (viaduct-ai/kustomize-sops `ksops.go`). */
export const isDecryptingGenerator = ({ apiVersion, kind }: Json): boolean => apiVersion === 'viaduct.ai/v1' && kind === 'ksops';

/** Each entry of `secretFrom`, with the files that it reads. A file may follow its key and `=`. */
export const generatedSecrets = (generator: Json): { readonly entry: unknown; readonly files: readonly string[] }[] =>
  listAt(generator, 'secretFrom').map((entry) => ({
    entry,
    files: ['files', 'binaryFiles', 'envs'].flatMap((key) => textsAt(entry, key)).map((source) => source.replace(/^[^=]*=/, '')),
  }));

/** kustomize lets the output of a generator merge with or replace another object, which a plain resource cannot do. */
export const extendsOtherObjects = (tree: Tree, file: string): boolean =>
  objectsIn(tree.parsed(file)).some(({ value }) => 'kustomize.config.k8s.io/behavior' in recordAt(value, 'metadata.annotations'));
