/** shutdown, reboot, poweroff and halt (systemd `man/shutdown.xml`). */
import { defineProgram, hostStep, type Program, READ_ONLY, type Subcommand, UNKNOWN } from '../program.js';

const withoutSubcommands = (command: Subcommand): Program => defineProgram({ subcommands: { '': command } });

export const shutdown: Program = withoutSubcommands({
  modelled: 'r|reboot k c show',
  irrelevant: 'h H|halt P|poweroff no-wall f F t=',
  read({ operands: [time = 'now'], has }) {
    if (has('k', 'show')) return READ_ONLY;
    if (has('c')) return UNKNOWN;
    const step = hostStep({ action: has('reboot') ? 'reboot' : 'shutdown' });
    return /^(?:now|\+?0)$/.test(time) ? step : { ...step, unknownFlags: [time] };
  },
});

export const power = (usualAction: 'reboot' | 'shutdown'): Program =>
  withoutSubcommands({
    modelled: 'reboot halt p|poweroff f|force w|wtmp-only',
    irrelevant: 'd|no-wtmp n|no-sync no-wall h i',
    read({ operands, has }) {
      if (has('wtmp-only')) return READ_ONLY;
      if (operands.some((operand) => operand !== 'now')) return UNKNOWN;
      const action = has('halt', 'poweroff') ? 'shutdown' : usualAction;
      return hostStep({ action: has('reboot') ? 'reboot' : action, ...(has('force') && { mode: 'abrupt' }) });
    },
  });
