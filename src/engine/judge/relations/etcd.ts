import type { Inventory } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { compareVersions, parseVersion } from '../../../kubernetes/versions.js';
import { serversOf } from '../facts/api-path.js';
import { relation } from '../relation.js';
import { controlPlaneSize } from '../facts/control-plane.js';

export const etcd = relation({
  name: 'etcd',
  what: 'The etcd cluster. One row, with unknown fields if it is not described; no row for a managed control plane.',
  example: 'etcd.members % 2 == 0',
  fields: {
    topology: { type: 'string', what: 'whether it runs on the control-plane nodes', fact: 'etcd/topology', words: ['stacked', 'external'] },
    version: { type: 'string', what: 'its version; the oldest if members differ', fact: 'etcd/version' },
    members: { type: 'int', what: 'the member count; for stacked etcd, one per control-plane node', fact: 'etcd/members' },
    left: { type: 'int', what: 'the member count after the plan', fact: 'etcd/members' },
    resized: { type: 'bool', what: 'whether the member count changes, or may change if it is unknown' },
    flags: { type: 'list<string>', what: 'its flags without the dashes, as name=value', fact: 'etcd/flags' },
    authEnabled: { type: 'bool', what: 'whether authentication is on', fact: 'etcd/authEnabled' },
  },
  rows({ whole, ...own }) {
    const { inventory } = own;
    const given = inventory.etcd;
    if (given === undefined && inventory.controlPlane?.managed) return [];
    const { timeline } = whole ?? own;
    const members = membersOf(inventory);
    const last = timeline.steps.findLast((execution) => resizes(execution, inventory));
    const left = members === undefined || !last ? members : (timeline.etcdMembers ?? members);
    const resized = last !== undefined && (members === undefined || left !== members);
    const versions = [given?.version, ...(given?.members ?? []).map(({ version }) => version)];
    const of = (field: string) => (given ? placeOf(given, field) : placeOf(inventory, 'spec/etcd'));
    return [
      {
        values: {
          topology: given?.topology,
          version: versions.flatMap((text) => parseVersion(text ?? '') ?? []).sort(compareVersions)[0]?.text,
          members,
          left,
          resized,
          flags: given?.flags && Object.entries(given.flags).map(([flag, value]) => `${flag}=${value}`),
          authEnabled: given?.authEnabled,
        },
        place: given ? placeOf(given) : placeOf(inventory, 'spec/etcd'),
        places: {
          ...Object.fromEntries(['flags', 'topology', 'version', 'members', 'authEnabled'].map((field) => [field, of(field)])),
          left: resized ? placeOf(last.step, 'action') : of('members'),
        },
      },
    ];
  },
});

/** Whether an execution may add or remove an etcd member, directly or with its host. */
const resizes = (execution: TimelineStep, inventory: Inventory): boolean =>
  execution.action === 'etcd-member' ||
  (execution.action === 'add' && (execution.step.servers !== undefined || serversOf(execution, inventory).length > 0)) ||
  (execution.action === 'remove' && serversOf(execution, inventory).length > 0);

/** The number of listed members, or of control-plane nodes for stacked etcd. Otherwise unknown. */
function membersOf(inventory: Inventory): number | undefined {
  const given = inventory.etcd;
  if (given?.members) return given.members.length;
  if (given?.topology !== 'stacked') return undefined;
  return controlPlaneSize(inventory);
}
