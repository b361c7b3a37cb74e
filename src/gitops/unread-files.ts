/** The changed files that no deployment, plan or snapshot accounts for. */
import { posix } from 'node:path';
import { apiGroupOf, type DesiredObject, isApiObject, kindOf, nameOf, objectsIn } from '../input/read/desired-object.js';
import { generatedSecretsOf, linkedKindOf } from '../kubernetes/linked-kinds.js';
import { isEqual } from '../model/values.js';
import { UNDEPLOYED } from '../report/compare/rendered-diff.js';
import { openText } from '../source/open.js';
import { matchesPath } from '../source/paths.js';
import { areaOf } from './areas/cluster.js';
import { isInputOfDeployer } from './areas/edits.js';
import { manifestTouchesInfrastructure, textTouchesInfrastructure } from './areas/files.js';
import { mayBeRunbook } from './areas/runbooks.js';
import type { RenderedRepository, RepositoryChange } from './change.js';
import type { Deployments } from './deploy.js';
import { isTerraformOutput, mayAffectCluster } from './infrastructure-files.js';
import { shortName } from './merge/sides.js';
import { DEPLOYER_GROUP } from './render/units.js';
import { isBelow, isKustomization } from './tree.js';
import type { Unjudged } from './unjudged.js';

export const REASONS = {
  encrypted: 'encrypted',
  configuration: 'configuration of a cluster that belongs to no snapshot',
  state: 'only version bumps are read from a Terraform state, and it has none',
  template: 'a template that is not rendered',
  undeployed: UNDEPLOYED,
  runbook: 'a runbook that is not listed under plans in premortem.yaml',
  unsupported: 'unsupported format',
} as const;

/** Such as the configuration of a kubelet. It is read as a fact, and a fact without a cluster is never used. */
function isLooseConfiguration({ tree, snapshots, deployments }: RenderedRepository, file: string): boolean {
  if (tree.role(file) !== 'input' || deployments.used.has(file)) return false;
  if (snapshots.some(({ inventory }) => inventory.files.includes(file))) return false;
  const objects = tree.parsed(file).documents.filter(isApiObject);
  return objects.length > 0 && objects.every((value) => !apiGroupOf({ value }).startsWith('premortem.') && value.items === undefined);
}

function whyUnread({ base, head, settings }: RepositoryChange, file: string): keyof typeof REASONS | undefined {
  if (settings.exclude.some((pattern) => matchesPath(file, pattern)) || head.tree.outsideLinks.has(file)) return undefined;
  const side = head.tree.kind(file) === 'file' ? head : base;
  if (isLooseConfiguration(side, file)) return 'configuration';
  if (base.ownFiles.has(file) || head.ownFiles.has(file)) return undefined;
  const { tree, deployments } = side;
  const role = tree.role(file);
  if (role === 'encrypted') return 'encrypted';
  if (deployments.used.has(file) || role === 'input') return undefined;
  if (isTerraformOutput(tree, file)) return 'state';
  if (role === 'template') return 'template';
  if (mayBeRunbook(file) && !mayAffectCluster(tree, file) && !base.deployments.used.has(file)) return 'runbook';
  const isDeployable =
    role === 'manifest' || role === 'invalid' || isKustomization(file) || tree.charts.some((chart) => isBelow(file, chart));
  return isDeployable ? 'undeployed' : 'unsupported';
}

/** A build that fails may not have read all that it lists. Only the deployers that were readable were followed. */
function brokenDeployerOf({ tree, renderings }: Deployments, file: string): string | undefined {
  for (const { owner, context, objects } of renderings) {
    const failure = context.gaps.find((gap) => gap.error !== undefined);
    if (!failure) continue;
    const isUnread = (own: string): boolean => isKustomization(own) && (!failure.hasDeployers || tree.parsed(own).problems.length > 0);
    const files = [...context.used].flatMap((own) => (isUnread(own) ? tree.list(posix.dirname(own)) : own));
    const followed = new Set(objects.flatMap(({ place, inputs }) => [place.file, ...inputs]));
    const isUnfollowed = (own: string): boolean => !followed.has(own) || tree.role(own) === 'invalid';
    const mayDeploy = files.some((own) => own === file || (isUnfollowed(own) && DEPLOYER_GROUP.test(tree.text(own) ?? '')));
    if (mayDeploy) return `${shortName(owner)} may deploy it, and cannot be rendered: ${failure.error}`;
  }
  return undefined;
}

