/** The kubectl commands that create, await and delete a NodeMaintenance. */
import { apiGroupOf, kindOf, nameOf } from '../../../input/read/desired-object.js';
import type { AddonCommands } from '../../../input/runbooks/commands/addon-commands.js';
import { READ_ONLY, UNKNOWN } from '../../../input/runbooks/commands/program.js';
import type { Objects } from '../../../input/runbooks/commands/programs/kubectl/objects.js';
import type { MaintenanceRequest } from '../../../model/edits.js';
import { unreadFields } from '../../../model/resource.js';
import { type Json, textAt } from '../../../model/values.js';
import { hasUnknown } from '../../../source/shell.js';
import { FIELDS, GROUPS, KIND, NODE_NAME } from './medik8s.js';

export const RESOURCE = String.raw`(?:nm|nodemaintenances?)(?:\.(?:v1beta1\.)?nodemaintenance(?:\.(?:medik8s|kubevirt)\.io)?)?`;
const IS_RESOURCE = new RegExp(`^${RESOURCE}$`, 'i');

/** The operator sets this phase once the node is drained. */
const SUCCEEDED = /^jsonpath=\{?\.status\.phase\}?=Succeeded$/;

/** Undefined for other kinds, and for objects that are not named. */
function requestFor(verb: MaintenanceRequest['verb'], { kinds, named }: Objects): MaintenanceRequest | undefined {
  if (named.length === 0 || !kinds.every((kind) => IS_RESOURCE.test(kind))) return undefined;
  return { verb, objects: named.map(({ name }) => ({ name })) };
}

function objectOf(value: Json): MaintenanceRequest['objects'][number] | undefined {
  if (kindOf({ value }) !== KIND || !GROUPS.includes(apiGroupOf({ value }))) return undefined;
  if (unreadFields(value, FIELDS).length > 0) return undefined;
  const node = textAt(value, NODE_NAME);
  return node === undefined || hasUnknown(node) ? undefined : { name: nameOf({ value }), node };
}

export const commands: AddonCommands = {
  maintenanceOf({ verb, manifests }) {
    const objects = manifests.flatMap((value) => objectOf(value) ?? []);
    if (objects.length < manifests.length) return undefined;
    return { verb: verb === 'delete' ? 'delete' : 'create', objects };
  },
  delete(objects) {
    const maintenance = requestFor('delete', objects);
    return maintenance && { ...UNKNOWN, looksDisruptive: false, maintenance };
  },
  wait(objects, condition) {
    const maintenance = SUCCEEDED.test(condition) ? requestFor('await', objects) : undefined;
    return maintenance && { ...READ_ONLY, immediate: false, maintenance };
  },
};
