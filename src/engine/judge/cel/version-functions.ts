/** The functions of the rule language that read the version tables. */
import type { Inventory } from '../../../model/inventory.js';
import { DEFECT_IDENTITIES, OTHER_RELEASED_DEFECTS, UNLISTED_RELEASED_DEFECTS } from '../../../model/released-identities.js';
import { identified } from '../../../model/wording.js';
import { compareMinors, defectStatus, dependsOnPatch, parseVersion, type Version } from '../../../kubernetes/versions.js';
import { defectsOf, type Fix, FIXES } from '../../../kubernetes/versions/defects.js';
import { featureOf } from '../../../kubernetes/versions/features.js';
import { lockedGates, removedGates, unmetGates } from '../../../kubernetes/versions/gates.js';
import { isBeyondTables, lastReadBefore, notesUpTo, type Program } from '../../../kubernetes/versions/releases.js';
import {
  type Removal,
  removedAdmissionPlugins,
  removedApis,
  removedAsOf,
  removedFlags,
  removedVolumeTypes,
} from '../../../kubernetes/versions/removals.js';
import { type VersionTables, versionTablesOf } from '../../../kubernetes/versions/tables.js';
import { beyondTable, invalid, partlyCovered, patchNotSpecified } from '../unusable.js';
import type { Callable, CallContext } from './functions.js';
import { evaluationError, print, type Unknown, unusableFact, type Value } from './value.js';

const text = (value: Value | undefined): string => value as string;
const texts = (value: Value | undefined): readonly string[] => value as readonly string[];
const tablesOf = ({ inventory }: CallContext): VersionTables => versionTablesOf(inventory ?? {});

type Search = (target: Version, tables: VersionTables, among: readonly string[]) => readonly string[];

/** What a search finds among some names. An empty result is unknown if the tables may lack the changes of the version. */
function search(context: CallContext, program: Program, version: string, among: readonly string[], find: Search): Value | Unknown {
  const target = parseVersion(version);
  if (!target) return invalid('version', version);
  const tables = tablesOf(context);
  const found = find(target, tables, among);
  if (found.length > 0 || among.length === 0) return found;
  if (isBeyondTables(tables, program, version)) return beyondTable(tables, program, version);
  return notesUpTo(tables, program, version) === undefined ? found : partlyCovered(tables, program, version);
}

/** Finds the entries (`name` or `name=value`) that a version has removed. */
const removedFrom =
  (table: (tables: VersionTables) => readonly Removal[]): Search =>
  (target, tables, among) => {
    const gone = removedAsOf(table(tables), target).map(({ name }) => name);
    const exact = new Set(gone);
    const starts = gone.filter((name) => name.endsWith('*')).map((name) => name.slice(0, -1));
    return among.map((name) => name.split('=')[0]!).filter((name) => exact.has(name) || starts.some((start) => name.startsWith(start)));
  };

const setAgainstLock: Search = (target, tables, gates) => {
  const gone = new Set(removedAsOf(removedGates(tables), target).map(({ name }) => name));
  const locked = removedAsOf(lockedGates(tables), target).filter(({ name }) => !gone.has(name));
  const refused = new Set(locked.map(({ name, value }) => `${name}=${!value}`));
  return gates.filter((gate) => refused.has(gate));
};

function affected([defect, given]: readonly Value[], context: CallContext): Value | Unknown {
  const [tables, version] = [tablesOf(context), text(given)];
  const fix = defectsOf(tables).get(text(defect));
  if (!fix) return evaluationError(`there is no defect "${print(defect!)}"`);
  const known = defectStatus(fix, version);
  if (known === 'unknown') return invalid('version', version);
  // A fix is permanent, but a patch release newer than the table may fix a defect that is listed as open.
  const open = known === 'affected' && lastReadBefore(tables, fix.program, version) !== undefined;
  if (open || isBeyondTables(tables, fix.program, version)) return beyondTable(tables, fix.program, version);
  return dependsOnPatch(fix, version) ? patchNotSpecified(fix.program, version) : known === 'affected';
}

const isReportedElsewhere = ({ residual, reportedBy }: Fix): boolean => residual === true || reportedBy !== undefined;

