/** The mistakes in changed files that no deployment reads. */
import { posix } from 'node:path';
import type { Finding } from '../model/finding.js';
import { identified } from '../model/wording.js';
import { problem } from '../input/read/explain/problem.js';
import type { RepositoryChange } from './change.js';
import { startOf } from './render/context.js';
import { isKustomization } from './tree.js';
import { undeployedFiles } from './unread-files.js';

function syntaxErrors({ base, head }: RepositoryChange, file: string): readonly Finding[] {
  const isManifest = head.tree.role(file) === 'invalid' || (isKustomization(file) && /^\s*[^\s#-]/m.test(head.tree.text(file) ?? ''));
  const wasBroken = base.tree.kind(file) === 'file' && isManifest && base.tree.parsed(file).problems.length > 0;
  return isManifest && !wasBroken ? head.tree.parsed(file).problems : [];
}

function notListed({ base, head }: RepositoryChange, file: string): Finding[] {
  const kustomization = head.tree.kustomizationIn(posix.dirname(file));
  const isNew = base.tree.kind(file) === 'missing' && head.tree.role(file) === 'manifest';
  if (!isNew || kustomization === undefined || !head.deployments.used.has(kustomization)) return [];
  // A comment may have switched the file off, and a build that fails has not read all that it lists.
  if (
    head.tree
      .text(kustomization)!
      .split(/[\s"',[\]=/#]+/)
      .includes(posix.basename(file))
  )
    return [];
  const message = identified(`${file} is not deployed, because ${kustomization} does not list it`, 'manifest/not-listed', file);
  return [problem('manifest/not-listed', startOf(file), message, 'not deployed', 'warning')];
}

export const undeployedFindings = (change: RepositoryChange): Finding[] =>
  undeployedFiles(change).flatMap((file) => [...syntaxErrors(change, file), ...notListed(change, file)]);
