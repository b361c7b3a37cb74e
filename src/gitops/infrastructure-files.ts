/** Recognizes the files that may change a cluster, whether or not their format is read. */
import { posix } from 'node:path';
import { memoize } from '../model/memoize.js';
import { areaNamedIn } from './areas/names.js';
import { maintenanceIn, mayBeRunbook } from './areas/runbooks.js';
import { isVariablesFile, type Tree } from './tree.js';

const INFRASTRUCTURE =
  /\.(?:ya?ml|tf|tofu|tfvars|hcl|bicep|jsonnet|libsonnet|cue|nix|j2|jinja2?|gotmpl|tmpl|tpl|age|gpg|enc|ini|bu|ign|tf(?:vars)?\.json)$/i;
const UNRELATED =
  /^(?:premortem|mkdocs|taskfile|(?:docker-)?compose|pnpm-\w+|codecov|openapi|swagger|lefthook|_config|action|catalog-info|tox|pytest|mypy)\./i;

export const TERRAFORM_OUTPUT = /"(?:terraform_version|resource_changes)"/;

export const isTerraformOutput = (tree: Tree, file: string): boolean =>
  file.endsWith('.json') && TERRAFORM_OUTPUT.test(tree.text(file) ?? '');

/** How templates and programs name a cluster or its nodes. The project's own list. */
const NAMES_NODES = /(?:node|agent)_?(?:group|pool)|(?:::|\.|managed_?)Clusters?["(]|AutoScaling_?Group|Launch_?Template/i;

/** Whether the repository has a project of the AWS CDK, CDK for Terraform or Pulumi. */
const hasInfrastructureCode = memoize(({ files }: Tree): boolean =>
  files.some((file) => /(?:^|\/)(?:cdk(?:tf)?\.json|Pulumi\.ya?ml)$/.test(file)),
);

const mayDeclareNodes = (tree: Tree, file: string): boolean =>
  (/\.(?:json|template)$/.test(file) || (/\.(?:[jt]s|py|go|cs|java)$/.test(file) && hasInfrastructureCode(tree))) &&
  NAMES_NODES.test(tree.text(file) ?? '');

const mayConfigureHosts = (tree: Tree, file: string): boolean =>
  /(?:^|\/)Corefile$/.test(file) ||
  (/\.(?:conf|toml|service|env|conflist)$/.test(file) && areaNamedIn(`${file} ${tree.text(file)}`) !== undefined);

export function mayAffectCluster(tree: Tree, file: string): boolean {
  if (tree.onlyDeclaresObjects(file) || tree.role(file) !== 'other') return true;
  if (isTerraformOutput(tree, file) || isVariablesFile(file)) return true;
  return (
    !UNRELATED.test(posix.basename(file)) &&
    !/^docs?\//.test(file) &&
    (INFRASTRUCTURE.test(file) || mayDeclareNodes(tree, file) || mayConfigureHosts(tree, file))
  );
}

/** Whether a change adds or edits commands that maintain a cluster. */
export function editsRunbook(file: string, base: Tree, head: Tree): boolean {
  if (!mayBeRunbook(file) || base.text(file) === head.text(file)) return false;
  const earlier = maintenanceIn(file, base.text(file) ?? '');
  return maintenanceIn(file, head.text(file) ?? '').some((block) => !earlier.includes(block));
}
