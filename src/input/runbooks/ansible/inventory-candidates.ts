/** Finds the files that may be Ansible inventories, and ranks them by the nodes of the cluster that they list. */
import { unlessRefused } from '../context.js';
import { type FileSpan, type RunbookContext } from '../runbook.js';
import { joinPath, merge, openDocuments } from './documents.js';
import { readInventoryFile } from './inventory-files.js';
import { HostInventory } from './inventory.js';
import { nodeByAlias } from './node-names.js';
import { dirName } from '../../../source/paths.js';

export const EXAMPLE = /example|sample|template|\.(?:dist|tpl|tmpl|tftpl|j2)$/i;
const INVENTORY_FOLDER = /^(?:inventor(?:y|ies)[\w.-]*|hosts|env|envs|environments?)\/$/;
const INVENTORY_FILE = /(?:inventory|hosts)(?:\.(?:ini|ya?ml))?$/;
const NOT_SEARCHED = /^\.|^(?:roles|tasks|templates|files|tests?|molecule|node_modules|\w+_vars)\/$/;
const MAX_CANDIDATES = 50;

/** `inventory.yaml` is also a common name for a ClusterInventory. */
export function filesOf(path: string, { files }: RunbookContext): string[] {
  const names = files.list(path).filter((name) => /^[^./~]+$|^[^.].*\.(?:ini|ya?ml|json)$/.test(name));
  const paths = files.read(path) === undefined ? names.map((name) => joinPath(path, name)) : [path];
  return paths.filter((file) => !/^(?:apiVersion:|- )/m.test(files.read(file) ?? '- '));
}

export function load(sources: readonly (readonly string[])[], context: RunbookContext): HostInventory {
  const inventory = new HostInventory();
  for (const files of sources) {
    for (const file of files) readInventoryFile(inventory, file, context.files.read(file)!, context);
    if (files[0]) inventory.folders.push(dirName(files[0]));
  }
  inventory.reconcile();
  return inventory;
}

/** Files that may be inventories, nearest first. */
function candidatesIn(folder: string, depth: number, context: RunbookContext): string[] {
  return context.files.list(folder).flatMap((name) => {
    const path = joinPath(folder, name);
    if (depth === 0 && name.endsWith('/') && !INVENTORY_FOLDER.test(name) && !NOT_SEARCHED.test(name))
      return context.files.list(path).flatMap((entry) => (INVENTORY_FILE.test(entry) ? filesOf(joinPath(path, entry), context) : []));
    if (name.endsWith('/'))
      return (depth === 0 ? INVENTORY_FOLDER.test(name) : depth < 3 && !name.endsWith('_vars/'))
        ? candidatesIn(path, depth + 1, context)
        : [];
    const isNamedSo = depth > 0 || /inventory|hosts|\.ini$|^(?:prod|production|staging)$/i.test(name);
    return isNamedSo && !/^\.|\.(?:md|txt|sh|py|tf|cfg|bak)$/.test(name) ? filesOf(path, context) : [];
  });
}

export interface Candidate {
  readonly file: string;
  readonly inventory: HostInventory;
  /** How many of its hosts are nodes of the cluster. */
  readonly nodes: number;
}

export function countNodes(inventory: HostInventory, at: FileSpan, context: RunbookContext): number {
  const { variables } = openDocuments({ ...context, report: () => {} }, at);
  return [...inventory.hosts].filter(([host, written]) => {
    const layers = [written, ...inventory.folders.map((folder) => variables(joinPath(folder, `host_vars/${host}`)))];
    return nodeByAlias(context.inventory, host, merge(layers)) !== undefined;
  }).length;
}

export const search = (folders: readonly string[], at: FileSpan, context: RunbookContext): Candidate[] =>
  rank([...new Set(folders.flatMap((folder) => candidatesIn(folder, 0, context)))].slice(0, MAX_CANDIDATES), at, context);

/** The best match first. */
export function rank(files: readonly string[], at: FileSpan, context: RunbookContext): Candidate[] {
  const candidates = files.flatMap((file) => {
    const inventory = unlessRefused(() => load([[file]], context));
    return (inventory && unlessRefused(() => ({ file, inventory, nodes: countNodes(inventory, at, context) }))) ?? [];
  });
  return candidates.sort((a, b) => b.nodes - a.nodes || Number(EXAMPLE.test(a.file)) - Number(EXAMPLE.test(b.file)));
}
