import { always, defineProgram, UNKNOWN } from '../../../input/runbooks/commands/program.js';
import type { AddonCommands } from '../../../input/runbooks/commands/addon-commands.js';

export const commands: AddonCommands = {
  queryModules: ['vault_read', 'vault_kv1_get', 'vault_kv2_get'],
  secretDataModules: ['vault_write', 'vault_kv2_write'],
  programs: {
    'vault bao': defineProgram({
      readOnly: 'status, operator raft list-peers',
      subcommands: { 'operator unseal': always({ ...UNKNOWN, waits: true }) },
    }),
  },
};
