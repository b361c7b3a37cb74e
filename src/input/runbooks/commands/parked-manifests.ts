/** Where `mv` puts the static Pod manifests that it takes away, and which of them a later `mv` brings back. */
import { CONTROLLERS } from '../../../kubernetes/platforms/components.js';
import type { Call } from '../../../model/effects.js';
import { changedPaths } from '../../../model/footprint.js';
import { matchesGlob } from '../../../source/glob.js';
import { baseName, resolve } from '../../../source/paths.js';
import { simpleCommands } from '../../../source/shell.js';
import { asPattern, mayOverlap } from '../footprints/paths.js';
import { parseArguments } from './flags.js';
import { unwrapLocally } from './programs.js';

/** In the order in which they start. */
export const STATIC_PODS: readonly string[] = ['etcd', ...CONTROLLERS, 'kube-apiserver'];

export interface ParkedManifest {
  readonly component: string;
  /** It has one of these paths, depending on whether the target of the move was a folder. */
  readonly paths: readonly string[];
  /** The new path of the manifests folder, if that was moved and has not been created again. */
  readonly folder?: string | undefined;
  /** A later call may have changed or removed it. */
  readonly isChanged?: boolean;
}

const MANIFESTS = '/etc/kubernetes/manifests';

const normalized = (path: string): string => resolve('', path);

/** `folders` are those that the plan has created. Empty for a call that deletes its manifests. */
export function parkedBy({ effect, footprint }: Call, folders: readonly string[] = []): ParkedManifest[] {
  const [source] = footprint?.reads ?? [];
  const [written] = footprint?.writes ?? [];
  if (effect.kind !== 'manifests' || effect.operation !== 'stop' || source === undefined || written === undefined) return [];
  const target = normalized(written);
  const { component } = effect;
  if (component !== undefined) return [{ component, paths: [target, `${target}/${baseName(source)}`] }];
  const isWholeFolder = normalized(source) === MANIFESTS;
  const movedFolder = folders.includes(target) ? `${target}/manifests` : target;
  const folder = isWholeFolder ? movedFolder : target.replace(/\/\*[^/]*$/, '');
  return STATIC_PODS.map((name) => ({ component: name, paths: [`${folder}/${name}.yaml`], ...(isWholeFolder && { folder }) }));
}

/** The parked manifests that a call puts where the kubelet reads them. */
export function returnedBy({ effect, footprint }: Call, parked: readonly ParkedManifest[]): ParkedManifest[] {
  const [source] = footprint?.reads ?? [];
  if (effect.kind !== 'manifests' || effect.operation !== 'start' || source === undefined) return [];
  const pattern = normalized(source);
  return parked.filter(({ component, paths, folder }) => {
    if (component !== (effect.component ?? component)) return false;
    if (folder !== undefined) return pattern === folder;
    return paths.some((path) => matchesGlob(path, pattern, 'go'));
  });
}

/** The folders that a command creates with mkdir. */
export function foldersCreatedBy(command: string): string[] {
  const calls = command.includes('mkdir') ? simpleCommands(command).map((one) => unwrapLocally(one) ?? one) : [];
  return calls.flatMap(({ words: [program, ...args] }) =>
    program === 'mkdir' ? parseArguments(args, 'm|mode= *').operands.map(normalized) : [],
  );
}

/** Once the manifests folder exists again, mv puts a folder into it, where the kubelet does not look. */
export const afterCreating = (manifest: ParkedManifest, folders: readonly string[]): ParkedManifest =>
  folders.includes(MANIFESTS) ? { ...manifest, folder: undefined } : manifest;

/** A relative path is compared as if it started at the root. */
const rooted = (path: string): string => `/${asPattern(path)}`.replace('//', '/');

/** A parked manifest after a call that moves no manifest. An edit is judged by itself. */
export function afterCall(manifest: ParkedManifest, { footprint, edit }: Call): ParkedManifest {
  const changed = footprint ? changedPaths(footprint) : [];
  if (edit || footprint?.keepsContent) return manifest;
  const isChanged = changed.some((pattern) => manifest.paths.some((path) => mayOverlap(rooted(pattern), rooted(path))));
  return isChanged ? { ...manifest, isChanged } : manifest;
}
