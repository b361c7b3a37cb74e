import { type AddonCommands, addonSetting } from '../../../input/runbooks/commands/addon-commands.js';
import { objectsOf } from '../../../input/runbooks/commands/programs/kubectl/objects.js';
import { DRAIN_POLICY } from './storage.js';

const POLICY_VALUE =
  /value:(always-allow|allow-if-replica-is-stopped|block-for-eviction(?:-if-contains-last-replica)?|block-if-contains-last-replica)[,}]/;

export const commands: AddonCommands = {
  patch(body, { operands, value }) {
    const { kinds, named } = objectsOf(operands);
    if (!/^(?:settings?|lhs)\b/.test(kinds.join()) || named.map(({ name }) => name).join() !== DRAIN_POLICY) return undefined;
    const policy = POLICY_VALUE.exec(body)?.[1];
    return policy ? addonSetting({ addon: 'longhorn', value: policy, namespace: value('namespace') }) : undefined;
  },
};
