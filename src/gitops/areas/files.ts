/** Decides whether a changed file that no deployment reads may touch a part on which a cluster relies. */
import { objectsIn } from '../../input/read/desired-object.js';
import { fromPlatforms } from '../../kubernetes/platforms/names.js';
import { lazyRegexWith } from '../../model/regex.js';
import { registered } from '../../model/registry.js';
import { isDeployer } from '../deployer-kinds.js';
import { isFluxSource } from '../external-changes.js';
import type { Tree } from '../tree.js';
import { areaNamedIn } from './names.js';
import { ownAreaOf } from './objects.js';
import { hasMaintenanceCommand } from './runbooks.js';

/** Words for the areas and for releases, in any format. The project's own list. */
const STEMS =
  /kube|k8s|cluster|node|machine|instance|autoscal|launch_|kernel|network|subnet|firewall|security_?group|route|gateway|target_group|dns|nameserver|resolv|ingress|storage|volume|disk|helm|chart|apiVersion|(?:group|host)_vars/;
const WORDS = /hosts|servers?|workers?|masters?|vms?|vpc|[aen]?lb|efs|nfs|droplet|libvirt|become|apt|dnf|yum|systemd|cloud-config/;
const productNames = (): string[] => [...fromPlatforms(({ name }) => name), ...registered('balancers').map(({ name }) => name)];
const infrastructurePattern = lazyRegexWith('i')`${STEMS}|(?<![a-z])(?:${WORDS}|${productNames})(?![a-z])`;

const namesInfrastructure = (text: string): boolean =>
  infrastructurePattern().test(text) || areaNamedIn(text) !== undefined || hasMaintenanceCommand(text);

/** Sources of releases, and files whose content is hidden. */
const OPAQUE = /\.(?:jsonnet|libsonnet|cue|gotmpl|age|gpg|enc)$|values|(?:^|\/)(?:roles|tasks)\//i;
const COMMENT = /^[ \t]*(?:#|\/\/) .*\n/gm;
const TERRAFORM = /\.(?:tf|tofu|tfvars|hcl|tf(?:vars)?\.json)$/;

/** A resource affects what it names. A variable, module or provider may affect any resource of the repository. */
function terraformTouchesInfrastructure(before: string, after: string, trees: readonly Tree[]): boolean {
  const [old = [], now = []] = [before, after].map((text) => text.split(/^(?=[a-z])/m).map((block) => block.trim()));
  const edited = [...old.filter((block) => !now.includes(block)), ...now.filter((block) => !old.includes(block))];
  const effective = edited.filter((block) => block !== '' && !block.startsWith('output '));
  if (effective.some(namesInfrastructure)) return true;
  const sources = trees.flatMap((tree) => tree.files.filter((file) => TERRAFORM.test(file)).map((file) => tree.text(file) ?? ''));
  const infrastructure = sources.flatMap((text) => text.split(/^(?=[a-z])/m)).filter(namesInfrastructure);
  return effective.some((block) => {
    const address = /^(?:resource|data) +"([^"]+)" +"([^"]+)"/.exec(block)?.slice(1).join('.');
    return infrastructure.some((user) => address === undefined || user.includes(address));
  });
}

/** For a file in a format that is not read. */
export function textTouchesInfrastructure(file: string, trees: readonly [base: Tree, head: Tree]): boolean {
  const [before = '', after = ''] = trees.map((tree) => (tree.text(file) ?? '').replaceAll(COMMENT, ''));
  if (TERRAFORM.test(file)) return terraformTouchesInfrastructure(before, after, trees);
  return OPAQUE.test(file) || [file, before, after].some(namesInfrastructure);
}

/** For a manifest that nothing is known to deploy, and that someone may apply by hand. */
export function manifestTouchesInfrastructure(file: string, trees: readonly Tree[]): boolean {
  const present = trees.filter((tree) => tree.kind(file) === 'file');
  if (present.some((tree) => tree.role(file) !== 'manifest')) return true;
  const objects = present.flatMap((tree) => objectsIn(tree.parsed(file)));
  return objects.some((object) => isDeployer(object) || isFluxSource(object) || (ownAreaOf(object) ?? 'application') !== 'application');
}