const isInIdentities = ({ id, mode }: Fix): boolean =>
  mode === undefined && (Object.hasOwn(DEFECT_IDENTITIES, id) || OTHER_RELEASED_DEFECTS.includes(id));

/**
 * The identities of regressions as they were released. A finding that only later rows cause gets a name of its own, because it would otherwise
 * be numbered among the released findings and could take the fingerprint of one.
 */
function identitiesOf(introduced: readonly Fix[], programs: readonly Value[], fixedIn: (fix: Fix) => string): string[] {
  const listed = introduced.filter((fix) => isInIdentities(fix) && (programs.length === 1 || !fix.in.includes('kubeadm')));
  const isLater = ({ id }: Fix): boolean => Object.hasOwn(FIXES, id) && !UNLISTED_RELEASED_DEFECTS.includes(id);
  if (listed.length === 0 && introduced.length > 0 && introduced.every(isLater)) return ['defects/later'];
  return listed.map((fix) => `${DEFECT_IDENTITIES[fix.id] ?? ''} (${fixedIn(fix)})`);
}

/** Whether the cluster uses what a defect breaks. Undefined if the input cannot tell. */
function applies(fix: Fix, inventory: Inventory | undefined): boolean | undefined {
  const lacksProxy = !!inventory?.nodes.length && inventory.nodes.every(({ kubeProxyMode }) => kubeProxyMode === 'none');
  if (lacksProxy && fix.in.every((program) => program === 'kube-proxy')) return false;
  const feature = featureOf(fix);
  return feature === undefined || (inventory && feature.isUsed(inventory));
}

/** The first release with the fix, in the minor of `version` or a later one. */
function firstFixedRelease({ fixed, from }: Fix, version: Version): string {
  const patches = Object.entries(fixed).flatMap(([minor, patch]) => (patch === 'never' ? [] : (parseVersion(`${minor}.${patch}`) ?? [])));
  return patches.sort(compareMinors).find((patch) => compareMinors(patch, version) >= 0)?.text ?? from;
}

