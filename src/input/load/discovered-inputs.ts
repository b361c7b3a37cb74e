/** The parsed files of a run, and what kind of input each one is. */
import type { Finding } from '../../model/finding.js';
import type { Parsed, Fragment } from '../read/fragment.js';
import type { Inventory } from '../../model/inventory.js';
import { fieldOf } from '../../model/values.js';
import { COMMANDS_FILE } from '../../model/plan.js';
import { isSnapshot } from '../read/kubectl/snapshot.js';
import { readFile } from './documents.js';
import { identified, type Worded } from '../../model/wording.js';
import { baseName } from '../../source/paths.js';
import { memoize } from '../../model/memoize.js';

/** The parsed inputs of a run, and the problems with their files. */
export interface DiscoveredInputs {
  readonly parsed: readonly Parsed[];
  readonly problems: readonly Finding[];
  /** Files in scanned folders that have no supported content. */
  readonly unrecognizedFiles: readonly string[];
  /** Documents, and folders with documents, that were not read because git ignores them. */
  readonly ignored?: readonly string[];
  /** The files that `--inventory` selects, if it was given. */
  readonly inventory: readonly string[] | undefined;
  /** The files that the arguments select directly, without those that they refer to. */
  readonly asked: ReadonlySet<string>;
  /** The files with cluster data of each argument that has no plan. */
  readonly namedFacts?: readonly (readonly string[])[];
  /** Findings that do not make the input invalid. */
  readonly notes?: readonly Finding[];
}

/** The file name of a built-in drill. It cannot collide with a real file. */
export const BUILT_IN_DRILL = 'drill:';

/** Whether a document is a file of the user's, unlike built-in drills and the plan of `--run`. */
export const isUserFile = (file: string): boolean => !file.startsWith(BUILT_IN_DRILL) && baseName(file) !== COMMANDS_FILE;

const isInventory = ({ documents }: Parsed): boolean => documents.some((document) => fieldOf(document, 'kind') === 'ClusterInventory');

/** Whether the facts describe a running cluster. Manifests have no nodes and no scheduled pods. */
const runs = ({ nodes, loadBalancers, dns, workloads, services }: Inventory): boolean =>
  nodes.length > 0 ||
  loadBalancers.length > 0 ||
  dns?.pods !== undefined ||
  workloads.some(({ pods }) => pods !== undefined && pods.length > 0) ||
  services.some(({ endpoints }) => endpoints !== undefined && endpoints.length > 0);

/** Whether an inventory is a cluster that a plan can be simulated on, rather than a set of manifests. */
export const describesCluster = (inventory: Inventory, files: readonly Parsed[]): boolean =>
  runs(inventory) || files.some((one) => inventory.files.includes(one.file) && isInventory(one));

export const NO_FACTS: DiscoveredInputs = { parsed: [], problems: [], unrecognizedFiles: [], inventory: undefined, asked: new Set() };

const hasLiveObjects = ({ authority, nodes, pods, workloads, budgets, services, webhooks, resources }: Fragment): boolean =>
  authority === 'dumped' &&
  [nodes, pods, workloads, budgets, services, webhooks, resources].some((list) => list !== undefined && list.length > 0);

export const isLiveDump = (parsed: Parsed): boolean => parsed.documents.some(isSnapshot) || readFile(parsed).fragments.some(hasLiveObjects);

/** The message about a folder that has nothing to read. */
export const withoutInput = (folder: string): Required<Worded> =>
  identified(`the directory "${folder}" contains no supported plan, inventory or dump`, 'directory-without-input', folder);

/** Whether a file lists nodes. A list of objects is only searched, because a large dump takes long to read. */
export const hasNodes = memoize((parsed: Parsed): boolean => {
  const lists = parsed.documents.map((document) => fieldOf(document, 'items'));
  const kinds = new Set(lists.flat().map((item) => fieldOf(item, 'kind')));
  if (kinds.has('Node') || (kinds.has('Pod') && !kinds.has(undefined))) return kinds.has('Node');
  return readFile({ ...parsed, factsOnly: true }).fragments.some(({ nodes }) => nodes?.length);
});
