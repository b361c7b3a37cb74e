import { firstOf } from '../../model/list.js';
import { readFile } from '../../load/documents.js';
import type { Parsed } from '../../read/fragment.js';
import { CommandError } from '../errors.js';

/** The error for an input without nodes. A dump of `kubectl get all` has pods that name their nodes, and lacks only the Node objects. */
export function noNodesError(parsed: readonly Parsed[]): CommandError {
  const pods = parsed.flatMap((file) => readFile(file).fragments).flatMap((fragment) => fragment.pods ?? []);
  const names = [...new Set(pods.flatMap(({ node }) => node ?? []))].sort();
  if (names.length === 0) return new CommandError('the input has no nodes', 'run premortem collect first, or add --live');
  return new CommandError(
    `the input has pods on ${firstOf(names, 3)}, but no Node objects`,
    'save the nodes, and add nodes.json to the paths: kubectl get nodes -o json > nodes.json',
  );
}