/** Undefined unless the object is a Secret, or is known to generate only Secrets. */
function secretNamesOf(object: DesiredObject): string[] | undefined {
  if (kindOf(object) === 'Secret') return [nameOf(object)];
  return linkedKindOf(object.value)?.secrets && generatedSecretsOf(object.value)?.map(({ name }) => name);
}

/** Whether an encrypted file has only Secrets that are deployed, and on which no release and no part of the cluster relies. */
function hasOnlyApplicationSecrets({ base, head, clusters }: RepositoryChange, file: string): boolean {
  const declared = [base, head].flatMap(({ tree }) => objectsIn(tree.parsed(file)));
  if (!declared.every(secretNamesOf)) return false;
  const deployed = clusters.flatMap((cluster) =>
    [...cluster.base, ...cluster.head].flatMap(([key, object]) => (object.place.file === file ? { cluster, key, object } : [])),
  );
  const isReliedOn = deployed.some(
    ({ cluster, key, object }) => areaOf(cluster, key) || secretNamesOf(object)?.some((name) => isInputOfDeployer(cluster, name)),
  );
  return deployed.length > 0 && !isReliedOn;
}

/** Identifies the deployments that read a file. A folder has no identity. */
function readersOf({ deployments }: RenderedRepository, file: string): string[] {
  const readers = deployments.renderings.filter(({ context }) => context.used.has(file));
  return readers.map(({ target, owner, deployer }) => `${target}\n${deployer.object ? owner : ''}`).toSorted();
}

/** Whether the same deployments read the same text under another path on the other side. Another deployer may lack the key to decrypt it. */
function isOnlyMoved({ base, head, changedFiles }: RepositoryChange, file: string): boolean {
  const [own, other] = head.tree.kind(file) === 'file' ? [head, base] : [base, head];
  const readers = readersOf(own, file);
  const isTwin = (path: string): boolean =>
    own.tree.kind(path) === 'missing' && other.tree.text(path) === own.tree.text(file) && isEqual(readersOf(other, path), readers);
  return other.tree.kind(file) === 'missing' && readers.length > 0 && [...changedFiles].some(isTwin);
}

/** Whether an edit keeps the values of a YAML file, and its directives such as `#cloud-config`. */
function changesOnlyComments({ base, head }: RepositoryChange, file: string): boolean {
  const texts = [base.tree.text(file), head.tree.text(file)];
  if (!/\.ya?ml$/.test(file) || texts.some((text) => text === undefined || text.includes('{%'))) return false;
  const [before, after] = texts.map((text) => {
    const { complete, documents } = openText(file, text!);
    return complete && JSON.stringify([documents, text!.match(/^#[^\s#].*/gm)]);
  });
  return before !== false && before === after;
}

export function unreadFiles(change: RepositoryChange): Unjudged[] {
  const trees = [change.base.tree, change.head.tree] as const;
  return [...change.changedFiles].flatMap((file): Unjudged[] => {
    const cause = whyUnread(change, file);
    if (cause === undefined || (cause === 'unsupported' && changesOnlyComments(change, file))) return [];
    if (cause === 'encrypted' && isOnlyMoved(change, file)) return [];
    const broken = cause === 'undeployed' ? brokenDeployerOf(change.head.deployments, file) : undefined;
    if (broken !== undefined) return [{ file, reason: broken }];
    const isOfApplication =
      (cause === 'undeployed' && !manifestTouchesInfrastructure(file, trees)) ||
      (cause === 'unsupported' && !textTouchesInfrastructure(file, trees)) ||
      (cause === 'encrypted' && hasOnlyApplicationSecrets(change, file));
    return [{ file, reason: REASONS[cause], isOfApplication, isUnread: cause !== 'encrypted' }];
  });
}

/** The changed files of the head that look deployable, and that no deployment reads. */
export const undeployedFiles = (change: RepositoryChange): string[] =>
  [...change.changedFiles].filter((file) => change.head.tree.kind(file) === 'file' && whyUnread(change, file) === 'undeployed');
