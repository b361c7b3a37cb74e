/** Decides what becomes of an object that the head no longer declares. */
import { hiddenLookup } from './blind-spots.js';
import { keyOf } from '../input/read/desired-object.js';
import type { DeployedObject, Deployer, Removal } from './delivery.js';
import type { Deployments } from './deploy.js';
import { deliveryOf } from './policies.js';

const OUTCOMES = { automatic: 'deleted', manual: 'pending', never: 'kept' } as const;

/** `headName` gives the name that a target of the base has in the head. */
export function removalLookup(
  base: Deployments,
  head: Deployments,
  headName: (target: string) => string,
): (object: DeployedObject) => Removal {
  const isHidden = hiddenLookup({ deployments: base, headName }, { deployments: head, headName: (name) => name });
  // The first controller of a repository does not know what was applied without it.
  const isLeftOut = ({ object, id }: Deployer): boolean =>
    !object && !base.hasController && head.hasController && head.tree.kind(id) !== 'missing';
  function removalOf(object: DeployedObject, seen: readonly Deployer[]): Removal {
    if (isHidden(object)) return { outcome: 'unknown', withDeployer: undefined };
    const { deployer, cascades } = object.delivery;
    const { host, target } = base.locationOf(deployer);
    const successor = head.deployers.get(headName(target))?.get(deployer.id);
    if (!successor && isLeftOut(deployer)) return { outcome: 'kept', withDeployer: undefined };
    if (successor || !deployer.object)
      return { outcome: OUTCOMES[deliveryOf(successor ?? deployer, object).pruning], withDeployer: undefined };
    const isCopy = (other: DeployedObject): boolean => keyOf(other) === deployer.id;
    // It now deploys to another cluster, and no longer looks at this one.
    if (head.targets.get(headName(host))?.some(isCopy)) return { outcome: 'kept', withDeployer: undefined };
    // The folder that a controller is bootstrapped from is also deployed by that controller, which then decides.
    const path = [...seen, deployer];
    const managed = base.targets
      .get(host)
      ?.find((other) => isCopy(other) && other.delivery.deployer.object && !path.includes(other.delivery.deployer));
    const { outcome, withDeployer = deployer } = removalOf(managed ?? deployer.object, path);
    return { outcome: cascades ? outcome : 'kept', withDeployer };
  }
  return (object) => removalOf(object, []);
}
