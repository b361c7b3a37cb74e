/** Updaters of whole operating systems. Most prepare the next boot and leave the running system alone. */
import type { Arguments } from '../flags.js';
import { defineProgram, described, hostStep, type Program, READ_ONLY, type Reading, SLOW_INERT, tagged } from '../program.js';
import { changing } from '../../../../model/footprint.js';

const REBOOT = hostStep({ action: 'reboot' });
const SWITCHES = described('switches the running system to a new configuration and may restart services', true);

/** Where rebootmgr runs, it may delay the reboot; the reboot is simulated at once. */
function updateSnapshot({ operands }: Arguments): Reading {
  // The words after these are a command or packages.
  const end = operands.findIndex((word) => ['run', 'pkg', 'package', 'register'].includes(word));
  const commands = end < 0 ? operands : operands.slice(0, end);
  if (commands.includes('reboot')) return REBOOT;
  return commands.includes('apply') ? SWITCHES : SLOW_INERT;
}

/** openSUSE/transactional-update `man/transactional-update.8.xml` */
export const transactionalUpdate: Program = defineProgram({
  modelled: 'h|help',
  irrelevant: 'i|interactive n|non-interactive c|continue no-selfupdate d|drop-if-no-change k|keep quiet y',
  subcommands: { '': { read: updateSnapshot } },
});

/** Whether it reboots depends on its configuration and on the operator's answer. */
export const releaseUpgrade: Program = defineProgram({
  modelled: 'h|help c|check-dist-upgrade-only',
  subcommands: {
    '': {
      read: ({ has }) =>
        has('check-dist-upgrade-only')
          ? READ_ONLY
          : tagged(
              { ...described('upgrades the operating system and may reboot', true), footprint: changing('package versions') },
              { 'upgrades-packages': true },
            ),
    },
  },
});
