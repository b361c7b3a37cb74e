/** Finds the commands that delete or overwrite a file on which a later command or a rollback depends. */
import type { Finding } from '../../../model/finding.js';
import { describeRisks, type Footprint } from '../../../model/footprint.js';
import type { Pair } from '../../../model/plan.js';
import { identified } from '../../../model/wording.js';
import { matchesPath } from '../../../source/paths.js';
import { hasUnknown } from '../../../source/shell.js';
import { unusedInput } from '../../read/explain/problem.js';
import type { PlanSource } from '../../runbooks/content/work-content.js';
import { judgeFootprint } from '../../runbooks/footprints/judge.js';
import { IN_MANIFESTS } from '../../runbooks/footprints/node-paths.js';
import { allFileUsesOf, type FileUse, fileUsesOf, locate } from './file-uses.js';
import { lostBackups } from './lost-backups.js';
import { restoredFileProblems } from './restored-files.js';

/** A path as a command names it, and as `locate` gives it. */
interface Touched {
  readonly by: FileUse;
  readonly path: string;
  readonly located: string;
}

const withoutContents = (located: string): string => located.replace(/\/?\*\*$/, '');

/** Only the most recent deletions are followed, so that the work stays linear. */
const MAX_DELETIONS = 100;

/** By deleting call, the paths that are read before anything has written them again. */
function missedPaths(uses: readonly FileUse[]): Map<FileUse, string> {
  const missed = new Map<FileUse, string>();
  let gone: Touched[] = [];
  for (const use of uses) {
    const { reads = [], writes = [], deletes = [] } = use.footprint;
    const needed = reads.filter((path) => !use.redirected?.has(path)).map((path) => locate(path, use));
    for (const { by, path, located } of gone) if (needed.some((file) => matchesPath(file, located))) missed.set(by, path);
    const created = writes.map((path) => withoutContents(locate(path, use)));
    gone = gone.filter(({ located }) => !created.some((file) => matchesPath(file, located) || located.startsWith(file)));
    // The tests of find may spare the file, and an unknown name may be that of another.
    const certain = deletes.filter((path) => !path.includes('**') && !hasUnknown(path.replace(/^\uFDD0HOME\uFDD1/, '')));
    gone = [...gone, ...certain.map((path) => ({ by: use, path, located: locate(path, use) }))].slice(-MAX_DELETIONS);
  }
  return missed;
}

const overlap = (a: string, b: string): boolean => matchesPath(a, withoutContents(b)) || matchesPath(b, withoutContents(a));

/** By writing call, the paths that hold a static Pod's manifest between its move away and its move back. */
function overwrittenManifests(uses: readonly FileUse[]): Map<FileUse, string> {
  const overwritten = new Map<FileUse, string>();
  let setAside: string[] = [];
  let changed: Touched[] = [];
  for (const use of uses) {
    const { writes = [], deletes = [], keepsContent } = use.footprint;
    const sources = deletes.map((path) => locate(path, use));
    const written = writes.map((path) => ({ by: use, path, located: locate(path, use) }));
    const isMoved = (file: string): boolean => sources.some((source) => overlap(source, file));
    if (deletes.some((path) => IN_MANIFESTS.test(path))) setAside.push(...written.map(({ located }) => located));
    else if (writes.some((path) => IN_MANIFESTS.test(path))) {
      for (const { by, path, located } of changed) if (isMoved(located)) overwritten.set(by, path);
      changed = changed.filter(({ located }) => !isMoved(located));
      setAside = setAside.filter((file) => !isMoved(file));
    } else if (!use.isEdit && !keepsContent)
      changed.push(...written.filter(({ located }) => setAside.some((file) => overlap(located, file))));
  }
  return overwritten;
}

/** `why` is a clause about the file. */
interface Need {
  readonly access: 'deletes' | 'writes';
  readonly why: string;
  readonly advice: string;
}

const OWN_BACKUP = {
  why: 'may be the only copy of a backup that the plan has taken',
  advice: 'keep that backup, or copy it elsewhere first',
};
const DELETED: Need = { access: 'deletes', why: 'a later command reads', advice: 'delete the file after its last use' };
const OVERWRITTEN: Need = {
  access: 'writes',
  why: 'a later command moves back as the manifest of a static Pod',
  advice: 'write to another folder',
};

export function neededFileProblems(pair: Pair, source: PlanSource | undefined): Finding[] {
  const invocations = source?.invocations ?? [];
  const { plan, inventory } = pair;
  const uses = fileUsesOf(pair, invocations);
  const usesWithModules = allFileUsesOf(pair, invocations);
  const findings = new Map<string, Finding>();

  function report({ place, host }: FileUse, path: string, { access, why, advice }: Need): void {
    const footprint: Footprint = { [access]: [path] };
    const risks = judgeFootprint(footprint, { inventory, hosts: host ? [host] : undefined, neededLater: [path] });
    // Any other risk is reported with its step.
    if (risks[0]?.kind !== 'needed-later') return;
    const message = identified(`this command ${describeRisks(risks)}, which ${why}`, 'footprint/needed-later');
    const finding = unusedInput('input/plan', place, message, advice, { doubt: {}, remediation: advice });
    findings.set(place.file + place.pointer, { ...finding, plan: plan.name, cluster: inventory.name });
  }

  for (const [use, { path, access }] of lostBackups(usesWithModules)) report(use, path, { ...OWN_BACKUP, access });
  for (const [use, path] of missedPaths(uses)) report(use, path, DELETED);
  for (const [use, path] of overwrittenManifests(uses)) report(use, path, OVERWRITTEN);
  const prose = plan.isProse ? source?.parsed.source.text : undefined;
  return [...findings.values(), ...restoredFileProblems({ ...pair, prose }, usesWithModules)];
}
