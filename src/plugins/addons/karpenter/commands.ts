import { QUICK_CHANGE, UNKNOWN } from '../../../input/runbooks/commands/program.js';
import type { AddonCommands } from '../../../input/runbooks/commands/addon-commands.js';

export const commands: AddonCommands = {
  patch(body, { operands, value }) {
    const [kind = '', name = ''] = operands.flatMap((operand) => operand.split('/'));
    if (/^nodepools?(?:\.karpenter\.sh)?$/i.test(kind) && body.includes('template'))
      return { ...QUICK_CHANGE, drifts: { kind: 'pool', name, patch: value('patch') } };
    const changesClass = /^ec2(?:nodeclass|nc)/i.test(kind) && /SelectorTerms|amiFamily|userData|blockDeviceMappings|kubelet/.test(body);
    return changesClass ? { ...QUICK_CHANGE, drifts: { kind: 'class', name } } : undefined;
  },
  delete: ({ kinds, named }) =>
    /^nodeclaims?(?:\.karpenter\.sh)?$/i.test(kinds.join()) ? { ...UNKNOWN, deletesNodeClaims: named.map(({ name }) => name) } : undefined,
};
