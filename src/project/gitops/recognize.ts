/** Tells a GitOps repository from a folder for the plans of one cluster. */
import { isDeployer } from '../../gitops/deployer-kinds.js';
import { cachingParser } from '../../gitops/parser.js';
import { isKustomization } from '../../gitops/tree.js';
import { isWorkload, objectsIn } from '../../input/read/desired-object.js';
import { FolderTree } from './tree.js';

/** A kustomization, a chart, or a manifest of a workload or a deployer, below a folder. Dumps and snapshots are no manifests. */
export function findDeployedFile(folder: string): string | undefined {
  const tree = new FolderTree(folder, [], cachingParser());
  const deploys = (file: string): boolean =>
    tree.role(file) === 'manifest' && objectsIn(tree.parsed(file)).some((object) => isDeployer(object) || isWorkload(object));
  const isBuild = (file: string): boolean => isKustomization(file) || /(?:^|\/)Chart\.yaml$/.test(file);
  return tree.files.find(isBuild) ?? tree.files.find(deploys);
}