const PROGRAMS = ['kubelet', 'kube-proxy', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kubeadm', 'etcd'];

/** `isPatched` selects the bugs that a patch of the target's minor fixes, or else the others. */
function regressions([components, given, target]: readonly Value[], context: CallContext, isPatched: boolean): Value | Unknown {
  const { inventory, forIdentity } = context;
  const [tables, from, to] = [tablesOf(context), text(given), text(target)];
  const defects = [...defectsOf(tables).values()].filter((fix) => fix.in.some((one) => [components].flat().includes(one)));
  if (defects.length === 0) return [];
  const [before, after] = [parseVersion(from), parseVersion(to)];
  if (!before || !after) return invalid('version', before ? to : from);
  const { program } = defects[0]!;
  if (isBeyondTables(tables, program, to) || lastReadBefore(tables, program, to)) return beyondTable(tables, program, to);
  const minor = `${after.major}.${after.minor}`;
  const introduced = defects.filter(
    (fix) =>
      !isReportedElsewhere(fix) &&
      (typeof fix.fixed[minor] === 'number') === isPatched &&
      defectStatus(fix, to) === 'affected' &&
      defectStatus(fix, from) === 'fixed',
  );
  const fixedIn = (fix: Fix): string => firstFixedRelease(fix, after);
  if (forIdentity) return isPatched ? identitiesOf(introduced, [components!].flat(), fixedIn) : introduced.map(({ id }) => `defects/${id}`);
  const possible = introduced.filter((fix) => applies(fix, inventory) !== false);
  if (possible.some((fix) => dependsOnPatch(fix, to))) return patchNotSpecified(program, to);
  const descriptions = possible.map((fix) => {
    const condition = applies(fix, inventory) ? '' : `if the cluster has ${featureOf(fix)!.name}, `;
    return `${condition}${fix.what} (fixed in ${fixedIn(fix)})`;
  });
  if (possible.length === 0 || possible.some((fix) => applies(fix, inventory))) return descriptions;
  const message = `the input does not show whether a known bug of ${to} applies: ${descriptions.join('; ')}`;
  const topic = `possible bugs ${possible.map(({ id }) => id).join()}`;
  return unusableFact(
    identified(message, 'versions/regression-may-apply', to),
    'upgrade to the patch release that contains the fix',
    topic,
  );
}

export const VERSION_FUNCTIONS: readonly Callable[] = [
  {
    name: 'affected',
    signatures: ['affected(string, string): bool'],
    what: `whether a version has a known defect: ${Object.keys(FIXES).join(', ')}`,
    words: Object.keys(FIXES),
    call: affected,
    withLowerBound([defect], least, context) {
      const fix = defectsOf(tablesOf(context)).get(text(defect));
      return fix && compareMinors(parseVersion(least)!, parseVersion(fix.from)!) >= 0 ? false : undefined;
    },
  },
  {
    name: 'removedFlags',
    signatures: ['removedFlags(string, string, list<string>): list<string>'],
    what: 'the given flags that a component version has removed; they prevent startup',
    call: ([component, version, flags], context) => {
      const find = removedFrom((tables) => removedFlags(tables).get(text(component)) ?? []);
      return search(context, component === 'etcd' ? 'etcd' : 'kubernetes', text(version), texts(flags), find);
    },
  },
  {
    name: 'removedGates',
    signatures: ['removedGates(string, list<string>): list<string>'],
    what: 'the given feature gates that a version has removed; they prevent startup',
    call: ([version, gates], context) => search(context, 'kubernetes', text(version), texts(gates), removedFrom(removedGates)),
  },
  {
    name: 'lockedGates',
    signatures: ['lockedGates(string, list<string>): list<string>'],
    what: 'the given feature gates (Name=false) that a version locks to the opposite value; they prevent startup',
    call: ([version, gates], context) => search(context, 'kubernetes', text(version), texts(gates), setAgainstLock),
  },
  {
    name: 'unmetGates',
    signatures: ['unmetGates(string, list<string>): list<string>'],
    what: 'enabled feature gates with a disabled dependency, as "One without Other", including AllAlpha and AllBeta; they prevent startup since 1.35',
    call: ([version, gates], context) =>
      search(context, 'kubernetes', text(version), texts(gates), (target, tables, among) => unmetGates(tables, target, among)),
  },
  {
    name: 'removedApis',
    signatures: ['removedApis(string, list<string>): list<string>'],
    what: 'the given APIs (group/version/resource) that a version no longer serves',
    call: ([version, apis], context) => search(context, 'kubernetes', text(version), texts(apis), removedFrom(removedApis)),
  },
  {
    name: 'removedOperatorApis',
    signatures: ['removedOperatorApis(string, string, list<string>): list<string>'],
    what: 'the given APIs that a version of an operator no longer serves, by the version tables that name the operator',
    call([operator, version, apis], context) {
      const table = removedApis(tablesOf(context), text(operator));
      if (table.length === 0) return [];
      const target = parseVersion(text(version));
      return target ? removedFrom(() => table)(target, tablesOf(context), texts(apis)) : invalid('version', text(version));
    },
  },
  {
    name: 'removedVolumes',
    signatures: ['removedVolumes(string, list<string>): list<string>'],
    what: 'the given volume types that a kubelet version no longer mounts',
    call: ([version, types], context) => search(context, 'kubernetes', text(version), texts(types), removedFrom(removedVolumeTypes)),
  },
  {
    name: 'removedAdmission',
    signatures: ['removedAdmission(string, string): list<string>'],
    what: 'the comma-separated admission plugins that a kube-apiserver version has removed; they prevent startup',
    call([version, plugins], context) {
      const names = text(plugins).split(',');
      const given = names.map((name) => name.trim()).filter((name) => name !== '');
      return search(context, 'kubernetes', text(version), given, removedFrom(removedAdmissionPlugins));
    },
  },
  {
    name: 'regressions',
    signatures: ['regressions(string, string, string): list<string>', 'regressions(list<string>, string, string): list<string>'],
    what: 'descriptions of bugs that an upgrade introduces in the given components and that a later patch fixes, except in features that the cluster does not use',
    words: PROGRAMS,
    call: (args, context) => regressions(args, context, true),
  },
  {
    name: 'unfixedRegressions',
    signatures: ['unfixedRegressions(list<string>, string, string): list<string>'],
    what: 'like regressions, for the bugs that no known patch of the target minor version fixes',
    words: PROGRAMS,
    call: (args, context) => regressions(args, context, false),
  },
];
