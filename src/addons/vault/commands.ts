import { always, defineProgram, UNKNOWN } from '../../runbooks/commands/program.js';
import type { AddonCommands } from '../../runbooks/commands/addon-commands.js';

export const commands: AddonCommands = {
  programs: {
    'vault bao': defineProgram({
      readOnly: 'status, operator raft list-peers',
      subcommands: { 'operator unseal': always({ ...UNKNOWN, waits: true }) },
    }),
  },
};
