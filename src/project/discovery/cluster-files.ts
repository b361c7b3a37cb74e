/** Whether a file that nothing names describes the cluster of a runbook. */
import { statSync } from 'node:fs';
import { basename, dirname, relative, sep } from 'node:path';
import { hasNodes } from '../../input/load/discovered-inputs.js';
import { claimsToBeNative, isPlan, looksLikeInput, readFile } from '../../input/load/documents.js';
import type { Parsed } from '../../input/read/fragment.js';
import { isSnapshot } from '../../input/read/kubectl/snapshot.js';
import { isNative } from '../../input/read/native/kind.js';
import { isDocument } from '../../source/file-names.js';
import { bundleOf } from './bundles.js';
import { readTextFile } from './files.js';
import { isWithin } from './repository-files.js';

/** The usual names of folders with test data, examples and other people's code. */
const TEST_FOLDER =
  /^_*(?:tests|(?:unit|integration|e2e)[-_]?tests?|test[-_]?(?:data|files|cases|assets|resources)|e2e|specs?|molecule|fixtures?|mocks?|stubs?|golden|examples?|samples?|demos?|vendor|third[-_]party)_*$/i;
const TEST_FILE = /(?:^|[-_.])(?:fixtures?|mock|fake|stub|golden|expected|example|sample)(?:[-_.\d])/i;
const SNAPSHOT_NAME = /(?:^|[-_.])(?:snapshot|nodes|dump|cluster)s?\.(?:json|ya?ml|txt)$|^snapshot[-_.].*json$/i;

const foldersBelow = (plan: string, file: string): string[] => relative(dirname(plan), dirname(file)).split(sep).filter(Boolean);

/** `depth` counts the folders above it. Further down, `test` is as likely the name of a cluster, as in `clusters/test`. */
export const isTestFolder = (name: string, depth: number): boolean => TEST_FOLDER.test(name) || (depth === 0 && name === 'test');

export const isTestData = (plan: string, file: string): boolean => foldersBelow(plan, file).some(isTestFolder);

export const isOwnFormat = ({ documents }: Parsed): boolean =>
  documents.some((document) => isSnapshot(document) || isNative(document, 'ClusterInventory'));

/** A manifest of a Node has no status. */
function listsLiveNodes(one: Parsed): boolean {
  if (TEST_FILE.test(basename(one.file)) || !hasNodes(one)) return false;
  const nodes = readFile({ ...one, factsOnly: true }).fragments.flatMap((fragment) => fragment.nodes ?? []);
  return nodes.some(({ kubeletVersion }) => kubeletVersion !== undefined);
}

/** A name or address, and perhaps further columns or variables. A word that ends with a colon belongs to an error message. */
const HOST_LINE = /^(?![A-Z][a-z]+ [a-z]+ [a-z]+)(?!.*(?::(?:\s|$)|\b(?:Not)?Ready\b|^NAME\s+STATUS\b))["'[]?\w[\w@.:/=,;|*()[\]"' \t-]*$/;

/** Scripts read their hosts from such a file. */
function isHostList({ file, source: { text } }: Parsed): boolean {
  const lines = text.split('\n').map((line) =>
    line
      .replace(/(?:^|\s)#.*/s, '')
      .replace(/^\s*- /, '')
      .trim(),
  );
  // A single word may be all that is left of a document.
  const hasList = isDocument(file) ? /\.ya?ml$/i.test(file) && lines.filter(Boolean).length > 1 : text.trim() !== '';
  return hasList && lines.every((line) => line === '' || HOST_LINE.test(line));
}

/** A snapshot that is damaged or empty must not give way to an assumed cluster. */
function isDamagedSnapshot(plan: string, one: Parsed): boolean {
  const { file, source, documents } = one;
  if (looksLikeInput(one))
    return /premortem\.dev\/|ClusterInventory|"(?:\w*List|Node)"/.test(source.text) || SNAPSHOT_NAME.test(basename(file));
  if (documents.some((document) => claimsToBeNative(document) && !isPlan(document) && readFile(one).invalid)) return true;
  const isUnreadable = one.problems.length > 0 ? !source.text.includes('{{') : documents.every((document) => typeof document !== 'object');
  const isInPlace = isDocument(file) ? isWithin(dirname(file), plan) : foldersBelow(plan, file).length === 0;
  return isInPlace && SNAPSHOT_NAME.test(basename(file)) && isUnreadable && !isHostList(one);
}

export const describesCluster = (plan: string, one: Parsed): boolean =>
  isOwnFormat(one) || bundleOf(one.file) !== undefined || isDamagedSnapshot(plan, one) || listsLiveNodes(one);

const NAMES_NODES = /premortem\.dev\/|ClusterInventory|kubeletVersion|"(?:\w*List|Node)"|\bROLES\b/;
/** A larger file is left to the loader, which streams it. The project's own limit. */
const MAX_PEEKED_BYTES = 1024 * 1024;

/** A quick test, so that the search for a cluster does not parse a whole repository. */
export function mayDescribeCluster(file: string): boolean {
  if (SNAPSHOT_NAME.test(basename(file)) || bundleOf(file) || statSync(file).size > MAX_PEEKED_BYTES) return true;
  const content = readTextFile(file);
  return NAMES_NODES.test(typeof content === 'string' ? content : (content.undecodable?.text ?? ''));
}
